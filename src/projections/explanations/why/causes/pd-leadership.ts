// Explains why a member leads PD, why it stepped down, and why PD had no leader.

import { t } from '../../../../language/translate.ts';
import { PD_NODE, type NodeId } from '../../../../tikv/ids.ts';
import { leaseOf } from '../../../../tikv/pd/member.ts';
import { isPdGroup, pdMembers } from '../../../topics/cluster/pd-group.ts';
import { duration, nameIn } from '../../../state/format.ts';
import { stepDownReason } from '../../../topics/pd/pd-group-words.ts';
import { cause, outcome, type Cause } from '../answer/cause.ts';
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
  instantAt,
  present,
  last,
  withId,
  type Asked,
  type RecordOf,
  type Span,
} from '../../../topics/journal/search.ts';
import { ruleAlone } from '../../../topics/rules/decisions.ts';

type Elected = RecordOf<'pd/became-leader'>;

/** Takes one list of faults per member, and returns them all if the healthy members are not a majority. */
function withoutMajority(asked: Asked, troubles: readonly (readonly Cause[])[]): Cause[] {
  const members = pdMembers(asked.world).length;
  const sound = members - troubles.filter((causes) => causes.length > 0).length;
  return 2 * sound > members ? [] : troubles.flat();
}

export function pdStepDown(asked: Asked, record: RecordOf<'pd/stepped-down'>): Cause {
  const { node } = record.id;
  const { why } = record.event;
  const sentence = t('{member} stopped leading PD, because {reason}.', {
    member: nameIn(asked.world, node),
    reason: stepDownReason(why),
  });
  const steppedDown = cause('stepped-down', record, sentence, () => {
    if (why === 'resigned') return commandBehind(asked, record);
    const { at } = record;
    if (why === 'slow-disk') return diskTroubles(asked, node, instantAt(at), SLOW_DISK);
    // Look back far enough to find the fault. A lease expires if no majority answers for its whole length, and a rival
    // campaigns after hearing nothing for up to two election timeouts.
    const lease = leaseOf(asked.world.settings);
    const span = { from: at - (why === 'lease-expired' ? lease : 2 * lease), to: at };
    const own = outages(asked, node, span);
    if (own.length > 0) return own;
    const troubles = (other: NodeId): Cause[] => [
      ...silence(asked, node, other, span),
      ...diskTroubles(asked, other, span, SLOW_DISK),
    ];
    const others = pdMembers(asked.world).filter((other) => other !== node);
    const lost = withoutMajority(asked, others.map(troubles));
    const rival = why === 'lost-raft' ? withId(asked, 'network/sent', record, record.cause) : null;
    return lost.length > 0 || rival === null ? lost : troubles(rival.event.from);
  });
  const decision = why === 'lease-expired' ? ruleAlone(asked, 'pd/leader-lease', record) : null;
  return { ...steppedDown, decision };
}

/** Explains how the leadership that began with `elected` ended. A pause that was over before the span is ignored. */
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

export function pdElection(asked: Asked, record: Elected): Cause {
  const { node } = record.id;
  const member = nameIn(asked.world, node);
  const before = last(asked, 'pd/became-leader', record);
  if (before === null) {
    const first = t('By chance, {member} became PD’s first leader.', { member });
    return cause('pd-chance', record, first);
  }
  const span = { from: before.at, to: record.at };
  const awaited = during(asked, 'pd/lease-awaited', span, ({ id }) => id.node === node);
  const waits = awaited.slice(-1).map((wait) => {
    const sentence = t(
      '{member} had to wait after its election, because the lease of {holder} could still be valid. It took over {time} later.',
      {
        member,
        time: duration(record.at - wait.at),
        holder: nameIn(asked.world, wait.event.holder),
      },
    );
    return {
      ...cause('fact', wait, sentence),
      decision: ruleAlone(asked, 'pd/wait-out-lease', wait),
    };
  });
  const { term } = record.event;
  const effect = t('{member} became PD’s leader in term {term}', { member, term });
  const because = (): Cause[] => [...endOf(asked, before, instantAt(record.at)), ...waits];
  return outcome('elected', record, effect, because);
}

/** Explains why the current leader of the PD group was elected, or why the group has no leader. */
export function pdLeadership(asked: Asked): Cause[] {
  const elected = last(asked, 'pd/became-leader', asked.world.at);
  const isOver = asked.world.pd.group.leader === null || elected === null;
  return isOver ? pdOutages(asked, present(asked)) : [pdElection(asked, elected)];
}

/** Returns the causes of any PD outage during `span`, such as a lost leader or a majority of members being down. */
export function pdOutages(asked: Asked, span: Span): Cause[] {
  if (!isPdGroup(asked.world)) return outages(asked, PD_NODE, span);
  const down = pdMembers(asked.world).map((member) => outages(asked, member, span));
  const first = last(asked, 'pd/became-leader', span.from);
  const terms = [...(first ? [first] : []), ...during(asked, 'pd/became-leader', span)];
  const ends = terms.flatMap((elected, i) =>
    endOf(asked, elected, { ...span, to: terms[i + 1]?.at ?? span.to }),
  );
  return [...ends, ...withoutMajority(asked, down)];
}
