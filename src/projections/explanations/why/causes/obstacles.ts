// Finds what kept a node, a link or a disk from working during a span of time, and the action or random event behind
// it. A fault counts only if it was active on that node or link during the span, and affected what was awaited.

import { t } from '../../../../language/translate.ts';
import type { DiskFault } from '../../../../sim/disk.ts';
import type { LossReason } from '../../../../sim/event.ts';
import { isHeldBy, kindOf, sameHold } from '../../../../sim/network.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Message } from '../../../../tikv/node/message.ts';
import { withMark, givenAlone, givenEarlier } from '../../../topics/commands/given.ts';
import { nodeName } from '../../../state/format.ts';
import type { Sent } from '../../../topics/journal/calls.ts';
import { acted, cause, type Cause } from '../answer/cause.ts';
import {
  during,
  having,
  last,
  lastCommand,
  latest,
  withId,
  type Asked,
  type RecordOf,
  type Span,
} from '../../../topics/journal/search.ts';
import { culpritOf } from '../../../topics/rules/written-words.ts';
import { newLink } from '../../../state/world.ts';
import type { GivenCommand } from '../../../state/acts.ts';
import type { World } from '../../../state/world.ts';
import { withZonesAt } from './past-zones.ts';

/** Turns a command's record into a cause, worded as on the timeline: `You killed S1`. */
export const commandCause = (given: RecordOf<'command/given'> | null): Cause[] =>
  given === null ? [] : causeOf(given, givenAlone(given.event.command));

/** Like `commandCause`, for a command that may name a member of a PD group or repair a link. */
export const namedCause = (world: World, given: RecordOf<'command/given'> | null): Cause[] =>
  given === null
    ? []
    : causeOf(given, givenEarlier(world, { at: given.at, command: given.event.command }));

const causeOf = (record: RecordOf<'command/given'>, given: GivenCommand): Cause[] => [
  acted(record, { type: 'command', given: withMark(given, record) }),
];

/** The command that a record directly follows from, if there is one. */
export const commandBehind = (asked: Asked, record: JournalRecord): Cause[] =>
  namedCause(asked.world, withId(asked, 'command/given', record, record.cause));

export type Stop = RecordOf<'node/killed' | 'node/destroyed' | 'node/paused' | 'node/panicked'>;

/**
 * Whether a fault began early enough to affect a wait. One that begins just as the wait ends does not count, unless the
 * span is a single instant.
 */
const isInTime = ({ at }: JournalRecord, { from, to }: Span): boolean => at < to || from === to;

/** Explains why a node was not running at some point in `span`. */
export const outages = (asked: Asked, node: NodeId, span: Span): Cause[] =>
  stopsOf(asked, node, span)
    .filter((record) => isInTime(record, span))
    .flatMap((record) => whyStopped(asked, record, node));

/** The records that stopped a node during `span`, or before it if the node was still stopped, oldest first. */
export function stopsOf(asked: Asked, node: NodeId, span: Span): Stop[] {
  const isOurs = having({ node });
  const back = latest([
    last(asked, 'node/booted', span.from, isOurs),
    last(asked, 'node/resumed', span.from, isOurs),
  ]);
  const since = { from: back?.at ?? 0, to: span.to };
  return (['node/killed', 'node/destroyed', 'node/paused', 'node/panicked'] as const)
    .flatMap((type) => during(asked, type, since, isOurs))
    .filter(({ n }) => n > (back?.n ?? -1))
    .toSorted((a, b) => a.n - b.n);
}

export function whyStopped(asked: Asked, record: JournalRecord, node: NodeId): Cause[] {
  const name = nodeName(node);
  if (record.event.type === 'node/panicked') {
    const culprit = culpritOf(asked.world);
    return [
      cause('stopped', record, t('{node} stopped because of {culprit}.', { node: name, culprit })),
    ];
  }
  const given = withId(asked, 'command/given', record, record.cause);
  if (given !== null && given.at === record.at) return namedCause(asked.world, given);
  const plan = lastCommand(asked, record, (each) => each.type === 'kill-at' && each.node === node);
  return [cause('stopped', record, t('{node} died.', { node: name }), () => commandCause(plan))];
}

export interface Way {
  readonly from: NodeId;
  readonly to: NodeId;
}

const isOn = ({ from, to }: Way) => having({ from, to });

/** A predicate that selects the messages that a wait depended on. */
export type Awaited = (sent: Sent) => boolean;

/** The time span of a wait, with optional details that narrow down which faults count. */
export interface Waiting extends Span {
  /** Selects the messages that the wait depended on. By default, all messages count. */
  readonly awaited?: Awaited;
  /** The full wait, if this span is only part of it. A delay must be significant relative to the full wait. */
  readonly whole?: Span;
}

/** Finds what stopped, lost or delayed the awaited messages in one direction of a link during `span`. */
export function linkTroubles(asked: Asked, way: Way, span: Waiting): Cause[] {
  return [cuts, meddling, losses, slowness].flatMap((find) => find(asked, way, span));
}

/** Explains why `other` did not answer `node`: it was not running, or the link failed in either direction. */
export const silence = (asked: Asked, node: NodeId, other: NodeId, span: Waiting): Cause[] => [
  ...outages(asked, other, span),
  ...linkTroubles(asked, { from: node, to: other }, span),
  ...linkTroubles(asked, { from: other, to: node }, span),
];

/** A delay explains a wait only if it is at least a tenth as long. */
function matters(delay: Micros, span: Waiting): boolean {
  const { from, to } = span.whole ?? span;
  return 10 * delay >= to - from;
}

/** Finds the commands that cut this link. A cut counts if it lasted the whole span, or if it caused a lost message. */
export function cuts(asked: Asked, way: Way, span: Span): Cause[] {
  const before = last(asked, 'network/healed', span.from, isOn(way));
  return during(asked, 'network/cut', { from: before?.at ?? 0, to: span.to }, isOn(way))
    .filter((cut) => cut.n > (before?.n ?? -1) && isInTime(cut, span))
    .filter((cut) => {
      const since = { from: Math.max(cut.at, span.from), to: span.to };
      const healed = during(asked, 'network/healed', since, isOn(way)).find(({ n }) => n > cut.n);
      if (cut.at <= span.from && healed === undefined) return true;
      return during(asked, 'network/lost', since, carried(way)).some(having({ reason: 'cut' }));
    })
    .flatMap((cut) => commandBehind(asked, cut));
}

export const cutsBetween = (asked: Asked, from: NodeId, to: NodeId, span: Span): Cause[] =>
  cuts(asked, { from, to }, span).concat(cuts(asked, { from: to, to: from }, span));

type Fate = RecordOf<'network/held' | 'network/rescheduled' | 'network/lost'>;

const carried =
  (way: Way) =>
  ({ event }: Fate): boolean =>
    event.sent.node === way.from && event.to === way.to;

const sentOf = (asked: Asked, fate: Fate): Sent | null =>
  withId(asked, 'network/sent', fate, fate.event.sent);

/** Whether the wait depended on this message. A message that is no longer on record is assumed to matter. */
function isAwaited(asked: Asked, fate: Fate, { awaited }: Waiting): boolean {
  const sent = awaited && sentOf(asked, fate);
  return !sent || awaited(sent);
}

const lostBy = (asked: Asked, way: Way, span: Waiting, reason: LossReason): Fate[] =>
  during(asked, 'network/lost', span, carried(way)).filter(
    (lost) => lost.event.reason === reason && isInTime(lost, span) && isAwaited(asked, lost, span),
  );

/** Finds the commands that dropped, held or delayed awaited messages during `span`. */
function meddling(asked: Asked, way: Way, span: Waiting): Cause[] {
  const dropped = lostBy(asked, way, span, 'dropped').map((lost) =>
    lastCommand(asked, lost, ({ type }) => type.startsWith('drop')),
  );
  const stalls = stallsOn(asked, way, span).filter((stall) => isAwaited(asked, stall, span));
  // A message that was stalled before the wait stops mattering once a newer message of its kind gets through.
  const earlier = stalls.findLast(({ at }) => at < span.from);
  const isStale = earlier !== undefined && isOvertaken(asked, earlier, span.to);
  const stalled = stalls
    .filter(({ at }) => at >= span.from || !isStale)
    .map((stall) => stallerOf(asked, stall));
  return [...new Set([...dropped, ...stalled])].flatMap(commandCause);
}

/** The holds and delays that kept a message back during this time, whenever they began. */
function stallsOn(asked: Asked, way: Way, span: Span): Fate[] {
  const ever = { from: 0, to: span.to };
  const moved = during(asked, 'network/rescheduled', ever, carried(way));
  const stalls = [
    ...during(asked, 'network/held', ever, carried(way)),
    ...moved.filter((each) => stallerOf(asked, each)?.event.command.type === 'delay'),
  ].filter((stall) => isInTime(stall, span));
  if (stalls.length === 0) return [];
  // The last record about each message before the span shows whether it was still in flight when the span began.
  const before = { from: 0, to: span.from };
  const ends = new Map<number, { n: number; at: Micros }>();
  for (const { n, at, event } of moved)
    if (at <= span.from) ends.set(event.sent.n, { n, at: event.arrivesAt ?? event.lostAt ?? at });
  for (const { n, at, event } of during(asked, 'network/lost', before, carried(way)))
    ends.set(event.sent.n, { n, at });
  return stalls.filter(({ n, event }) => {
    const end = ends.get(event.sent.n);
    return end === undefined || end.n < n || (end.n === n && end.at > span.from);
  });
}

function isOvertaken(asked: Asked, stall: Fate, at: Micros): boolean {
  const old = sentOf(asked, stall);
  if (old === null) return false;
  const { message } = old.event;
  return during(asked, 'network/sent', { from: stall.at, to: at }, isOn(old.event)).some(
    ({ n, event }) =>
      n > stall.n &&
      (event.arrivesAt ?? Infinity) <= at &&
      kindOf(event.message) === kindOf(message) &&
      regionOf(event.message) === regionOf(message),
  );
}

export const regionOf = (message: Message): RegionId | null =>
  'regionId' in message ? message.regionId : null;

/** Finds the command that held or delayed a message. It may target that one message or all messages of its kind. */
export function stallerOf(asked: Asked, stall: Fate): RecordOf<'command/given'> | null {
  const own = withId(asked, 'command/given', stall, stall.cause);
  if (own !== null) return own;
  const sent = sentOf(asked, stall);
  return lastCommand(
    asked,
    stall,
    (command) => command.type === 'hold-kind' && (sent === null || isHeldBy(command, sent.event)),
  );
}

export function losses(asked: Asked, way: Way, span: Waiting): Cause[] {
  const lost = lostBy(asked, way, span, 'chance');
  const [first] = lost;
  if (first === undefined) return [];
  const count = lost.length;
  const sentence = t(
    'By chance, the link from {from} to {to} lost {count, plural, one {a message} other {# messages}}{isWait, select, true { that this wait depended on} other {}}.',
    { from: nodeName(way.from), to: nodeName(way.to), count, isWait: span.awaited !== undefined },
  );
  const set = settingOf(asked, way, first.at, 'lossPerMillion');
  const loss = cause(['messages-lost', count], first, sentence, () =>
    set ? commandBehind(asked, set) : [],
  );
  return [{ ...loss, effect: t('messages were lost') }];
}

/** Finds the commands that currently make a link lose or hold messages, even if no message is affected right now. */
export function standingFaults(asked: Asked, way: Way): Cause[] {
  const { at, holds } = asked.world;
  const set = settingOf(asked, way, at, 'lossPerMillion');
  const held = holds
    .filter(({ from, to }) => (from ?? way.from) === way.from && (to ?? way.to) === way.to)
    .map((hold) =>
      lastCommand(asked, at, (each) => each.type === 'hold-kind' && sameHold(each, hold)),
    );
  return [
    ...(set === null || set.event.lossPerMillion === 0 ? [] : commandBehind(asked, set)),
    ...held.flatMap(commandCause),
  ];
}

/** A link counts as slow if its latency is at least this many times the usual one. */
const SLOW = 2;

function slowness(asked: Asked, way: Way, span: Waiting): Cause[] {
  const usual = newLink(withZonesAt(asked, span.from), way.from, way.to).latency;
  const changes = during(asked, 'network/link-set', span, isOn(way)).map(({ at }) => at);
  return [
    ...new Set([span.from, ...changes].flatMap((at) => settingOf(asked, way, at, 'latency') ?? [])),
  ]
    .filter(({ event: { latency } }) => latency >= SLOW * usual && matters(latency, span))
    .flatMap((set) => (isInTime(set, span) ? commandBehind(asked, set) : []));
}

/**
 * Finds the record that set a link's `field` to the value that it had at `at`. This need not be the newest record,
 * because each record also repeats the values that did not change.
 */
function settingOf(
  asked: Asked,
  way: Way,
  at: Micros,
  field: 'latency' | 'lossPerMillion',
): RecordOf<'network/link-set'> | null {
  const sets = during(asked, 'network/link-set', { from: 0, to: at }, isOn(way));
  const value = sets.at(-1)?.event[field];
  return sets[sets.findLastIndex(({ event }) => event[field] !== value) + 1] ?? null;
}

export const SLOW_DISK: readonly DiskFault['type'][] = ['slow', 'stuck'];
export const FULL_DISK: readonly DiskFault['type'][] = ['almost-full', 'full'];

/** The faults of these kinds that a node's disk had during this time. */
export function diskTroubles(
  asked: Asked,
  node: NodeId,
  span: Waiting,
  kinds: readonly DiskFault['type'][],
): Cause[] {
  const isOurs = having({ node });
  return [
    last(asked, 'disk/fault-set', span.from, isOurs),
    ...during(asked, 'disk/fault-set', { ...span, from: span.from + 1 }, isOurs),
  ].flatMap((set) =>
    set !== null &&
    isInTime(set, span) &&
    kinds.includes(set.event.fault.type) &&
    (set.event.fault.type !== 'slow' || matters(set.event.fault.by, span))
      ? commandBehind(asked, set)
      : [],
  );
}

/** Finds the command that changed a node's clock during `span`, or that started a drift that was still active. */
export function clockTroubles(asked: Asked, node: NodeId, span: Span): Cause[] {
  const set = last(asked, 'node/clock-set', span.to, having({ node }));
  return set !== null && (set.at >= span.from || set.event.ppm !== 0)
    ? commandBehind(asked, set)
    : [];
}
