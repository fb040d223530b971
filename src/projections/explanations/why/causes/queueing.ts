// Explains why a store was slow to serve a request: other requests were ahead in its queue or at the key's latch, or
// the store was busy copying log entries.

import { paragraph, t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { BACKLOG_MAX } from '../../../../tikv/cpu/processor.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { duration, nodeName, shown } from '../../../state/format.ts';
import {
  during,
  having,
  last,
  lastCommand,
  withId,
  type Query,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import type { QueueTurn } from '../../../topics/journal/queue-turns.ts';
import { routeOf, type SendRecord } from '../../../topics/journal/calls.ts';
import { inputOf, recordsIn } from '../../../topics/journal/inputs.ts';
import { keyWritten, writesAhead } from '../../../topics/trace/latch-queue.ts';
import {
  frontOf,
  serviceStartOf,
  turnAfter,
  type QueuedRecord,
} from '../../../topics/trace/queue-spans.ts';
import { lengthOf } from '../../../topics/trace/spans.ts';
import { cause, withClaims, type Cause } from '../answer/cause.ts';
import type { RequestShare } from '../answer/claims.ts';
import { commandCause } from './obstacles.ts';
import { operationOfCall, requestOf } from './requests.ts';

/** Counts how often each id occurs. The most frequent id comes first. */
export function sharesOf<Id>(ids: readonly Id[]): { id: Id; count: number }[] {
  const counts = new Map<Id, number>();
  for (const id of ids) counts.set(id, (counts.get(id) ?? 0) + 1);
  return [...counts].map(([id, count]) => ({ id, count })).toSorted((a, b) => b.count - a.count);
}

const loadClientOf = ({ act }: Cause): NodeId | null =>
  act?.type === 'command' && act.given.command.type === 'load' ? act.given.command.client : null;

interface Senders {
  /** The (up to three) commands that caused the most calls, in descending order. */
  readonly commands: readonly Cause[];
  /** The number of calls that came from the first of `commands` if that is a `load` command, and otherwise null. */
  readonly load: RequestShare | null;
  readonly sentence: string | null;
}

/**
 * Finds the commands behind these calls. If the journal has dropped records and some of the `total` calls cannot be
 * traced, it names no commands.
 */
function sendersOf(query: Query, calls: readonly SendRecord[], total: number): Senders {
  const all = calls.flatMap((sent) =>
    requestOf(query, routeOf(query, sent)?.event.op ?? null, sent),
  );
  // On a tie, rank a `load` command first, because it keeps filling the queue.
  all.sort((a, b) => Number(loadClientOf(b) !== null) - Number(loadClientOf(a) !== null));
  const isComplete = all.length === total || query.records.completeFrom === 0;
  const shares = isComplete ? sharesOf(all.map(({ record }) => record.n)).slice(0, 3) : [];
  const commands = shares.flatMap(({ id }) => all.find(({ record }) => record.n === id) ?? []);
  const [load] = shares;
  const client = commands[0] && loadClientOf(commands[0]);
  if (load === undefined || !client) return { commands, load: null, sentence: null };
  const sentence = t('{client}’s load sent {part}.', {
    client: nodeName(client),
    part: partWords(load, total),
  });
  return { commands, load, sentence };
}

function partWords({ count }: RequestShare, total: number): string {
  if (count < total) return t('{count, number} of them', { count });
  return t('{count, plural, =1 {it} =2 {both} other {all of them}}', { count });
}

export const sendersOfQueued = (
  query: Query,
  queue: readonly QueuedRecord[],
  total: number,
): Senders =>
  sendersOf(
    query,
    queue.flatMap((each) => withId(query, 'network/sent', each, each.cause) ?? []),
    total,
  );

/** Describes the `count` requests ahead of this one. The queue is FIFO, so they are the last `count` that joined it. */
function requestsAhead(query: Query, record: JournalRecord, count: number): Cause[] {
  if (count === 0) return [];
  const store = record.id.node;
  const queue: QueuedRecord[] = [];
  // Use `last` to walk backward, collecting this store's records until there are `count` of them.
  last(
    query,
    'cpu/queued',
    record,
    (each) => each.id.node === store && queue.unshift(each) === count,
  );
  const [region = null] =
    queue.length === count ? sharesOf(queue.map(({ event }) => event.region)) : [];
  const { commands, load, sentence: senders } = sendersOfQueued(query, queue, count);
  const sentence = paragraph([
    t(
      'The request found {count, plural, one {one other} other {# others}} in {store}’s queue{share, select, one {, for Region {region}} all {, all for Region {region}} some {, {part, number} of them for Region {region}} other {}}.',
      {
        count,
        store: nodeName(store),
        share: extentOf(region, count),
        region: region?.id ?? 0,
        part: region?.count ?? 0,
      },
    ),
    senders,
  ]);
  const crowd = cause(['crowd', 'queue'], record, sentence, () => commands);
  return [withClaims(crowd, { type: 'queued', n: record.n, count, region, load })];
}

function extentOf(share: RequestShare | null, total: number): string {
  if (share === null) return 'unknown';
  if (total === 1) return 'one';
  return share.count === total ? 'all' : 'some';
}

/** Describes the requests that filled a store's queue when the store rejected another request. */
export function fullQueue(query: Query, refused: JournalRecord): Cause[] {
  const store = refused.id.node;
  const newest = last(query, 'cpu/queued', refused, having({}, store));
  if (newest === null) return [];
  const isLater = ({ id, n }: JournalRecord): boolean =>
    id.node === store && newest.n < n && n < refused.n;
  const gone = (['cpu/served', 'cpu/dropped'] as const).flatMap((type) =>
    during(query, type, { from: newest.at, to: refused.at }, isLater),
  );
  return requestsAhead(query, refused, newest.event.length - gone.length);
}

/** Explains why a request was in a store's queue during `wait`. The cause that took the most time comes first. */
export function whyQueued(query: Query, queued: QueuedRecord, wait: Interval): Cause[] {
  const store = queued.id.node;
  const backlogCauses = requestsAhead(query, queued, queued.event.length - 1);
  const isOnStore = having({}, store);
  const served = during(query, 'cpu/served', wait, isOnStore);
  // A request that is still being served has no `cpu/served` record yet. So an unfinished wait is measured only up to
  // the last request that the store finished.
  const queueExit = turnAfter(query, queued);
  const isWhole = queueExit !== null && serviceStartOf(query, queued) === wait.to;
  const { from } = wait;
  const to = isWhole ? wait.to : (served.at(-1)?.at ?? from);
  // If the store's clock was off during the wait, its recorded CPU times are unreliable, so do not split the wait into
  // serving and replicating.
  const clockError = clockErrorOf(query, queueExit ?? served.at(-1));
  if (clockError !== 0 && 4 * clockError < lengthOf(wait)) return backlogCauses;
  if (clockError !== 0) return [...slowClock(query, queued, wait), ...backlogCauses];
  // A processor is never idle while requests are queued. Any time that it did not spend serving requests was therefore
  // spent copying log entries from other stores.
  const time = served.reduce(
    (rest, { at, event }) => rest - Math.min(event.cost, at - from),
    to - from,
  );
  const frontAt = Math.min(to, frontOf(query, queued)?.at ?? to);
  const lastCopy = last(query, 'cpu/copied', frontAt, isOnStore);
  if (time < 1000 || lastCopy === null || lastCopy.at + BACKLOG_MAX <= from) return backlogCauses;
  const sentence = t(
    '{store} spent {isWhole, select, true {} other {at least }}{time} of the wait copying other stores’ writes.',
    { store: nodeName(store), isWhole, time: duration(time) },
  );
  const copying = withClaims(
    cause(['crowd', 'copying', from], queued, sentence, () => writersOf(query, lastCopy)),
    { type: 'copied', store, from, to, time },
  );
  return 2 * time > lengthOf(wait) ? [copying, ...backlogCauses] : [...backlogCauses, copying];
}

/** Explains why a request was still queued when its store dropped it for missing its deadline. */
export function whyDropped(query: Query, refused: RecordOf<'raftstore/request-refused'>): Cause[] {
  const { client, request } = refused.event;
  const queued = last(query, 'cpu/queued', refused, having({ client, request }));
  return queued === null ? [] : whyQueued(query, queued, { from: queued.at, to: refused.at });
}

/** Explains a retry after a call timed out in a store's queue. `place` is the number of its `cpu/queued` record. */
export function timedOutInQueue(query: Query, place: number): Cause[] {
  const queued = query.records.numbered(place) as QueuedRecord | null;
  if (queued === null) return [];
  const sentence = t(
    '{client} stopped waiting for a request that was held up in {store}’s queue.',
    { client: nodeName(queued.event.client), store: nodeName(queued.id.node) },
  );
  const to = serviceStartOf(query, queued) ?? query.world.at;
  return [cause('fact', queued, sentence, () => whyQueued(query, queued, { from: queued.at, to }))];
}

/** Returns a request's actual time in the queue minus the time that the store measured with its own clock. */
function clockErrorOf(query: Query, turn: QueueTurn | undefined): Micros {
  if (turn === undefined) return 0;
  const { client, request, waited } = turn.event;
  const queued = last(query, 'cpu/queued', turn, having({ client, request }));
  return queued === null ? 0 : turn.at - queued.at - waited;
}

function slowClock(query: Query, queued: QueuedRecord, { to }: Interval): Cause[] {
  const store = queued.id.node;
  const skew = lastCommand(query, to, (each) => each.type === 'skew' && each.node === store);
  const sentence = t('{store}’s processor goes by that store’s clock, which fell behind.', {
    store: nodeName(store),
  });
  return skew === null ? [] : [cause('fact', queued, sentence, () => commandCause(skew))];
}

/** Finds the user command behind the newest log entry in the batch that the store replicated in `copied`. */
export function writersOf(query: Query, copied: RecordOf<'cpu/copied'>): Cause[] {
  const { region } = copied.event;
  const entries = recordsIn(inputOf(query, copied), 'raftstore/entries-taken')
    .filter(having({ region }))
    .flatMap(({ event }) => event.entries);
  const proposed = last(
    query,
    'raftstore/proposed',
    copied,
    ({ event }) =>
      event.region === region &&
      entries.some(({ index, term }) => index === event.index && term === event.term),
  );
  if (proposed === null) return [];
  const { client, request } = proposed.event;
  return requestOf(query, operationOfCall(query, client, request, proposed), proposed);
}

/** Describes the writes ahead of a raw write at its key's latch when `record` was written, if there were several. */
export function latchQueue(
  query: Query,
  sent: SendRecord | null,
  record: JournalRecord | null,
): Cause[] {
  const key = sent && keyWritten(sent);
  if (sent === null || key === null || record === null) return [];
  const ahead = writesAhead(query, sent, record.at);
  const count = ahead.length;
  if (count < 2) return [];
  const { commands, load, sentence: senders } = sendersOf(query, ahead, count);
  const sentence = paragraph([
    t(
      'A key takes one write at a time, and {count, number} writes to {key} were ahead of this one.',
      { count, key: shown(key) },
    ),
    senders,
  ]);
  const crowd = cause(['crowd', 'latch'], record, sentence, () => commands);
  return [withClaims(crowd, { type: 'latched', sent: sent.n, at: record.at, count, load })];
}
