// Finds what kept a node, a link or a disk from working during a time span, and the action or random event behind it. A
// fault counts only if it was active on that node or link during the span and affected what was being waited for.

import { t } from '../../../../language/translate.ts';
import type { DiskFault } from '../../../../sim/disk.ts';
import type { LossReason } from '../../../../sim/event.ts';
import { isHeldBy, messageKindOf, sameHold } from '../../../../sim/network.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { NodeMessage } from '../../../../tikv/node/message.ts';
import { withMark, issuedAlone, issuedEarlier } from '../../../topics/commands/issued-command.ts';
import { nodeName } from '../../../state/format.ts';
import type { SendRecord } from '../../../topics/journal/calls.ts';
import { actionCause, cause, type Cause } from '../answer/cause.ts';
import {
  during,
  having,
  last,
  lastCommand,
  latest,
  withId,
  type Query,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { holdsAfter, holdsVote } from '../../../topics/network/holds.ts';
import { culpritOf } from '../../../topics/rules/written-words.ts';
import { newLink, type World } from '../../../state/world.ts';
import type { IssuedCommand } from '../../../state/acts.ts';
import { withZonesAt } from './past-zones.ts';

/** Turns a command's record into a cause, worded as on the timeline: `You killed S1`. */
export const commandCause = (issued: RecordOf<'command/given'> | null): Cause[] =>
  issued === null ? [] : causeOf(issued, issuedAlone(issued.event.command));

/** Like `commandCause`, but uses the cluster's state to name PD members and describe link repairs correctly. */
export const namedCause = (world: World, issued: RecordOf<'command/given'> | null): Cause[] =>
  issued === null
    ? []
    : causeOf(issued, issuedEarlier(world, { at: issued.at, command: issued.event.command }));

const causeOf = (record: RecordOf<'command/given'>, issued: IssuedCommand): Cause[] => [
  actionCause(record, { type: 'command', given: withMark(issued, record) }),
];

/** Returns the command that directly caused a record, if any. */
export const commandBehind = (query: Query, record: JournalRecord): Cause[] =>
  namedCause(query.world, withId(query, 'command/given', record, record.cause));

export type NodeStop = RecordOf<'node/killed' | 'node/destroyed' | 'node/paused' | 'node/panicked'>;

/** Whether a fault began before a wait ended. For a span of a single instant, a fault at that instant counts. */
const beganBeforeEnd = ({ at }: JournalRecord, { from, to }: Interval): boolean =>
  at < to || from === to;

/** Explains why a node was not running at some point in `span`. */
export const outages = (query: Query, node: NodeId, span: Interval): Cause[] =>
  stopsOf(query, node, span)
    .filter((record) => beganBeforeEnd(record, span))
    .flatMap((record) => whyStopped(query, record, node));

/** Returns the records of a node's stops during `span`, oldest first, including an earlier stop still in effect. */
export function stopsOf(query: Query, node: NodeId, span: Interval): NodeStop[] {
  const isOnNode = having({ node });
  const started = latest([
    last(query, 'node/booted', span.from, isOnNode),
    last(query, 'node/resumed', span.from, isOnNode),
  ]);
  const since = { from: started?.at ?? 0, to: span.to };
  return (['node/killed', 'node/destroyed', 'node/paused', 'node/panicked'] as const)
    .flatMap((type) => during(query, type, since, isOnNode))
    .filter(({ n }) => n > (started?.n ?? -1))
    .toSorted((a, b) => a.n - b.n);
}

export function whyStopped(query: Query, record: JournalRecord, node: NodeId): Cause[] {
  const name = nodeName(node);
  if (record.event.type === 'node/panicked') {
    const culprit = culpritOf(query.world);
    return [
      cause('stopped', record, t('{node} stopped because of {culprit}.', { node: name, culprit })),
    ];
  }
  const issued = withId(query, 'command/given', record, record.cause);
  if (issued !== null && issued.at === record.at) return namedCause(query.world, issued);
  const plan = lastCommand(query, record, (each) => each.type === 'kill-at' && each.node === node);
  return [cause('stopped', record, t('{node} died.', { node: name }), () => commandCause(plan))];
}

/** Explains the stop from which a node came back at `at`, by restarting or resuming. */
export const whyLastStopped = (query: Query, node: NodeId, at: Micros): Cause[] =>
  stopsOf(query, node, { from: at - 1, to: at })
    .slice(-1)
    .flatMap((stop) => whyStopped(query, stop, node));

export interface LinkDirection {
  readonly from: NodeId;
  readonly to: NodeId;
}

const isOnLink = ({ from, to }: LinkDirection) => having({ from, to });

/** A predicate that selects the messages that a wait depended on. */
export type MessageFilter = (sent: SendRecord) => boolean;

/** The time span of a wait, with optional details that narrow down which faults count. */
export interface WaitSpan extends Interval {
  /** Selects the messages that the wait depended on. By default, all messages count. */
  readonly awaited?: MessageFilter;
  /** The full wait, if this span is only part of it. A delay must be significant relative to the full wait. */
  readonly whole?: Interval;
}

/** Finds what stopped, lost or delayed the awaited messages in one direction of a link during `span`. */
export function linkFaults(query: Query, direction: LinkDirection, span: WaitSpan): Cause[] {
  return [cuts, interference, losses, slowness].flatMap((find) => find(query, direction, span));
}

/** Explains why `other` did not answer `node`: it was not running, or the link failed in either direction. */
export const whySilent = (query: Query, node: NodeId, other: NodeId, span: WaitSpan): Cause[] => [
  ...outages(query, other, span),
  ...linkFaults(query, { from: node, to: other }, span),
  ...linkFaults(query, { from: other, to: node }, span),
];

/** A delay explains a wait only if it is at least a tenth as long as the wait. */
function isSignificant(delay: Micros, span: WaitSpan): boolean {
  const { from, to } = span.whole ?? span;
  return 10 * delay >= to - from;
}

/** Finds the commands that cut this link. A cut counts if it lasted the whole span, or if it caused a lost message. */
export function cuts(query: Query, direction: LinkDirection, span: Interval): Cause[] {
  const before = last(query, 'network/healed', span.from, isOnLink(direction));
  return during(query, 'network/cut', { from: before?.at ?? 0, to: span.to }, isOnLink(direction))
    .filter((cut) => cut.n > (before?.n ?? -1) && beganBeforeEnd(cut, span))
    .filter((cut) => {
      const since = { from: Math.max(cut.at, span.from), to: span.to };
      const healed = during(query, 'network/healed', since, isOnLink(direction)).find(
        ({ n }) => n > cut.n,
      );
      if (cut.at <= span.from && healed === undefined) return true;
      return during(query, 'network/lost', since, isSentOn(direction)).some(
        having({ reason: 'cut' }),
      );
    })
    .flatMap((cut) => commandBehind(query, cut));
}

export const cutsBetween = (query: Query, from: NodeId, to: NodeId, span: Interval): Cause[] =>
  cuts(query, { from, to }, span).concat(cuts(query, { from: to, to: from }, span));

type DeliveryRecord = RecordOf<'network/held' | 'network/rescheduled' | 'network/lost'>;

const isSentOn =
  (direction: LinkDirection) =>
  ({ event }: DeliveryRecord): boolean =>
    event.sent.node === direction.from && event.to === direction.to;

const sentOf = (query: Query, delivery: DeliveryRecord): SendRecord | null =>
  withId(query, 'network/sent', delivery, delivery.event.sent);

/** Checks whether the wait depended on this message. Assumes that it did if the send record has been dropped. */
function isAwaited(query: Query, delivery: DeliveryRecord, { awaited }: WaitSpan): boolean {
  const sent = awaited && sentOf(query, delivery);
  return !sent || awaited(sent);
}

const lostMessages = (
  query: Query,
  direction: LinkDirection,
  span: WaitSpan,
  reason: LossReason,
): DeliveryRecord[] =>
  during(query, 'network/lost', span, isSentOn(direction)).filter(
    (lost) =>
      lost.event.reason === reason && beganBeforeEnd(lost, span) && isAwaited(query, lost, span),
  );

/** Finds the commands that dropped, held or delayed awaited messages during `span`. */
function interference(query: Query, direction: LinkDirection, span: WaitSpan): Cause[] {
  const dropped = lostMessages(query, direction, span, 'dropped').map((lost) =>
    lastCommand(query, lost, ({ type }) => type.startsWith('drop')),
  );
  const stalls = stallsOn(query, direction, span).filter((stall) => isAwaited(query, stall, span));
  // Ignore a message that was stalled before the wait if a newer message of the same kind has since been delivered.
  const earlier = stalls.findLast(({ at }) => at < span.from);
  const isStale = earlier !== undefined && isOvertaken(query, earlier, span.to);
  const stalled = stalls
    .filter(({ at }) => at >= span.from || !isStale)
    .map((stall) => stallCommandOf(query, stall));
  return [...new Set([...dropped, ...stalled])].flatMap(commandCause);
}

/** Returns the records of holds and delays that stalled a message during `span`, even if they began before it. */
function stallsOn(query: Query, direction: LinkDirection, span: Interval): DeliveryRecord[] {
  const ever = { from: 0, to: span.to };
  const moved = during(query, 'network/rescheduled', ever, isSentOn(direction));
  const stalls = [
    ...during(query, 'network/held', ever, isSentOn(direction)),
    ...moved.filter((each) => stallCommandOf(query, each)?.event.command.type === 'delay'),
  ].filter((stall) => beganBeforeEnd(stall, span));
  if (stalls.length === 0) return [];
  // Use each message's last record before the span to tell whether it was still in flight when the span began.
  const before = { from: 0, to: span.from };
  const ends = new Map<number, { n: number; at: Micros }>();
  for (const { n, at, event } of moved)
    if (at <= span.from) ends.set(event.sent.n, { n, at: event.arrivesAt ?? event.lostAt ?? at });
  for (const { n, at, event } of during(query, 'network/lost', before, isSentOn(direction)))
    ends.set(event.sent.n, { n, at });
  return stalls.filter(({ n, event }) => {
    const end = ends.get(event.sent.n);
    return end === undefined || end.n < n || (end.n === n && end.at > span.from);
  });
}

/** Whether a newer message of the same kind and Region had arrived by `at`, overtaking the stalled message. */
function isOvertaken(query: Query, stall: DeliveryRecord, at: Micros): boolean {
  const old = sentOf(query, stall);
  if (old === null) return false;
  const { message } = old.event;
  return during(query, 'network/sent', { from: stall.at, to: at }, isOnLink(old.event)).some(
    ({ n, event }) =>
      n > stall.n &&
      (event.arrivesAt ?? Infinity) <= at &&
      messageKindOf(event.message) === messageKindOf(message) &&
      regionOf(event.message) === regionOf(message),
  );
}

export const regionOf = (message: NodeMessage): RegionId | null =>
  'regionId' in message ? message.regionId : null;

/** Finds the command that held or delayed a message. It may target that one message or all messages of its kind. */
export function stallCommandOf(
  query: Query,
  stall: DeliveryRecord,
): RecordOf<'command/given'> | null {
  const direct = withId(query, 'command/given', stall, stall.cause);
  if (direct !== null) return direct;
  const sent = sentOf(query, stall);
  return lastCommand(
    query,
    stall,
    (command) => command.type === 'hold-kind' && (sent === null || isHeldBy(command, sent.event)),
  );
}

/** Returns a cause for the awaited messages that the link lost at random during `span`. */
export function losses(query: Query, direction: LinkDirection, span: WaitSpan): Cause[] {
  const lost = lostMessages(query, direction, span, 'chance');
  const [first] = lost;
  if (first === undefined) return [];
  const count = lost.length;
  const sentence = t(
    'By chance, the link from {from} to {to} lost {count, plural, one {a message} other {# messages}}{isWait, select, true { that this wait depended on} other {}}.',
    {
      from: nodeName(direction.from),
      to: nodeName(direction.to),
      count,
      isWait: span.awaited !== undefined,
    },
  );
  const set = lastLinkChange(query, direction, first.at, 'lossPerMillion');
  const loss = cause(['messages-lost', count], first, sentence, () =>
    set ? commandBehind(query, set) : [],
  );
  return [{ ...loss, effect: t('messages were lost') }];
}

/** Finds the commands that currently make a link lose or hold messages, even if no message is affected right now. */
export function activeLinkFaults(query: Query, direction: LinkDirection): Cause[] {
  const { at, holds } = query.world;
  const set = lastLinkChange(query, direction, at, 'lossPerMillion');
  const held = holds
    .filter(
      ({ from, to }) =>
        (from ?? direction.from) === direction.from && (to ?? direction.to) === direction.to,
    )
    .map((hold) =>
      lastCommand(query, at, (each) => each.type === 'hold-kind' && sameHold(each, hold)),
    );
  return [
    ...(set === null || set.event.lossPerMillion === 0 ? [] : commandBehind(query, set)),
    ...held.flatMap(commandCause),
  ];
}

/** Finds the commands that hold back a vote at `at`. None need be held yet, since a candidate first writes to its disk. */
export function voteHolds(query: Query, candidate: NodeId, voter: NodeId, at: Micros): Cause[] {
  return during(query, 'command/given', { from: 0, to: at })
    .reduce<World['holds']>((holds, { event }) => holdsAfter(holds, event.command), [])
    .filter((hold) => holdsVote(hold, candidate, voter))
    .map((hold) =>
      lastCommand(query, at, (each) => each.type === 'hold-kind' && sameHold(each, hold)),
    )
    .flatMap(commandCause);
}

/** A link counts as slow if its latency is at least this many times the usual one. */
const SLOW_FACTOR = 2;

function slowness(query: Query, direction: LinkDirection, span: WaitSpan): Cause[] {
  const usual = newLink(withZonesAt(query, span.from), direction.from, direction.to).latency;
  const changes = during(query, 'network/link-set', span, isOnLink(direction)).map(({ at }) => at);
  const sets = [span.from, ...changes].flatMap(
    (at) => lastLinkChange(query, direction, at, 'latency') ?? [],
  );
  return [...new Set(sets)].flatMap((set) => {
    const { latency } = set.event;
    const isSlow = latency >= SLOW_FACTOR * usual && isSignificant(latency, span);
    return isSlow && beganBeforeEnd(set, span) ? commandBehind(query, set) : [];
  });
}

/**
 * Finds the record that set a link's `field` to the value that it had at `at`. This need not be the newest record,
 * because each record also repeats the values that did not change.
 */
function lastLinkChange(
  query: Query,
  direction: LinkDirection,
  at: Micros,
  field: 'latency' | 'lossPerMillion',
): RecordOf<'network/link-set'> | null {
  const sets = during(query, 'network/link-set', { from: 0, to: at }, isOnLink(direction));
  const value = sets.at(-1)?.event[field];
  return sets[sets.findLastIndex(({ event }) => event[field] !== value) + 1] ?? null;
}

export const SLOW_DISK: readonly DiskFault['type'][] = ['slow', 'stuck'];
export const FULL_DISK: readonly DiskFault['type'][] = ['almost-full', 'full'];

/** Returns the commands that caused any of these kinds of faults on a node's disk during `span`. */
export function diskFaults(
  query: Query,
  node: NodeId,
  span: WaitSpan,
  kinds: readonly DiskFault['type'][],
): Cause[] {
  const isOnNode = having({ node });
  const earlier = last(query, 'disk/fault-set', span.from, isOnNode);
  const later = during(query, 'disk/fault-set', { ...span, from: span.from + 1 }, isOnNode);
  return [earlier, ...later].flatMap((set) => {
    if (set === null || !beganBeforeEnd(set, span)) return [];
    const { fault } = set.event;
    if (fault.type === 'slow' && !isSignificant(fault.by, span)) return [];
    return kinds.includes(fault.type) ? commandBehind(query, set) : [];
  });
}

/** Finds the command that changed a node's clock during `span`, or that started a drift that was still active. */
export function clockFaults(query: Query, node: NodeId, span: Interval): Cause[] {
  const set = last(query, 'node/clock-set', span.to, having({ node }));
  return set !== null && (set.at >= span.from || set.event.ppm !== 0)
    ? commandBehind(query, set)
    : [];
}
