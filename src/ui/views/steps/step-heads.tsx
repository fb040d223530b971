// The step table's column headers, which show either a client and its transaction mode, or a key and its leader.

import type { CSSProperties, ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import {
  columnOf,
  type StepColumn,
} from '../../../projections/explanations/actions/step-column.ts';
import type { KeyStack } from '../../../projections/pictures/steps/key-stacks.ts';
import { MODE_WORDS } from '../../../projections/pictures/steps/step-words.ts';
import { leaderText } from '../../../projections/pictures/steps/steps-text.ts';
import { nameIn, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { pdLeader } from '../../../projections/topics/cluster/pd-group.ts';
import { nameWord } from '../../../projections/topics/transactions/txn-words.ts';
import { MODES } from '../../../sim/mark.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { issueAndSettle } from '../../actions/take-step.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { useLive, useModel, useStageModel } from '../../state/cluster/live.ts';
import { setTxnOptions, useSteps } from '../../state/selection/steps-store.ts';
import { select } from '../../state/selection/viewer-store.ts';

export const useColumn = (client: NodeId): StepColumn =>
  useStageModel((world) => columnOf(world, client), [client]);

interface HeadProps {
  readonly canAct: boolean;
  readonly style?: CSSProperties | undefined;
}

const powerLabel = (type: 'kill' | 'restart', name: string): string =>
  type === 'kill' ? t('Kill {name}', { name }) : t('Restart {name}', { name });

interface ClientHeadProps extends HeadProps {
  readonly client: NodeId;
  /** Whether the table shows none of the client's steps, in which case the header names no transaction. */
  readonly isEmpty?: boolean;
}

export function ClientHead({ client, canAct, style, isEmpty = false }: ClientHeadProps): ReactNode {
  const live = useLive();
  const column = useColumn(client);
  const { mode, state, isRunning, help } = column;
  const name = isEmpty ? null : column.name;
  const canRestart = state === 'down' && help !== null;
  const type = isRunning ? 'kill' : 'restart';
  return (
    <div className="step-head" style={style} data-client={client}>
      {name !== null && <b className="step-name">{nameWord(name)}</b>}
      {state === 'down' ? (
        <span>{t('{name} is down', { name: client })}</span>
      ) : canAct ? (
        <ModeMenu column={column} />
      ) : (
        <span>{name === null ? client : `${client} · ${MODE_WORDS[mode]()[0]}`}</span>
      )}
      {canAct && (isRunning || canRestart) && (
        <Button
          look="text"
          onClick={({ detail }) => detail < 2 && void issueAndSettle(live, { type, node: client })}
        >
          {powerLabel(type, client)}
        </Button>
      )}
    </div>
  );
}

const COMMIT_PATHS = {
  asyncCommit: () => [t('async commit'), t('It is committed as soon as every key is locked.')],
  onePc: () => [t('one-phase commit'), t('One request commits it, if its keys share a Region.')],
} as const;

export function ModeMenu({ column }: { readonly column: StepColumn }): ReactNode {
  const { client, name, mode, isOpen } = column;
  const options = useSteps(({ txnOptions }) => txnOptions[client]) ?? {};
  const next = options.mode ?? mode;
  const paths = ['asyncCommit', 'onePc'] as const;
  const words = [
    client,
    MODE_WORDS[isOpen ? mode : next]()[0],
    ...paths.flatMap((path) => (options[path] && !isOpen ? COMMIT_PATHS[path]()[0] : [])),
  ];
  const item = (
    role: string,
    isOn: boolean,
    [title, meaning]: readonly string[],
    onSelect: () => void,
  ): ReactNode => (
    <MenuItem
      key={title}
      className="menu-item step-choice"
      icon="check"
      role={role}
      aria-checked={isOn}
      onSelect={onSelect}
    >
      <span>
        {title} <small>{meaning}</small>
      </span>
    </MenuItem>
  );
  return (
    <Menu
      opener={
        <button type="button" className="step-mode" aria-description={t('Mode')}>
          <span className="ellipsis">{words.join(' · ')}</span>
          <Icon name="down" size={14} />
        </button>
      }
    >
      {isOpen && (
        <p className="small-heading menu-label">
          {t('{name} keeps its mode. The next transaction uses:', { name: name ?? '' })}
        </p>
      )}
      {MODES.map((each) =>
        item('menuitemradio', each === next, MODE_WORDS[each](), () =>
          setTxnOptions(client, { ...options, mode: each }),
        ),
      )}
      <MenuLine />
      {paths.map((path) => {
        const { [path]: isOn = false, ...rest } = options;
        return item('menuitemcheckbox', isOn, COMMIT_PATHS[path](), () =>
          setTxnOptions(client, isOn ? rest : { ...options, [path]: true }),
        );
      })}
    </Menu>
  );
}

export function KeyHead({ stack, canAct, style }: HeadProps & { stack: KeyStack }): ReactNode {
  const { key } = stack;
  const leaderLabel = leaderText(stack);
  return (
    <div className="step-head step-key-head" style={style}>
      <code className="ellipsis" title={shown(key)}>
        {shown(key)}
      </code>
      {canAct ? (
        <Menu
          opener={
            <Button look="text" aria-label={`${shown(key)} ${leaderLabel}`}>
              {leaderLabel}
              <Icon name="down" size={12} />
            </Button>
          }
        >
          <KeyItems stack={stack} />
        </Menu>
      ) : (
        <span>{leaderLabel}</span>
      )}
    </div>
  );
}

const downNodes = ({ nodes }: World): NodeId[] =>
  Object.values(nodes).flatMap(({ id, kind, status }) =>
    kind !== 'client' && status === 'down' ? id : [],
  );

function KeyItems({ stack: { key, leader } }: { readonly stack: KeyStack }): ReactNode {
  const live = useLive();
  const pd = useModel(pdLeader);
  const down = useModel(downNodes);
  const item = (type: 'kill' | 'restart', node: NodeId, aside?: string): ReactNode => (
    <MenuItem
      key={node}
      icon={type}
      aside={aside}
      onSelect={() => void issueAndSettle(live, { type, node })}
    >
      {powerLabel(type, nameIn(live.source.world, node))}
    </MenuItem>
  );
  return (
    <>
      {leader !== null && item('kill', leader, t('leads {key}', { key: shown(key) }))}
      {pd !== null && item('kill', pd, t('gives timestamps'))}
      {down.map((node) => item('restart', node))}
      <MenuItem icon="info" onSelect={() => select({ type: 'key', key })}>
        {t('More about {key}', { key: shown(key) })}
      </MenuItem>
    </>
  );
}
