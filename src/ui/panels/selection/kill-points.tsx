// Lists the points in a commit at which a client can be killed, and what would happen to its transaction at each.

import { Fragment, type ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { regionOfKey } from '../../../projections/topics/transactions/key-lookup.ts';
import { keysWord } from '../../../projections/topics/transactions/txn-words.ts';
import type { CommitStep } from '../../../tikv/client/commit-step.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { accountsFor, killAt } from '../../actions/kill-at.ts';
import { focusByArrows } from '../../components/arrow-focus.ts';
import { Icon } from '../../components/icon.tsx';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { usePinned } from '../../state/view/use-view.ts';

type KillPoint = readonly [step: CommitStep, ends: 'dropped' | 'undone' | 'finished', when: string];

/** The points at which the client can be killed. They depend on the commit path and on whether the keys share a Region. */
function killPointsOf(world: World, client: NodeId, accounts: readonly Bytes[]): KillPoint[] {
  const last = world.transactions.list.findLast(
    (txn) => txn.client === client && (txn.buffer.length > 0 || txn.primary !== null),
  );
  const open = accounts.length === 0 && last?.endedAt === null ? last : undefined;
  const keys =
    accounts.length > 0 ? accounts.slice(0, 2) : (last?.buffer.map(([key]) => key) ?? []);
  const primary = open?.primary ?? keys.toSorted()[0] ?? last?.primary ?? '';
  const remoteKeys = keys.filter((key) => regionOfKey(world, key) !== regionOfKey(world, primary));
  const path = open?.path ?? '2pc';
  const lateKeys = path === 'async' ? keys : remoteKeys;
  const before = (other: string): string => t('before {other}’s commit', { other });
  const points: (KillPoint | false)[] = [
    ['before-locks', 'dropped', t('before the locks')],
    remoteKeys.length > 0 && ['between-locks', 'undone', t('between the locks')],
    path === '2pc' && ['before-primary-commit', 'undone', before(shown(primary))],
    ['before-answer', 'finished', t('before {client} finds out', { client })],
    lateKeys.length > 0 && ['before-secondary-commit', 'finished', before(keysWord(lateKeys))],
  ];
  return points.filter((point) => point !== false);
}

export function KillPoints({ client }: { readonly client: NodeId }): ReactNode {
  const live = useLive();
  const pinned = usePinned();
  const { points, runsTransfer, trap, isRuleOff } = useModel(
    (world) => {
      const accounts = accountsFor(world, client, pinned);
      return {
        points: killPointsOf(world, client, accounts),
        runsTransfer: accounts.length > 0,
        trap: world.clients[client]?.trap,
        isRuleOff: world.broken.length > 0,
      };
    },
    [client, pinned],
  );
  const title = t('Kill {client} at a step', { client });
  return (
    <section className="txn-facts" aria-label={title} onKeyDown={focusByArrows('.dying-place')}>
      <p>
        {runsTransfer
          ? t('Choose a place. Loom runs a transfer and kills {client} there.', { client })
          : t('Choose a place. {client} dies there during its next commit.', { client })}
      </p>
      <div>
        {points.map(([step, ends, when]) => {
          const outcome = t(
            '{ends, select, dropped {would do nothing} undone {would roll back} other {would commit}}',
            { ends },
          );
          return (
            <Fragment key={step}>
              {step === 'before-answer' && <p className="commit-point">{t('commit point')}</p>}
              <button
                type="button"
                className="dying-place"
                data-ends={ends}
                aria-label={t('Kill {client} {when}: the transaction {outcome}', {
                  client,
                  when,
                  outcome,
                })}
                aria-pressed={trap === step}
                onClick={() => void killAt(live, client, step)}
              >
                <Icon name={trap === step ? 'close' : 'kill'} size={14} />
                <span>{when}</span>
                <span data-tone={ends === 'finished' ? 'commit' : 'fault'}>{outcome}</span>
              </button>
            </Fragment>
          );
        })}
      </div>
      {isRuleOff && <p>{t('These are the outcomes with every rule on. Yours may differ.')}</p>}
    </section>
  );
}
