// Computes the intervals in which each PD member led, for the Timestamps figure. No event marks the end of a leader's
// lease, so it is derived from the heartbeats.

import { isPdNode, type Micros, type NodeId } from '../../../../tikv/ids.ts';
import { leaseOf } from '../../../../tikv/pd/member.ts';
import { isPdGroup, pdMembers } from '../../../topics/cluster/pd-group.ts';
import type { FigureRun } from '../kit/run.ts';
import { transitsIn } from './transits.ts';
import { SpanList, type LaneSpan, type LaneSpanKind } from './spans.ts';

/**
 * Returns when the lease that a member held at `at` will end unless renewed. The lease starts when the member sent the
 * latest heartbeat that a majority acknowledged. Returns null if there is no such heartbeat.
 */
export function pdLeaseEnd(run: FigureRun, member: NodeId, at: Micros): Micros | null {
  const { world, records } = run;
  const needed = Math.floor(pdMembers(world).length / 2);
  const rounds = new Map<string, { sentAt: Micros; answered: Set<NodeId> }>();
  for (const { from, to, message, sentAt, arrivesAt } of transitsIn(records)) {
    if (message.type !== 'pd-raft' || sentAt > at) continue;
    const { msgType, context = '' } = message.message;
    if (msgType === 'MsgHeartbeat' && from === member && !rounds.has(context))
      rounds.set(context, { sentAt, answered: new Set() });
    if (msgType === 'MsgHeartbeatResponse' && to === member && (arrivesAt ?? Infinity) <= at)
      rounds.get(context)?.answered.add(from);
  }
  const newest = [...rounds.values()].findLast(({ answered }) => answered.size >= needed);
  if (newest === undefined) return null;
  const clockEvent = records.findLast(
    ({ event, at: when }) => event.type === 'node/clock-set' && event.node === member && when <= at,
  )?.event;
  const rate = 1 + (clockEvent?.type === 'node/clock-set' ? clockEvent.ppm : 0) / 1_000_000;
  return newest.sentAt + Math.round(leaseOf(world.settings) / rate);
}

function statesOf({ world, records, now }: FigureRun): LaneSpan[] {
  const spans = new SpanList();
  const isGroup = isPdGroup(world);
  // When each new leader's wait for the old lease ends. No event marks that, and the member still has to write its leader
  // key afterward.
  const waitEnds = new Map<NodeId, Micros>();
  // What each paused member was doing, which it goes on with when it resumes.
  const interrupted = new Map<NodeId, LaneSpanKind | null>();
  const endWaits = (at: Micros): void => {
    for (const [node, end] of waitEnds)
      if (end <= at && spans.kindOf(node) === 'waits-out') spans.enter(node, null, end);
  };
  for (const { at, id, event } of records) {
    endWaits(at);
    switch (event.type) {
      case 'node/booted':
        if (isPdNode(event.node)) spans.enter(event.node, isGroup ? null : 'leads', at);
        break;
      case 'node/killed':
      case 'node/destroyed':
      case 'node/panicked':
        if (isPdNode(event.node)) spans.enter(event.node, 'down', at);
        break;
      case 'node/paused':
        interrupted.set(event.node, spans.kindOf(event.node));
        if (isPdNode(event.node)) spans.enter(event.node, 'paused', at);
        break;
      case 'node/resumed':
        spans.enter(event.node, interrupted.get(event.node) ?? null, at);
        break;
      case 'pd/member-changed':
        spans.enter(id.node, event.role === 'Follower' ? null : 'election', at);
        break;
      case 'pd/lease-awaited':
        spans.enter(id.node, 'waits-out', at);
        waitEnds.set(id.node, at + event.wait);
        break;
      case 'pd/became-leader':
        spans.enter(id.node, 'leads', at);
        break;
      case 'pd/stepped-down':
        spans.enter(id.node, null, at);
        break;
      default:
    }
  }
  endWaits(now);
  return spans.all((node, kind) => (kind === 'waits-out' ? (waitEnds.get(node) ?? now) : now));
}

/** Returns the spans to draw on the PD members' lanes, leaving out those that end before `since`. */
export function pdSpans(run: FigureRun, since: Micros): LaneSpan[] {
  const states = statesOf(run);
  return states
    .filter(({ to }) => to >= since)
    .flatMap((span): LaneSpan[] => {
      const { node, kind, from, to } = span;
      const hadLed = states.some(
        (each) => each.node === node && each.kind === 'leads' && each.to === from,
      );
      const end = kind === 'down' && hadLed ? pdLeaseEnd(run, node, from) : null;
      if (end === null || end <= from) return [span];
      const isBack = to < run.now;
      const until = isBack ? Math.min(end, to) : end;
      const left: LaneSpan = { node, kind: 'lease-left', from, to: until };
      return end < to ? [left, { ...span, from: end }] : [left];
    });
}
