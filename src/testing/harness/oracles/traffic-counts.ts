// Counts traffic from the journal's records, as an independent check of the projection. It keeps each event and adds
// them up only when asked, and it imports only types from `projections`.

import type { TrafficSecond } from '../../../projections/state/traffic.ts';
import type { StoreMeasure, TrafficMeasure } from '../../../projections/topics/traffic/measure.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { isOfLoad, type JournalFacts } from './journal-facts.ts';
import { KeyWaitCounts } from './key-wait-counts.ts';

const SECOND = 1e6;

interface Span {
  readonly node: string;
  readonly from: number;
  to: number;
}

/** One counted event. `amount` is a duration or CPU cost in microseconds, or 1 for a plain count. */
interface Note {
  readonly what:
    | 'started'
    | 'timed-out'
    | 'done'
    | 'failed'
    | 'serving'
    | 'copying'
    | 'waited'
    | 'refused'
    | 'expired'
    | 'served'
    | 'copied';
  readonly node: string;
  readonly amount: number;
  /** The id of the operation or Region that the note is about, or 0 if there is none. */
  readonly id: number;
}

export const total = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const amounts = (notes: readonly Note[], what: Note['what']): number[] =>
  notes.filter((note) => note.what === what).map(({ amount }) => amount);

/** Returns how much of the span lies between `from` and `to`. `from`, `to` and the result are in seconds. */
const overlap = (span: Span, from: number, to: number): number =>
  Math.max(0, Math.min(span.to, to * SECOND) - Math.max(span.from, from * SECOND)) / SECOND;

const percentile = (times: readonly number[], percent: number): number | null =>
  times.toSorted((a, b) => a - b).find((_, place) => (place + 1) * 100 >= percent * times.length) ??
  null;

function isTimeout(event: JournalRecord['event']): boolean {
  if (event.type === 'client/backed-off') return event.error.type === 'timed-out';
  if (event.type !== 'client/op-ended' || event.outcome.status === 'ok') return false;
  const { why } = event.outcome;
  return why.type === 'timed-out' || (why.type === 'gave-up' && why.last.type === 'timed-out');
}

export class TrafficCounts {
  readonly loads: (Span & { readonly load: Load })[] = [];
  /** The time that each request spent in a store's queue. */
  readonly #stays: (Span & { readonly call: string })[] = [];
  readonly #started = new Map<number, number>();
  /** Indexed by virtual second. */
  readonly #notes: Note[][] = [];
  readonly keyWaits = new KeyWaitCounts();

  take(record: JournalRecord, facts: JournalFacts): void {
    const { at, event } = record;
    const { node } = record.id;
    this.keyWaits.take(record, facts);
    const note = (what: Note['what'], amount = 1, id = 0, by = node): void =>
      void (this.#notes[Math.floor(at / SECOND)] ??= []).push({ what, node: by, amount, id });
    const end = (spans: readonly Span[], of: string): void => {
      for (const span of spans) if (span.node === of) span.to = Math.min(span.to, at);
    };
    if (event.type === 'client/load-started' && event.load.space !== 'txn')
      this.loads.push({ node, from: at, to: Infinity, load: event.load });
    if (event.type === 'client/load-ended') end(this.loads, node);
    if (event.type === 'node/killed' || event.type === 'node/destroyed')
      end([...this.loads, ...this.#stays], event.node);
    if (
      event.type === 'client/op-started' &&
      isOfLoad(event.op) &&
      ['put', 'get'].includes(event.request.type)
    ) {
      this.#started.set(event.op, at);
      note('started');
    }
    if ('op' in event && this.#started.has(event.op ?? 0) && isTimeout(event)) note('timed-out');
    if (event.type === 'client/op-ended' && this.#started.has(event.op))
      note(
        event.outcome.status === 'ok' ? 'done' : 'failed',
        at - this.#started.get(event.op)!,
        event.op,
      );
    if (event.type === 'cpu/queued')
      this.#stays.push({ node, from: at, to: Infinity, call: `${event.client} ${event.request}` });
    if (event.type === 'cpu/served' || event.type === 'cpu/dropped') {
      const call = `${event.client} ${event.request}`;
      const stay = this.#stays.findLast(
        (each) => each.call === call && each.node === node && each.to > at,
      )!;
      stay.to = at;
      note('waited', at - stay.from);
    }
    if (event.type === 'cpu/dropped' && event.isExpired) note('expired');
    if (event.type === 'cpu/served') note('serving', event.cost);
    if (event.type === 'cpu/copied') note('copying', event.cost);
    if (
      event.type === 'raftstore/entries-taken' &&
      facts.roles.get(`${node} ${event.region}`)?.role !== 'leader'
    )
      for (const { content } of event.entries)
        if (!['empty', 'admin'].includes(content.type)) note('copied', 1, event.region);
    if (event.type !== 'network/sent') return;
    const { from, message } = event;
    if (message.type !== 'kv-response' && message.type !== 'txn-response') return;
    const second = Math.floor(Math.min(event.arrivesAt ?? at, at + SECOND) / SECOND);
    if (message.result.ok)
      (this.#notes[second] ??= []).push({
        what: 'served',
        node: from,
        amount: 1,
        id: message.regionId,
      });
    else if (message.result.error.type === 'ServerIsBusy') note('refused', 1, 0, from);
  }

  waiting = (store: string): number =>
    this.#stays.filter(({ node, to }) => node === store && to === Infinity).length;

  second(second: number): TrafficSecond {
    const { wanted, done, failed, median, p99 } = this.measure(second + 1, 1);
    const [slowest] = (this.#notes[second] ?? [])
      .filter(({ what }) => what === 'done')
      .toSorted((a, b) => b.amount - a.amount);
    return { second, wanted, done, failed, median, p99, slowest: slowest?.id ?? null };
  }

  /** Measures the traffic during the `seconds` seconds before second `to`. */
  measure(to: number, seconds: number): TrafficMeasure {
    const from = to - seconds;
    const notes = this.#notes.slice(from, to).flat();
    const stays = this.#stays.filter((stay) => stay.from < to * SECOND && stay.to >= from * SECOND);
    const rate = (count: number): number => count / (seconds || 1);
    const rates = (some: readonly Note[]) => ({
      served: rate(amounts(some, 'served').length),
      copied: rate(amounts(some, 'copied').length),
    });
    const stores: Record<string, StoreMeasure> = {};
    for (const store of new Set(
      [...notes, ...stays].map(({ node }) => node).filter((node) => node.startsWith('s')),
    )) {
      const own = notes.filter(({ node }) => node === store);
      const serving = rate(total(amounts(own, 'serving'))) / SECOND;
      const copying = rate(total(amounts(own, 'copying'))) / SECOND;
      // Scale the two shares down if they add up to more than the whole CPU.
      const excess = Math.max(1, serving + copying);
      const waits = amounts(own, 'waited');
      const regions = [...new Set(own.flatMap(({ id }) => id || []))];
      stores[store] = {
        serving: serving / excess,
        copying: copying / excess,
        busy: Math.min(1, serving + copying),
        queue: rate(
          total(stays.filter(({ node }) => node === store).map((stay) => overlap(stay, from, to))),
        ),
        waited: waits.length > 0 ? Math.round(total(waits) / waits.length) : null,
        refused: rate(amounts(own, 'refused').length),
        expired: rate(amounts(own, 'expired').length),
        ...rates(own),
        replicas: Object.fromEntries(
          regions.map((region) => [region, rates(own.filter(({ id }) => id === region))]),
        ),
      };
    }
    const wanted = Array.from({ length: seconds }, (_, i) =>
      Math.round(
        total(this.loads.map((span) => span.load.rate * overlap(span, from + i, from + i + 1))),
      ),
    );
    const times = amounts(notes, 'done');
    return {
      seconds,
      wanted: rate(total(wanted)),
      done: rate(times.length),
      failed: rate(amounts(notes, 'failed').length),
      skipped: rate(Math.max(0, total(wanted) - amounts(notes, 'started').length)),
      timedOut: rate(amounts(notes, 'timed-out').length),
      median: percentile(times, 50),
      p99: percentile(times, 99),
      stores,
    };
  }
}

/** Compares two values field by field, and describes each difference that is larger than a rounding error. */
export function differences(shown: unknown, counted: unknown, path: string): string[] {
  if (shown instanceof Object && counted instanceof Object)
    return [...new Set([...Object.keys(shown), ...Object.keys(counted)])].flatMap((key) =>
      differences(Reflect.get(shown, key), Reflect.get(counted, key), `${path}.${key}`),
    );
  const isClose =
    typeof shown === 'number' && typeof counted === 'number' && Math.abs(shown - counted) < 1e-6;
  return shown === counted || isClose
    ? []
    : [`${path} is ${JSON.stringify(shown)}, not ${JSON.stringify(counted)}`];
}
