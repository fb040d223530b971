// Traces the work on a queued request back to the request's own message. This is needed because a store serves its queue
// from a timer, so the journal gives the previous request's turn on the CPU as the cause.

import type { JournalRecord } from '../../../sim/record.ts';
import { sameId, WORLD, type RecordId } from '../../../sim/record-id.ts';
import type { RecordOf } from './search.ts';

/** The journal record of a request leaving a store's queue, either served or dropped. */
export type QueueTurn = RecordOf<'cpu/served' | 'cpu/dropped'>;

type RecordLookup = (n: number) => JournalRecord | null | undefined;

/** Checks whether a node wrote both records while handling the same message, timer or command. */
export const isSameInput = (a: JournalRecord, b: JournalRecord): boolean =>
  a.at === b.at &&
  a.id.node === b.id.node &&
  (a.cause === null || b.cause === null ? a.cause === b.cause : sameId(a.cause, b.cause));

/**
 * Scans backward for the queued request that a record belongs to. In each step, a store serves one request and may then
 * drop others. The messages that it sends are recorded after all of its events.
 */
function turnOf(record: JournalRecord, recordAt: RecordLookup): QueueTurn | null {
  const subject = record.event;
  const isDropOf = ({ client, request }: QueueTurn['event']): boolean =>
    subject.type === 'network/sent'
      ? subject.to === client && 'id' in subject.message && subject.message.id === request
      : 'client' in subject &&
        'request' in subject &&
        subject.client === client &&
        subject.request === request;
  for (
    let other: ReturnType<RecordLookup> = record;
    other?.at === record.at;
    other = recordAt(other.n - 1)
  ) {
    const { id, event } = other;
    if (id.node === WORLD) continue;
    if (!isSameInput(record, other) || event.type === 'disk/durable') break;
    if (event.type === 'cpu/served' || (event.type === 'cpu/dropped' && isDropOf(event)))
      return other as QueueTurn;
  }
  return null;
}

const requests = new WeakMap<QueueTurn, RecordId | null>();

/**
 * Returns a record's `cause`. For work on a queued request, returns the request's message instead, or null if that
 * message's arrival is no longer in the journal.
 */
export function actualCause(record: JournalRecord, recordAt: RecordLookup): RecordId | null {
  const { id, cause } = record;
  const turn = id.node !== WORLD && cause?.node === id.node ? turnOf(record, recordAt) : null;
  if (turn === null) return cause;
  const { client, request } = turn.event;
  for (let n = turn.n - 1; !requests.has(turn); n--) {
    const other = recordAt(n);
    if (!other) return null;
    const { event } = other;
    if (event.type === 'cpu/queued' && event.client === client && event.request === request)
      requests.set(turn, other.cause);
  }
  return requests.get(turn) ?? null;
}
