// Checks what “Why?” explanations say about queues, CPUs and latches, by replaying each store's records from the start.
//
// In a `Checks` object, each value is a condition that must be true, and its key is the message to report if it is
// false. So a key says the opposite of its condition. Times are in microseconds, and `n` is a record's index in the
// journal.

import type { ByType } from '../../../base/by-type.ts';
import type {
  WhyClaim,
  RequestShare,
} from '../../../projections/explanations/why/answer/claims.ts';
import type { RecordOf } from '../../../sim/judges/record-of.ts';
import { isOfLoad } from './journal-facts.ts';
import type { OracleCall, Checks, OracleSpan, GroundTruth } from './why-oracle-truth.ts';

/** How far a claimed replication time may be off, in microseconds. */
const COPY_TIME_TOLERANCE = 100;

/** A request's time in a queue. `left` is the journal index of the record at which it left the queue. */
interface Stay extends OracleSpan {
  readonly queued: RecordOf<'cpu/queued'>;
  left: number;
  /** When the processor started on the request. */
  start: number;
  /** Set if the store's clock jumped or drifted meanwhile, in which case the start time cannot be derived from CPU costs. */
  isSkewed?: boolean;
}

/** A store's queued requests, and the intervals that its CPU spent on replication (“copying”). */
interface CpuHistory {
  readonly stays: Stay[];
  readonly copying: OracleSpan[];
}

const cache = new WeakMap<object, Map<string, CpuHistory>>();

/** Returns a store's CPU history, which is cached until the journal grows. */
export function processorOf(truth: GroundTruth, store: string): CpuHistory {
  const newest = truth.records.at(-1)!;
  const known = cache.get(newest) ?? new Map<string, CpuHistory>();
  cache.set(newest, known);
  if (!known.has(store)) known.set(store, replayCpu(truth, store));
  return known.get(store)!;
}

function replayCpu({ records }: GroundTruth, store: string): CpuHistory {
  const stays: Stay[] = [];
  const copying: OracleSpan[] = [];
  const queue: Stay[] = [];
  /** Replication work that arrived while the CPU was handling a request, and that runs once the request is done. */
  const owed: { at: number; cost: number }[] = [];
  let freeAt = 0;
  const copy = (): void => {
    for (const { at, cost } of owed.splice(0)) {
      const from = Math.max(freeAt, at);
      copying.push({ from, to: (freeAt = from + cost) });
    }
  };
  for (const record of records) {
    const { id, at, n, event } = record;
    if (
      ['node/killed', 'node/destroyed', 'node/panicked'].includes(event.type) &&
      'node' in event &&
      event.node === store
    ) {
      for (const stay of queue.splice(0)) Object.assign(stay, { to: at, left: n });
      for (const each of copying) each.to = Math.min(each.to, at);
      owed.length = freeAt = 0;
    }
    if (id.node !== store) continue;
    if (event.type === 'cpu/queued') {
      stays.push({
        queued: { ...record, event },
        from: at,
        to: Infinity,
        left: Infinity,
        start: Infinity,
      });
      queue.push(stays.at(-1)!);
    } else if (event.type === 'cpu/copied') {
      owed.push({ at, cost: event.cost });
      if (queue.length === 0) copy();
    } else if (event.type === 'cpu/served' || event.type === 'cpu/dropped') {
      const stay = Object.assign(queue.shift()!, { to: at, left: n });
      stay.isSkewed = event.waited !== at - stay.from;
      if (event.type === 'cpu/dropped') stay.start = at;
      else freeAt = stay.isSkewed ? at : stay.start + event.cost;
      copy();
    }
    if (queue[0]?.start === Infinity) queue[0].start = Math.max(freeAt, at);
  }
  return { stays, copying };
}

export const isStayOf = ({ request: { sent } }: OracleCall, { queued: { event } }: Stay): boolean =>
  sent.from === event.client && 'id' in sent.message && sent.message.id === event.request;

const callsTo = ({ operations }: GroundTruth, store: string | undefined): OracleCall[] =>
  [...operations.values()].flatMap(({ calls }) => calls.filter((call) => call.store === store));

/** Returns the journal index of the `load` console command that generated this call. */
const loadOf = ({ op }: OracleCall, truth: GroundTruth): number | undefined =>
  truth
    .all('command/given')
    .findLast(
      ({ at, event: { command } }) =>
        isOfLoad(op.op) && at <= op.from && command.type === 'load' && command.client === op.client,
    )?.n;

/** Whether `share.id` occurs `share.count` times in `ids`, and no other id occurs more often. Null passes. */
function isLargest(share: RequestShare | null, ids: readonly (number | undefined)[]): boolean {
  const countOf = (id: number): number => ids.filter((each) => each === id).length;
  return (
    share === null ||
    (countOf(share.id) === share.count &&
      ids.every((id) => id === undefined || countOf(id) <= share.count))
  );
}

const idOf = ({ message }: OracleCall['request']['sent']): number =>
  'id' in message ? message.id : 0;

const keyOf = ({ message }: OracleCall['request']['sent']): string | null =>
  message.type === 'kv-request' && message.request.type !== 'raw-get' && 'key' in message.request
    ? message.request.key
    : null;

export const QUEUE_CLAIMS: ByType<
  Extract<WhyClaim, { type: 'queued' | 'copied' | 'latched' | 'busy' }>,
  Checks,
  [truth: GroundTruth]
> = {
  queued: ({ n, count, region, load }, truth) => {
    const store = truth.records[n]!.id.node;
    const ahead = processorOf(truth, store).stays.filter(
      ({ queued, left }) => queued.n < n && n < left,
    );
    const calls = callsTo(truth, store);
    const loads = ahead
      .flatMap((stay) => calls.find((call) => isStayOf(call, stay)) ?? [])
      .map((call) => loadOf(call, truth));
    return {
      [`the queue held ${ahead.length}`]: ahead.length === count,
      'the Region had another share': isLargest(
        region,
        ahead.map(({ queued }) => queued.event.region),
      ),
      'the load had another share': isLargest(load, loads),
    };
  },
  copied: ({ store, from, to, time }, truth) => {
    const real = processorOf(truth, store).copying.reduce(
      (sum, each) => sum + Math.max(0, Math.min(to, each.to) - Math.max(from, each.from)),
      0,
    );
    // Allow a small error, because even a request with no CPU cost takes a microsecond.
    return { [`it copied for ${real}`]: Math.abs(real - time) < COPY_TIME_TOLERANCE };
  },
  latched: ({ sent, at, count, load }, truth) => {
    const own = truth.hopAt(sent)!;
    const booted = truth
      .all('node/booted')
      .findLast((each) => each.at <= at && each.event.node === own.sent.to);
    const ahead = callsTo(truth, own.sent.to).filter(
      ({ request, answer }) =>
        keyOf(request.sent) === keyOf(own.sent) &&
        request.isDelivered &&
        (booted?.at ?? 0) <= request.to &&
        // Order the writes by arrival time, then by send time, then by call id.
        (request.to - own.to || request.from - own.from || idOf(request.sent) - idOf(own.sent)) <
          0 &&
        (answer?.from ?? Infinity) > at,
    );
    return {
      [`${ahead.length} writes were ahead`]: ahead.length === count,
      'the load had another share': isLargest(
        load,
        ahead.map((call) => loadOf(call, truth)),
      ),
    };
  },
  busy: ({ store, from, to, serving, copying, region }, truth) => {
    const [served = [], copied = []] = (['cpu/served', 'cpu/copied'] as const).map((type) =>
      truth.all(type).filter(({ id, at }) => id.node === store && from <= at && at < to),
    );
    const costOf = (work: typeof served): number =>
      work.reduce((sum, { event }) => sum + event.cost, 0);
    const time = Math.max(to - from, costOf(served) + costOf(copied));
    const all = [...served, ...copied];
    const costIn = (id: number): number => costOf(all.filter(({ event }) => event.region === id));
    return {
      'it served for another share': costOf(served) / time === serving,
      'it copied for another share': costOf(copied) / time === copying,
      'another Region cost more':
        region === null || all.every(({ event }) => costIn(event.region) <= costIn(region)),
    };
  },
};
