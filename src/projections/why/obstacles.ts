// What kept a node, a link or a disk from working during some time, and the action or the chance behind it. Only a fault that
// was in force during that time, on that node or link, is a reason.

import { t } from '../../language/translate.ts';
import type { DiskFault } from '../../sim/disk.ts';
import { kindOf } from '../../sim/network.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { givenAlone } from '../commands/given.ts';
import { LONE_PD, nodeName, type WithPds } from '../state/format.ts';
import { acted, cause, type Cause } from './cause.ts';
import {
  during,
  last,
  lastCommand,
  latest,
  withId,
  type Asked,
  type RecordOf,
  type Span,
} from '../journal/search.ts';
import { culpritOf } from '../rules/written-words.ts';

/** A command in the words of the timeline: `You killed S1`. */
export const commandCause = (given: RecordOf<'command/given'> | null): Cause[] =>
  namedCause(LONE_PD, given);

/** The same for a command that may name a member of a PD group. */
function namedCause(world: WithPds, given: RecordOf<'command/given'> | null): Cause[] {
  if (given === null) return [];
  return [acted(given, { type: 'command', given: givenAlone(given.event.command, world) })];
}

/** The command that a record directly follows from, if there is one. */
export const commandBehind = (asked: Asked, record: JournalRecord): Cause[] =>
  namedCause(asked.world, withId(asked, 'command/given', record, record.cause));

export type Stop = RecordOf<'node/killed' | 'node/destroyed' | 'node/paused' | 'node/panicked'>;

/** Why a node did not run at some point in this time. */
export const outages = (asked: Asked, node: NodeId, span: Span): Cause[] =>
  stopsOf(asked, node, span).flatMap((record) => whyStopped(asked, record, node));

/** What stopped a node during this time, or had stopped it before, oldest first. */
export function stopsOf(asked: Asked, node: NodeId, span: Span): Stop[] {
  const isOurs = ({ event }: { event: { node: NodeId } }): boolean => event.node === node;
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

/** The part of this time before a node died. What happened afterward cannot have kept it waiting. */
export function whileAlive(asked: Asked, node: NodeId, span: Span): Span {
  const death = stopsOf(asked, node, span).find(
    ({ at, event }) => at >= span.from && event.type !== 'node/paused',
  );
  return { ...span, to: death?.at ?? span.to };
}

export function whyStopped(asked: Asked, record: JournalRecord, node: NodeId): Cause[] {
  if (record.event.type === 'node/panicked')
    return [
      cause(
        'stopped',
        record,
        t('{node} stopped because of {culprit}.', {
          node: nodeName(node),
          culprit: culpritOf(asked.world),
        }),
      ),
    ];
  const given = withId(asked, 'command/given', record, record.cause);
  if (given !== null && given.at === record.at) return namedCause(asked.world, given);
  const plan = lastCommand(asked, record, (each) => each.type === 'kill-at' && each.node === node);
  return [
    cause('stopped', record, t('{node} died.', { node: nodeName(node) }), () => commandCause(plan)),
  ];
}

export interface Way {
  readonly from: NodeId;
  readonly to: NodeId;
}

const isOn =
  (way: Way) =>
  ({ event }: { event: Way }): boolean =>
    event.from === way.from && event.to === way.to;

/** What stopped, lost or delayed messages on one direction of a link during this time. */
export function linkTroubles(asked: Asked, way: Way, span: Span): Cause[] {
  return [cuts, meddling, losses, slowness].flatMap((find) => find(asked, way, span));
}

/** Why `other` did not answer `node`: it did not run, or the link failed in either direction. */
export const silence = (asked: Asked, node: NodeId, other: NodeId, span: Span): Cause[] => [
  ...outages(asked, other, span),
  ...linkTroubles(asked, { from: node, to: other }, span),
  ...linkTroubles(asked, { from: other, to: node }, span),
];

/** A delay explains a wait only if it is at least a tenth as long. */
const matters = (delay: Micros, { from, to }: Span): boolean => 10 * delay >= to - from;

function cuts(asked: Asked, way: Way, span: Span): Cause[] {
  const healed = last(asked, 'network/healed', span.from, isOn(way));
  return during(asked, 'network/cut', { from: healed?.at ?? 0, to: span.to }, isOn(way))
    .filter(({ n }) => n > (healed?.n ?? -1))
    .flatMap((cut) => commandBehind(asked, cut));
}

const carried =
  (way: Way) =>
  ({ event }: { event: { sent: { node: NodeId }; to: NodeId } }): boolean =>
    event.sent.node === way.from && event.to === way.to;

/** Null stands for any kind. A message that is no longer on record may have been of any kind. */
function isOfKind(asked: Asked, held: RecordOf<'network/held'>, kind: string | null): boolean {
  const sent = withId(asked, 'network/sent', held, held.event.sent);
  return kind === null || sent === null || kindOf(sent.event.message) === kind;
}

/** Single messages that a person dropped, held or delayed. */
function meddling(asked: Asked, way: Way, span: Span): Cause[] {
  const dropped = during(asked, 'network/lost', span, carried(way))
    .filter(({ event }) => event.reason === 'dropped')
    .map((lost) => lastCommand(asked, lost, ({ type }) => type.startsWith('drop')));
  const held = during(asked, 'network/held', span, carried(way)).map(
    (record) =>
      withId(asked, 'command/given', record, record.cause) ??
      lastCommand(
        asked,
        record,
        (command) =>
          command.type === 'hold-kind' &&
          isOfKind(asked, record, command.kind) &&
          (command.from ?? way.from) === way.from &&
          (command.to ?? way.to) === way.to,
      ),
  );
  const delayed = during(asked, 'network/rescheduled', span, carried(way))
    .map((record) => withId(asked, 'command/given', record, record.cause))
    .filter((given) => given?.event.command.type === 'delay');
  return [...new Set([...dropped, ...held, ...delayed])].flatMap(commandCause);
}

function losses(asked: Asked, way: Way, span: Span): Cause[] {
  const lost = during(asked, 'network/lost', span, carried(way)).filter(
    ({ event }) => event.reason === 'chance',
  );
  const [first] = lost;
  if (first === undefined) return [];
  const sentence = t(
    'By chance, the link from {from} to {to} lost {count, plural, one {# message} other {# messages}}.',
    { from: nodeName(way.from), to: nodeName(way.to), count: lost.length },
  );
  const set = settingOf(asked, way, first.at, 'lossPerMillion');
  return [
    cause(['messages-lost', lost.length], first, sentence, () =>
      set === null ? [] : commandBehind(asked, set),
    ),
  ];
}

/** The command that makes a link lose messages now, even if it has lost none at this instant. */
export function lossiness(asked: Asked, way: Way): Cause[] {
  const set = settingOf(asked, way, asked.world.at, 'lossPerMillion');
  return set === null || set.event.lossPerMillion === 0 ? [] : commandBehind(asked, set);
}

/** A link counts as slow from this multiple of the cluster's latency on. */
const SLOW = 2;

function slowness(asked: Asked, way: Way, span: Span): Cause[] {
  const usual = microsOf(asked.world.settings['network.latency']);
  const moments = [
    span.from,
    ...during(asked, 'network/link-set', span, isOn(way)).map(({ at }) => at),
  ];
  const sets = new Set(moments.map((at) => settingOf(asked, way, at, 'latency')));
  return [...sets].flatMap((set) =>
    set !== null && set.event.latency >= SLOW * usual && matters(set.event.latency, span)
      ? commandBehind(asked, set)
      : [],
  );
}

/** The change that gave a link the value that it had at that time. Every change repeats the values that it leaves alone. */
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
  span: Span,
  kinds: readonly DiskFault['type'][],
): Cause[] {
  const isOurs = ({ event }: RecordOf<'disk/fault-set'>): boolean => event.node === node;
  return [
    last(asked, 'disk/fault-set', span.from, isOurs),
    ...during(asked, 'disk/fault-set', span, isOurs),
  ].flatMap((set) =>
    set !== null &&
    kinds.includes(set.event.fault.type) &&
    (set.event.fault.type !== 'slow' || matters(set.event.fault.by, span))
      ? commandBehind(asked, set)
      : [],
  );
}

/** A change to a node's clock during this time, or a drift that lasts into it. */
export function clockTroubles(asked: Asked, node: NodeId, span: Span): Cause[] {
  const set = last(asked, 'node/clock-set', span.to, ({ event }) => event.node === node);
  return set !== null && (set.at >= span.from || set.event.ppm !== 0)
    ? commandBehind(asked, set)
    : [];
}
