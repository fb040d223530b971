// Supplies the interactive rows, headers and buttons for the table of transaction steps when it shows the live cluster.

import { useState, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { StepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { askWhy } from '../../actions/open-why.ts';
import { chooseKey } from '../../actions/take-step.ts';
import { canUndo, undoAction } from '../../actions/undo.ts';
import { Button } from '../../components/button.tsx';
import { useLive } from '../../state/cluster/live.ts';
import { useSteps } from '../../state/selection/steps-store.ts';
import { StepButtons } from './step-buttons.tsx';
import { ClientHead, KeyHead } from './step-heads.tsx';
import { keyOfRow, StepRow, type OnFold } from './step-row.tsx';
import type { StepRowProps, TableParts } from './table-parts.ts';

interface LiveOptions {
  readonly canAct: boolean;
  readonly onFold: OnFold;
}

export function useLiveParts(
  table: StepsTable,
  options: LiveOptions,
  adders: ReactNode,
): TableParts {
  const live = useLive();
  const draft = useSteps((steps) => (steps.draft?.does === 'scan' ? null : steps.draft));
  const { canAct } = options;
  const keys = table.stacks.map(({ key }) => key);
  const newest = table.rows.findLast(({ type, step }) => step !== undefined && type !== 'planned');
  return {
    table,
    row: (props) => (
      <LiveRow key={keyOfRow(props.row)} {...props} {...options} isNewest={props.row === newest} />
    ),
    clientHead: (client, style) => (
      <ClientHead
        key={client}
        client={client}
        canAct={canAct}
        style={style}
        isEmpty={!canAct && table.rows.every((row) => row.client !== client)}
      />
    ),
    keyHead: (stack, style) => (
      <KeyHead key={stack.key} stack={stack} canAct={canAct} style={style} />
    ),
    keyPrompt: draft && { key: draft.key, choose: (key) => chooseKey(live, draft, key) },
    footer: canAct
      ? {
          column: (client, style) => (
            <StepButtons key={client} client={client} keys={keys} style={style} />
          ),
          adders,
          list: <TurnButtons clients={table.clients} keys={keys} />,
        }
      : null,
  };
}

type LiveRowProps = StepRowProps & LiveOptions & { readonly isNewest: boolean };

function LiveRow({ canAct, ...rowProps }: LiveRowProps): ReactNode {
  const live = useLive();
  const { op, undo } = rowProps.row;
  const onWhy =
    canAct && op !== undefined ? () => askWhy(live, { type: 'operation', op }) : undefined;
  return (
    <StepRow {...rowProps} onWhy={onWhy}>
      {canAct && undo !== undefined && canUndo(live, [undo.command]) && (
        <Button
          look="text"
          onClick={({ detail }) => detail < 2 && void undoAction(live.session, undo)}
        >
          {t('Undo')}
        </Button>
      )}
    </StepRow>
  );
}

interface TurnProps {
  readonly clients: readonly NodeId[];
  readonly keys: readonly Bytes[];
}

/** The list layout has room for only one client's buttons at a time. */
function TurnButtons({ clients, keys }: TurnProps): ReactNode {
  const [chosen, choose] = useState('c1');
  const client = clients.includes(chosen) ? chosen : 'c1';
  return (
    <>
      <div className="steps-turn">
        {clients.map((each) => (
          <Button
            key={each}
            look="small"
            data-client={each}
            aria-pressed={each === client}
            onClick={() => choose(each)}
          >
            {each}
          </Button>
        ))}
        <ClientHead client={client} canAct />
      </div>
      <StepButtons key={client} client={client} keys={keys} />
    </>
  );
}
