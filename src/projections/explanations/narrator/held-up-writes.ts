// Narrates what can hold up a plain write on a transactional key, but never one on a raw key: a missing timestamp,
// another transaction's lock, a conflict, or a second try after a timeout.

import { paragraph, t } from '../../../language/translate.ts';
import type { Operation } from '../../state/clients.ts';
import { nodeName, shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { leaderOf, isPaused } from '../../topics/cluster/selectors.ts';
import { isPlainTxnWrite, lacksTimestamp } from '../../topics/transactions/plain-writes.ts';
import { lockedKeys } from '../../topics/transactions/transaction.ts';
import { nameWord } from '../../topics/transactions/txn-words.ts';
import { fitHeadline } from './activity-narration.ts';
import { isLeaderless, pdOutage } from './cluster-problems.ts';
import { waitEnd } from './lock-waits.ts';
import { narrating, type Narration } from './narration.ts';
import { pdCutOff } from './obstacles.ts';
import { operationStatus } from '../../topics/clients/operation-status.ts';

/** Returns null for any other request, and for a write that nothing holds up. */
export function narrateHeldUpWrite(world: World, clientOp: Operation): Narration | null {
  const { client, request, restarts = 0 } = clientOp;
  if (!isPlainTxnWrite(request) || !('key' in request) || isPaused(world, client)) return null;
  if (!lacksTimestamp(clientOp))
    return narrateLockWait(world, clientOp) ?? narrateRetry(world, clientOp);
  const obstacle = pdOutage(world) ?? pdCutOff(world, client);
  if (obstacle !== null)
    return {
      ...obstacle,
      pace: 'wait',
      what: t('The write needs a timestamp.'),
      then: paragraph([obstacle.what, t('Only PD issues timestamps. Reading a key needs none.')]),
    };
  if (restarts === 0) return null;
  return narrating('starting-over', 'watch')(
    t('{clients} {count, plural, one {starts} other {start}} over.', { clients: client, count: 1 }),
    t('Something newer than its timestamp got to {key} first, so {client} gets a new one.', {
      key: shown(request.key),
      client,
    }),
  );
}

function narrateLockWait(world: World, { op, client, region }: Operation): Narration | null {
  if (isLeaderless(world, region)) return null;
  for (const holder of world.transactions.list.toReversed()) {
    const met = holder.met.findLast((each) => each.op === op);
    if (met === undefined || (met.status ?? 'alive') !== 'alive') continue;
    if (!lockedKeys(holder).includes(met.key)) continue;
    const clause = t('{txn} waits for {holder}’s lock on {key}', {
      txn: client,
      holder: nameWord(holder.name),
      key: shown(met.key),
    });
    const { what, then } = fitHeadline(
      t('{clause}.', { clause }),
      t('{txn} met a lock.', { txn: client }),
      waitEnd(world, client, holder),
    );
    const claim = { type: 'asked', op, holder: holder.startTs, status: met.status } as const;
    return narrating('lock-wait', 'wait', [claim])(what, then);
  }
  return null;
}

function narrateRetry(world: World, clientOp: Operation): Narration | null {
  const { client, region, tries = [] } = clientOp;
  const status = operationStatus(clientOp);
  const leader = leaderOf(world, region ?? 0);
  if (status.kind !== 'waiting' || status.store !== leader?.store) return null;
  const silent = tries.findLast(({ failure }) => failure?.type === 'timed-out')?.store;
  if (silent === undefined || silent === leader.store || isLeaderless(world, region)) return null;
  return narrating('retrying', 'watch')(
    t('{client} tries again with the new leader.', { client }),
    t(
      '{store} did not answer in time. Both tries have the same timestamp, so only one can count.',
      {
        store: nodeName(silent),
      },
    ),
  );
}
