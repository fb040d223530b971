// Computes when each store led a Region and held a lease for local reads, for the Timestamps figure.

import { instantOf, newClock, setClock, type NodeClock } from '../../../../sim/clock.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { FigureRun } from '../kit/run.ts';
import { transitsIn } from './transits.ts';
import { SpanList, type LaneSpan, type LaneSpanKind } from './spans.ts';

/** When a lease ends, by its holder's clock (`local`) and in virtual time (`at`). */
interface LeaseEnd {
  readonly local: Micros;
  readonly at: Micros;
}

const SPAN_KIND_AFTER: Partial<Record<JournalRecord['event']['type'], LaneSpanKind | null>> = {
  'raft/became-follower': null,
  'raft/became-pre-candidate': 'election',
  'raft/became-candidate': 'election',
  'raft/became-leader': 'no-lease',
  'raftstore/peer-destroyed': null,
  'node/booted': null,
  'node/killed': 'down',
  'node/destroyed': 'down',
  'node/panicked': 'down',
};

function statesOf({ world, records, now }: FigureRun, region: RegionId): LaneSpan[] {
  const spans = new SpanList();
  const clocks = new Map<NodeId, NodeClock>();
  const leaseEnds = new Map<NodeId, LeaseEnd>();
  const setLeaseEnd = (node: NodeId, local: Micros, at: Micros): void =>
    void leaseEnds.set(node, { local, at: instantOf(clocks.get(node) ?? newClock(), local, at) });
  // Closes the leases that have expired by `at`, because no event reports an expiry.
  const expire = (at: Micros): void => {
    for (const [node, end] of leaseEnds)
      if (end.at <= at && spans.kindOf(node) === 'lease') spans.enter(node, 'no-lease', end.at);
  };
  for (const { at, id, event } of records) {
    const after = SPAN_KIND_AFTER[event.type];
    if (event.type === 'node/clock-set') {
      expire(at);
      const clock = clocks.get(event.node) ?? newClock();
      setClock(clock, at, event);
      clocks.set(event.node, clock);
      const end = leaseEnds.get(event.node);
      if (end !== undefined) setLeaseEnd(event.node, end.local, at);
    } else if (event.type === 'raftstore/lease-changed' && event.region === region) {
      expire(at);
      if (event.until !== null) setLeaseEnd(id.node, event.until, at);
      if (event.state !== 'none')
        spans.enter(id.node, event.state === 'valid' ? 'lease' : 'suspended', at);
      else if (spans.kindOf(id.node) === 'lease' || spans.kindOf(id.node) === 'suspended')
        spans.enter(id.node, 'no-lease', at);
    } else if (after !== undefined && (!('region' in event) || event.region === region)) {
      expire(at);
      spans.enter(id.node === 'world' && 'node' in event ? event.node : id.node, after, at);
    }
  }
  expire(now);
  return spans
    .all((node, kind) => (kind === 'lease' ? (leaseEnds.get(node)?.at ?? now) : now))
    .filter(({ node }) => world.nodes[node]?.kind === 'store');
}

/** Returns a span for each MsgTimeoutNow's time in flight, on its receiver's lane. */
function ordersOf({ records, now }: FigureRun, region: RegionId): LaneSpan[] {
  return transitsIn(records).flatMap(({ from, to, message, sentAt, arrivesAt, lostAt }) => {
    if (message.type !== 'raft' || message.regionId !== region) return [];
    if (message.message.msgType !== 'MsgTimeoutNow') return [];
    const end = Math.min(arrivesAt ?? lostAt ?? now, now);
    return [{ node: to, kind: 'order' as const, from: sentAt, to: end, other: from }];
  });
}

/** The spans on the stores' lanes. A lane fits one bar at a time, so an overlapping MsgTimeoutNow is left out. */
export function storeSpans(run: FigureRun, region: RegionId): LaneSpan[] {
  const states = statesOf(run, region);
  const isFree = (order: LaneSpan): boolean =>
    !states.some(({ node, from, to }) => node === order.node && from < order.to && to > order.from);
  const orders = ordersOf(run, region).filter(isFree);
  return [...states, ...orders].toSorted((a, b) => a.from - b.from);
}

/** Finds the pairs of overlapping leases on different stores. A lease that is still running counts until it expires. */
export function overlapsOf(spans: readonly LaneSpan[]): { first: LaneSpan; second: LaneSpan }[] {
  const leases = spans.filter(({ kind }) => kind === 'lease');
  return leases.flatMap((first, i) =>
    leases
      .slice(i + 1)
      .filter((second) => second.node !== first.node && second.from < first.to)
      .map((second) => ({ first, second })),
  );
}
