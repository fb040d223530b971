// Explains why a member leads PD, why it stepped down, and why PD had no leader.

import { t } from '../../../../language/translate.ts';
import { PD_NODE, type NodeId } from '../../../../tikv/ids.ts';
import { leaseOf } from '../../../../tikv/pd/member.ts';
import { isPdGroup, pdMembers } from '../../../topics/cluster/pd-group.ts';
import { duration, nameIn } from '../../../state/format.ts';
import { stepDownReason } from '../../../topics/pd/pd-group-words.ts';
import { cause, effectCause, type Cause } from '../answer/cause.ts';
import {
  commandBehind,
  diskFaults,
  outages,
  whySilent,
  SLOW_DISK,
  stopsOf,
  whyStopped,
} from './obstacles.ts';
import {
  during,
  having,
  instantAt,
  present,
  last,
  withId,
  type Query,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { ruleStatus } from '../../../topics/rules/decisions.ts';

type Elected = RecordOf<'pd/became-leader'>;

/** Takes one list of faults per member, and returns them all if the healthy members are not a majority. */
function withoutMajority(query: Query, faults: readonly (readonly Cause[])[]): Cause[] {
  const members = pdMembers(query.world).length;
  const healthy = members - faults.filter((causes) => causes.length > 0).length;
  return 2 * healthy > members ? [] : faults.flat();
}

export function pdStepDown(query: Query, record: RecordOf<'pd/stepped-down'>): Cause {
  const { node } = record.id;
  const { why } = record.event;
  const sentence = t('{member} stopped leading PD, because {reason}.', {
    member: nameIn(query.world, node),
    reason: stepDownReason(why),
  });
  const steppedDown = cause('stepped-down', record, sentence, () => {
    if (why === 'resigned') return commandBehind(query, record);
    const { at } = record;
    if (why === 'slow-disk') return diskFaults(query, node, instantAt(at), SLOW_DISK);
    // Search far enough back to find the fault. A lease expires after a full lease period without a majority, and
    // another member campaigns after up to two election timeouts of silence.
    const lease = leaseOf(query.world.settings);
    const span = { from: at - (why === 'lease-expired' ? lease : 2 * lease), to: at };
    const downtime = outages(query, node, span);
    if (downtime.length > 0) return downtime;
    const faults = (other: NodeId): Cause[] => [
      ...whySilent(query, node, other, span),
      ...diskFaults(query, other, span, SLOW_DISK),
    ];
    const others = pdMembers(query.world).filter((other) => other !== node);
    const lost = withoutMajority(query, others.map(faults));
    const rival = why === 'lost-raft' ? withId(query, 'network/sent', record, record.cause) : null;
    return lost.length > 0 || rival === null ? lost : faults(rival.event.from);
  });
  const decision = why === 'lease-expired' ? ruleStatus(query, 'pd/leader-lease', record) : null;
  return { ...steppedDown, decision };
}

/** Explains how the leadership that began with `elected` ended. A pause that was over before the span is ignored. */
function endOf(query: Query, elected: Elected, { from, to }: Interval): Cause[] {
  const { node } = elected.id;
  const span = { from: elected.at, to };
  const [stopped] = during(query, 'pd/stepped-down', span, having({}, node));
  const death = stopsOf(query, node, span).find(({ event }) => event.type !== 'node/paused');
  if (stopped !== undefined && stopped.n < (death?.n ?? Infinity))
    return [pdStepDown(query, stopped)];
  return death
    ? whyStopped(query, death, node)
    : outages(query, node, { from: Math.min(from, to), to });
}

export function pdElection(query: Query, record: Elected): Cause {
  const { node } = record.id;
  const member = nameIn(query.world, node);
  const before = last(query, 'pd/became-leader', record);
  if (before === null) {
    const first = t('By chance, {member} became PD’s first leader.', { member });
    return cause('pd-chance', record, first);
  }
  const span = { from: before.at, to: record.at };
  const awaited = during(query, 'pd/lease-awaited', span, having({}, node));
  const waits = awaited.slice(-1).map((wait) => {
    const sentence = t(
      '{member} had to wait after its election, because the lease of {holder} could still be valid. It took over {time} later.',
      {
        member,
        time: duration(record.at - wait.at),
        holder: nameIn(query.world, wait.event.holder),
      },
    );
    return {
      ...cause('fact', wait, sentence),
      decision: ruleStatus(query, 'pd/wait-out-lease', wait),
    };
  });
  const { term } = record.event;
  const effect = t('{member} became PD’s leader in term {term}', { member, term });
  const because = (): Cause[] => [...endOf(query, before, instantAt(record.at)), ...waits];
  return effectCause('elected', record, effect, because);
}

/** Explains why the current leader of the PD group was elected, or why the group has no leader. */
export function pdLeadership(query: Query): Cause[] {
  const elected = last(query, 'pd/became-leader', query.world.at);
  const isLeaderless = query.world.pd.group.leader === null || elected === null;
  return isLeaderless ? pdOutages(query, present(query)) : [pdElection(query, elected)];
}

/** Explains any PD outage during `span`, such as the loss of its leader or of a majority of its members. */
export function pdOutages(query: Query, span: Interval): Cause[] {
  if (!isPdGroup(query.world)) return outages(query, PD_NODE, span);
  const down = pdMembers(query.world).map((member) => outages(query, member, span));
  const first = last(query, 'pd/became-leader', span.from);
  const terms = [...(first ? [first] : []), ...during(query, 'pd/became-leader', span)];
  const ends = terms.flatMap((elected, i) =>
    endOf(query, elected, { ...span, to: terms[i + 1]?.at ?? span.to }),
  );
  return [...ends, ...withoutMajority(query, down)];
}
