// Why a member leads PD, why it stopped, and why PD had no leader.

import { t } from '../../language/translate.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { PD_NODE, type NodeId } from '../../tikv/ids.ts';
import { leaseOf } from '../../tikv/pd/member.ts';
import { isPdGroup, pdMembers } from '../cluster/pd-group.ts';
import { duration, nameIn } from '../state/format.ts';
import { stepDownReason } from '../pd/pd-group-words.ts';
import { cause, type Cause } from './cause.ts';
import {
  commandBehind,
  diskTroubles,
  outages,
  silence,
  SLOW_DISK,
  stopsOf,
  whyStopped,
} from './obstacles.ts';
import {
  during,
  last,
  withId,
  type Asked,
  type Limit,
  type RecordOf,
  type Span,
} from '../journal/search.ts';

type Elected = RecordOf<'pd/became-leader'>;

const lastElected = (asked: Asked, limit: Limit): Elected | null =>
  last(asked, 'pd/became-leader', limit, () => true);

const othersOf = ({ world }: Asked, member: NodeId): NodeId[] =>
  pdMembers(world).filter((other) => other !== member);

/** The faults of these members, but only if the others are too few for a majority. */
function withoutMajority(asked: Asked, troubles: readonly (readonly Cause[])[]): Cause[] {
  const members = pdMembers(asked.world).length;
  const sound = members - troubles.filter((causes) => causes.length > 0).length;
  return 2 * sound > members ? [] : troubles.flat();
}

function pdStepDown(asked: Asked, record: RecordOf<'pd/stepped-down'>): Cause {
  const { node } = record.id;
  const { why } = record.event;
  const sentence = t('{member} stopped leading PD, because {reason}.', {
    member: nameIn(asked.world, node),
    reason: stepDownReason(why),
  });
  return cause('stepped-down', record, sentence, () => {
    if (why === 'resigned') return commandBehind(asked, record);
    const { at } = record;
    if (why === 'slow-disk') return diskTroubles(asked, node, { from: at, to: at }, SLOW_DISK);
    // No majority answered for a whole lease, or a member heard nothing for up to two election timeouts.
    const lease = leaseOf(asked.world.settings);
    const span = { from: at - (why === 'lease-expired' ? lease : 2 * lease), to: at };
    const own = outages(asked, node, span);
    if (own.length > 0) return own;
    const troubles = (other: NodeId): Cause[] => [
      ...silence(asked, node, other, span),
      ...diskTroubles(asked, other, span, SLOW_DISK),
    ];
    const lost = withoutMajority(asked, othersOf(asked, node).map(troubles));
    const rival = why === 'lost-raft' ? withId(asked, 'network/sent', record, record.cause) : null;
    return lost.length > 0 || rival === null ? lost : troubles(rival.event.from);
  });
}

/** How the leadership that began with this record ended. A pause that was over before this time did not end it. */
function endOf(asked: Asked, elected: Elected, { from, to }: Span): Cause[] {
  const { node } = elected.id;
  const span = { from: elected.at, to };
  const [stopped] = during(asked, 'pd/stepped-down', span, ({ id }) => id.node === node);
  const death = stopsOf(asked, node, span).find(({ event }) => event.type !== 'node/paused');
  if (stopped !== undefined && stopped.n < (death?.n ?? Infinity))
    return [pdStepDown(asked, stopped)];
  return death
    ? whyStopped(asked, death, node)
    : outages(asked, node, { from: Math.min(from, to), to });
}

function pdElection(asked: Asked, record: Elected): Cause {
  const { node } = record.id;
  const member = nameIn(asked.world, node);
  const before = lastElected(asked, record);
  if (before === null)
    return cause(
      'first-pd-election',
      record,
      t('{member} won the first election of PD’s members.', { member }),
    );
  const span = { from: before.at, to: record.at };
  const awaited = during(asked, 'pd/lease-awaited', span, ({ id }) => id.node === node).at(-1);
  return cause(
    'elected',
    record,
    t('{member} became PD’s leader in term {term}.', { member, term: record.event.term }),
    () => [
      ...endOf(asked, before, { from: record.at, to: record.at }),
      ...(awaited === undefined ? [] : [leaseWait(asked, awaited)]),
    ],
  );
}

function leaseWait(asked: Asked, record: RecordOf<'pd/lease-awaited'>): Cause {
  const member = nameIn(asked.world, record.id.node);
  const holder = nameIn(asked.world, record.event.holder);
  const before = lastElected(asked, record);
  return cause(
    'lease-wait',
    record,
    t(
      '{member} had to wait {time} after its election, because the lease of {holder} could still be valid.',
      { member, time: duration(record.event.wait), holder },
    ),
    () => (before === null ? [] : endOf(asked, before, { from: record.at, to: record.at })),
  );
}

/** Why the group has the leader that it has, or none. */
export function pdLeadership(asked: Asked): Cause[] {
  const { at, pd } = asked.world;
  const elected = lastElected(asked, at);
  const isOver = pd.group.leader === null || elected === null;
  return isOver ? pdOutages(asked, { from: at, to: at }) : [pdElection(asked, elected)];
}

/** What ended the leaderships of a group that a caller ran into during this time. */
export function pdVacancies(asked: Asked, span: Span): Cause[] {
  const first = lastElected(asked, span.from);
  const all = [
    ...(first === null ? [] : [first]),
    ...during(asked, 'pd/became-leader', span, () => true),
  ];
  return all.flatMap((elected, i) =>
    endOf(asked, elected, { ...span, to: all[i + 1]?.at ?? span.to }),
  );
}

/** Why PD did not serve at some point in this time. */
export function pdOutages(asked: Asked, span: Span): Cause[] {
  if (!isPdGroup(asked.world)) return outages(asked, PD_NODE, span);
  const down = pdMembers(asked.world).map((member) => outages(asked, member, span));
  return [...pdVacancies(asked, span), ...withoutMajority(asked, down)];
}

/** Null if the record is not about the leadership of a PD group. */
export function whyOfPdGroup(asked: Asked, record: JournalRecord): Cause[] | null {
  const { event, at } = record;
  if (event.type === 'pd/became-leader') return [pdElection(asked, { ...record, event })];
  if (event.type === 'pd/stepped-down') return [pdStepDown(asked, { ...record, event })];
  if (event.type === 'pd/lease-awaited') return [leaseWait(asked, { ...record, event })];
  const isElecting = event.type === 'pd/member-changed' || event.type === 'pd/campaign-yielded';
  return isElecting ? pdOutages(asked, { from: at, to: at }) : null;
}
