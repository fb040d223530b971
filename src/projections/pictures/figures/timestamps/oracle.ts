// Collects the data for the Timestamps figure's chart: the timestamps that PD issued, the upper bounds that it saved, and
// where its latest leader started.

import { newClock, readClock, setClock } from '../../../../sim/clock.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { physicalOf } from '../../../../tikv/mvcc/timestamp.ts';
import type { FigureRun } from '../kit/run.ts';

export interface Stamp {
  readonly at: Micros;
  /** The physical part of the timestamp. */
  readonly ms: number;
  readonly by: NodeId;
  readonly to: NodeId;
  /** True if this timestamp is not greater than all earlier ones. */
  readonly isBack: boolean;
}

export interface SavedBound {
  readonly at: Micros;
  readonly ms: number;
  readonly by: NodeId;
}

export interface Takeover {
  readonly at: Micros;
  readonly member: NodeId;
  /** The saved bound that the new leader found. */
  readonly found: SavedBound;
  /** The physical time at which the new leader's timestamps start. */
  readonly startMs: number;
  readonly clockMs: number;
  /** When the leader's clock began running steadily, and what it read then. */
  readonly clockFrom: { readonly at: Micros; readonly ms: number };
}

export interface Oracle {
  readonly stamps: readonly Stamp[];
  /** The highest timestamp before the newest one. */
  readonly earlier: Stamp | null;
  readonly bounds: readonly SavedBound[];
  readonly takeover: Takeover | null;
  /** How far ahead of the issued timestamps PD sets its saved upper bound. */
  readonly aheadMs: number;
}

function clockAt({ records }: FigureRun, member: NodeId, at: Micros) {
  const clock = newClock();
  for (const { at: when, event } of records)
    if (event.type === 'node/clock-set' && event.node === member && when <= at)
      setClock(clock, when, event);
  // A clock that was set back stays frozen until it catches up to its earlier reading.
  const steady = Math.min(at, clock.since + Math.max(0, clock.shown - clock.base));
  const msAt = (when: Micros): number => Math.floor(readClock(clock, when) / 1000);
  return { clockFrom: { at: steady, ms: msAt(steady) }, clockMs: msAt(at) };
}

function takeoverAt(run: FigureRun, bounds: readonly SavedBound[], index: number): Takeover | null {
  const last = bounds[index - 1];
  const first = bounds[index];
  if (last === undefined || first === undefined) return null;
  const startMs = first.ms - run.world.settings['pd.lease'];
  // Find the bound that the new leader loaded. It may be an older one, if the member saving the last one died first.
  const found = bounds.slice(0, index).findLast(({ ms }) => ms + 1 === startMs) ?? last;
  return { at: first.at, member: first.by, found, startMs, ...clockAt(run, first.by, first.at) };
}

const MAX_STAMPS = 80;

export function oracleOf(run: FigureRun, since: Micros): Oracle {
  const stamps: Stamp[] = [];
  const bounds: SavedBound[] = [];
  const newLeaders = new Set<NodeId>();
  let highest: { stamp: Stamp; timestamp: number } | null = null;
  let earlier: Stamp | null = null;
  let firstOfLeader = 0;
  for (const { at, id, event } of run.records) {
    if (event.type === 'pd/tso-given') {
      const { timestamp, to } = event;
      const isBack: boolean = highest !== null && timestamp <= highest.timestamp;
      const stamp: Stamp = { at, ms: physicalOf(timestamp), by: id.node, to, isBack };
      // Include routine timestamps only if they went backward, because they would crowd out the clients' timestamps.
      if (!event.isRoutine || isBack) {
        stamps.push(stamp);
        earlier = highest?.stamp ?? null;
      }
      if (!isBack) highest = { stamp, timestamp };
    } else if (event.type === 'pd/tso-bound-saved') {
      if (newLeaders.delete(id.node)) firstOfLeader = bounds.length;
      bounds.push({ at, ms: event.boundMs, by: id.node });
    } else if (event.type === 'pd/became-leader') newLeaders.add(id.node);
    else if (event.type === 'node/killed') newLeaders.add(event.node);
  }
  const takeover = takeoverAt(run, bounds, firstOfLeader);
  return {
    stamps: stamps.filter(({ at }) => at >= since).slice(-MAX_STAMPS),
    earlier,
    bounds: bounds.filter((_, i) => (bounds[i + 1]?.at ?? Infinity) > since),
    takeover: takeover !== null && takeover.at >= since ? takeover : null,
    aheadMs: run.world.settings['pd.lease'],
  };
}

/** Whether the new leader's timestamps jumped past the saved bound, because its clock had not reached the bound yet. */
export const hasJumped = ({ startMs, clockMs, found }: Takeover): boolean =>
  startMs > found.ms && clockMs <= found.ms;
