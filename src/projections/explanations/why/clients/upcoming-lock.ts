// Adds what a waiting request cannot see about locks: one that it has not run into yet, or one that is being released.

import { t } from '../../../../language/translate.ts';
import { nodeName, shown } from '../../../state/format.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { keysIn } from '../../../topics/network/message-kind.ts';
import { blockingPeriodOf } from '../../../topics/trace/lock-period.ts';
import { lockedKeys } from '../../../topics/transactions/transaction.ts';
import { nameWord, txnLabel } from '../../../topics/transactions/txn-words.ts';
import { requestsOf } from '../causes/requests.ts';
import type { TracedOp } from '../waits/delays.ts';

/** Returns a warning if the operation is about to find its key locked by another transaction. */
export function upcomingLockWords(query: Query, { trace, calls, delays }: TracedOp): string | null {
  if (trace.end !== 'open' || delays.some(({ cost }) => cost === 'lock')) return null;
  const { world } = query;
  const message = requestsOf(query, calls).findLast(({ event }) => 'context' in event.message)
    ?.event.message;
  if (message?.type !== 'txn-request') return null;
  const { request } = message;
  if (request.type !== 'prewrite' && request.type !== 'acquire-pessimistic-lock') return null;
  for (const key of keysIn(message)) {
    const holder = world.transactions.list.findLast(
      ({ startTs }) =>
        startTs !== request.startTs &&
        (blockingPeriodOf(world, { key, startTs }, world.at)?.to ?? 0) > world.at,
    );
    if (holder !== undefined)
      return t('Even if the request gets through, transaction {txn} holds the lock on {key}.', {
        txn: txnLabel(world, holder.startTs),
        key: shown(key),
      });
  }
  return null;
}

/** Says that the holder of the awaited lock is already ending its transaction, so that it is not blamed for idling. */
export function releaseWords({ world }: Query, { client, trace, delays }: TracedOp): string | null {
  const key = delays
    .flatMap(({ cost, claims }) => (cost === 'lock' ? claims : []))
    .flatMap((claim) => (claim.type === 'waited' ? (claim.key ?? []) : []))
    .at(-1);
  if (trace.end !== 'open' || key === undefined) return null;
  const holder = world.transactions.list.findLast(
    (txn) => txn.client !== client && lockedKeys(txn).includes(key),
  );
  if (holder === undefined || holder.heldAt || holder.phase === 'abandoned') return null;
  const [open] = world.clients[holder.client]?.open ?? [];
  const does = open?.txnTs === holder.startTs ? open.request.type : null;
  if (holder.phase !== 'rolled-back' && does !== 'commit' && does !== 'rollback') return null;
  return t('{client} has already asked to end transaction {txn}, but {key} is not unlocked yet.', {
    client: nodeName(holder.client),
    txn: nameWord(holder.name),
    key: shown(key),
  });
}
