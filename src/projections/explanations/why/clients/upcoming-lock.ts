// Warns about a lock that a waiting request has not run into yet, because no store has examined its keys.

import { t } from '../../../../language/translate.ts';
import { shown } from '../../../state/format.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { keysIn } from '../../../topics/network/message-kind.ts';
import { blockingPeriodOf } from '../../../topics/trace/lock-period.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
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
