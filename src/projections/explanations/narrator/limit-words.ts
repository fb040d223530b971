// Produces the narrator's headline and explanation for each kind of traffic bottleneck.

import { paragraph, t } from '../../../language/translate.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Bottleneck, RateLimit, LoadVerdict } from '../../state/bottleneck.ts';
import { counted, nodeName, nodeNames } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { balances, evictorOf } from '../../topics/traffic/balancing.ts';
import { stalledRegions } from '../../topics/traffic/outage.ts';
import { breakdownOf, breakdownSentence } from '../../topics/traffic/wait-breakdown.ts';
import { slowedWords } from './slow-part-words.ts';
import type { Wording } from './narration.ts';

export function requestKindOf(load: Load): 'write' | 'read' | 'request' {
  const { reads } = trafficOptions(load);
  if (reads === 0) return 'write';
  return reads === 100 ? 'read' : 'request';
}

/** Rounds a high rate to a multiple of five, so that measurement noise does not look like a change in capacity. */
export const roundRate = (rate: number): number =>
  rate < 40 ? Math.round(rate) : 5 * Math.round(rate / 5);

/** The text for a bottleneck. `then` ends with the throughput, and `aside` says what would or would not help. */
export type LimitWords = Wording & { readonly aside?: string | null };

const withThroughput = (
  { done, wanted }: Bottleneck,
  what: string,
  reason: string | null,
  aside: string | null = null,
): LimitWords => ({
  what,
  then: paragraph([
    reason,
    t('The cluster manages {done} of {wanted} a second.', {
      done: Math.round(done),
      wanted: Math.round(wanted),
    }),
  ]),
  aside,
});

/** Describes the traffic bottleneck. Returns null if there is none, or if it is not known yet. */
export function limitWords(world: World, verdict: LoadVerdict, load: Load): LimitWords | null {
  const { held: bottleneck } = verdict;
  const { limit, stores } = bottleneck;
  const kind = world.traffic.demand.rate === load.rate ? requestKindOf(load) : 'request';
  const store = 'store' in limit ? nodeName(limit.store) : '';
  switch (limit.type) {
    case 'stopped':
    case 'measuring':
    case 'keeps-up':
      return null;
    case 'outage':
      return outageWords(world, limit);
    case 'moving':
      return {
        what: t('PD is moving the work around.'),
        then: t(
          'It moves a few leaders and replicas at a time, with pauses in between. It is too early to say how much that helps.',
        ),
      };
    case 'one-leader':
    case 'hot-region':
    case 'leader-writes':
    case 'last-region':
    case 'one-key':
      return leaderWords(world, verdict, limit, kind);
    case 'latch':
      return withThroughput(
        bottleneck,
        t('A key cannot be split.'),
        t(
          'Writes to one key take turns at {store}. Each holds the key’s latch, a short-lived lock, until Raft has committed it.',
          { store },
        ),
      );
    case 'replicas-full':
      return withThroughput(
        bottleneck,
        t('Followers have their limit too.'),
        t('The reads go to one Region, and only its replicas can answer them.'),
      );
    case 'copying':
      if (isWasting(bottleneck))
        return withThroughput(bottleneck, t('Every store copies every write.'), null);
      return {
        what: t('Every store copies every write.'),
        then: t(
          'The leaders share the requests, but each store must still copy the others’ writes. So {number} stores manage about {done} a second, not {number} times {alone}.',
          {
            number: counted(stores.length),
            done: roundRate(bottleneck.done),
            alone: Math.round(1000 / world.settings['cpu.request-time']),
          },
        ),
      };
    case 'all-full':
      return withThroughput(bottleneck, t('Every store is busy.'), allFullReason(world, kind));
    case 'uneven': {
      const { what, then } = unevenWords(limit);
      return withThroughput(bottleneck, what, then, balanceSentence(world, limit));
    }
    case 'short-queue':
      return withThroughput(
        bottleneck,
        t('{store}’s queue is too short.', { store }),
        t(
          'Its processor is not full, but a full queue answers ServerIsBusy, and clients then wait long before they try again.',
        ),
      );
    case 'slowed': {
      const { what, then } = slowedWords(world, limit);
      return withThroughput(bottleneck, what, then);
    }
    case 'round-trips':
      return withThroughput(
        bottleneck,
        t('Round trips are the limit.'),
        t(
          'Nothing is broken, but messages and disks take time, and clients keep only so many requests under way.',
        ),
      );
    case 'unexplained': {
      const parts = breakdownOf(bottleneck.waits).slice(0, 3);
      return withThroughput(
        bottleneck,
        t('The cluster falls behind.'),
        null,
        parts.length > 0 ? breakdownSentence(parts) : null,
      );
    }
  }
}

function allFullReason(world: World, kind: ReturnType<typeof requestKindOf>): string | null {
  if (kind === 'read') return t('A read is not copied, so each store adds its full speed.');
  if ((world.pd.maxReplicas ?? 1) <= 1) return null;
  return t(
    'The leaders share the writes, but followers must still copy each one. So a store adds only part of its speed.',
  );
}

/** Checks whether a store spends much of its time serving requests that have already timed out at the client. */
const isWasting = ({ done, timedOut }: Bottleneck): boolean => timedOut > done / 10 || done < 0.5;

/** Describes a bottleneck in which one Region saturates its leader's processor. */
function leaderWords(
  world: World,
  { held: bottleneck, before }: LoadVerdict,
  limit: RateLimit & { store: NodeId; region: RegionId },
  kind: ReturnType<typeof requestKindOf>,
): LimitWords {
  const { idle } = bottleneck;
  const store = nodeName(limit.store);
  const done = roundRate(bottleneck.done);
  if (isWasting(bottleneck))
    return withThroughput(
      bottleneck,
      t('{store} answers too late.', { store }),
      t('Its processor cannot keep up, so requests wait too long in its queue.'),
    );
  switch (limit.type) {
    case 'one-leader':
      return {
        what:
          before?.limit.type === 'one-leader' &&
          world.deeds.list.at(-1)?.command.type === 'join' &&
          idle.length > 0
            ? t('More stores did not help.')
            : t('One leader cannot keep up.'),
        then: t(
          'Every {kind, select, write {write} read {read} other {request}} goes through {store}, which manages about {done} a second.',
          { kind, store, done },
        ),
        aside: moreStoresSentence(bottleneck),
      };
    case 'hot-region':
      return withThroughput(
        bottleneck,
        t('One Region fills a whole store.'),
        t('Requests for Region {region} wait at its leader, {store}.', {
          region: limit.region,
          store,
        }),
        t('Moving that Region would only move the queue.'),
      );
    case 'leader-writes':
      return withThroughput(
        bottleneck,
        t('The leader is still full.'),
        t(
          'The followers share the reads and have time to spare. But only the leader, {store}, takes writes, and it gets its share of the reads too.',
          { store },
        ),
      );
    case 'last-region':
      return {
        what:
          kind === 'read'
            ? t('The newest keys are all in one Region.')
            : t('Every new key lands in the last Region.'),
        then: t(
          'Keys are kept in order, so growing keys, such as timestamps, all go to the end. One leader gets them all and manages about {done} a second, however many stores there are.',
          { done },
        ),
      };
    default:
      return {
        what: t('A key cannot be split.'),
        then: t('It is in one Region, whose leader, {store}, manages about {done} a second.', {
          store,
          done,
        }),
        aside: t('More Regions or stores would not help.'),
      };
  }
}

const moreStoresSentence = ({ idle }: Bottleneck): string =>
  idle.length > 0
    ? t(
        'The keys are in one Region, which has only one leader. So {stores} {count, plural, one {has} other {have}} nothing to do.',
        { stores: nodeNames(idle), count: idle.length },
      )
    : t(
        'More stores would not help: the keys form one range, called a Region, and a Region has only one leader.',
      );

function outageWords(world: World, limit: RateLimit & { type: 'outage' }): Wording | null {
  if (limit.silent.length > 0)
    return {
      what: t('Requests still go to {stores}.', { stores: nodeNames(limit.silent) }),
      then: t(
        'A client can’t tell a silent store from a slow one, so it waits until each request times out.',
      ),
    };
  // Check again that a Region is stalled, because the diagnosis can be a second old and an election may have finished.
  if (stalledRegions(world).length === 0) return null;
  return {
    what: t('Requests can’t reach a working leader.'),
    then: t('A Region’s requests wait until its leader can answer them.'),
  };
}

function unevenWords({ most, least }: RateLimit & { type: 'uneven' }): Wording {
  const store = nodeName(most.store);
  const other = nodeName(least.store);
  const what = t('{store} has more than its share.', { store });
  if (most.holds > least.holds + 1 || (most.holds > least.holds && most.leads <= least.leads))
    return {
      what,
      then: t(
        'It has {most, plural, one {# busy Region} other {# busy Regions}}, and {other} has {least, plural, =0 {none} other {#}}.',
        { other, most: most.holds, least: least.holds },
      ),
    };
  return most.leads > least.leads
    ? {
        what: t('The leaders are unevenly spread.'),
        then: t(
          '{store} leads {most, plural, one {# busy Region} other {# busy Regions}} and is at its limit, while {other} leads {least, plural, =0 {none} other {#}}.',
          { store, other, most: most.leads, least: least.leads },
        ),
      }
    : { what, then: t('It is at its limit, while {other} has time to spare.', { other }) };
}

/** Explains what, if anything, keeps PD from balancing the stores. */
function balanceSentence(world: World, { least }: RateLimit & { type: 'uneven' }): string | null {
  const scheduler = evictorOf(world, least.store);
  if (scheduler !== null)
    return t('PD’s {scheduler} keeps leaders away from {store}.', {
      scheduler,
      store: nodeName(least.store),
    });
  return balances(world, 'leader') ? null : t('PD’s balancing of leaders is off.');
}
