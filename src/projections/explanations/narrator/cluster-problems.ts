// Finds what is wrong with the cluster, regardless of what the user did. The narrator's headline reports the worst
// problems.

import { assertNever } from '../../../base/assert.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { PD_NODE, storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { isPdGroup, pdLeader } from '../../topics/cluster/pd-group.ts';
import { isAlive, isPaused } from '../../topics/cluster/selectors.ts';
import { mapRegions } from '../../topics/cluster/region-map.ts';
import type { BrokenInvariant } from '../events/activity-words.ts';
import { canElect, leaderlessWords } from '../../topics/pd/pd-group-words.ts';
import { violationHeading } from '../../topics/rules/violation-words.ts';
import { capital, counted, shortClock } from '../../state/format.ts';
import { hasLostEntries } from '../../state/recovery.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld, World } from '../../state/world.ts';
import { shortfallsOf, type Availability } from '../../topics/status/availability.ts';
import {
  forcedSentence,
  missingVoters,
  missingVoterSentence,
  missingVoterWords,
} from '../../topics/status/outage-words.ts';
import {
  lastLeadership,
  regionStatus,
  type StatusOfKind,
} from '../../topics/status/region-status.ts';
import { asSentence } from '../../topics/wording/line.ts';
import { narrating, type Claim, type Narration } from './narration.ts';
import { versionsNow } from '../../topics/transactions/key-lookup.ts';

interface RegionProblems {
  /** The Regions that have no majority. */
  readonly stopped: Availability[];
  /** The Regions whose leader was forced by an unsafe recovery. */
  readonly forced: RegionId[];
  /** The Regions that have no leader, or whose leader is paused or cut off. */
  readonly vacant: {
    readonly id: RegionId;
    readonly status: StatusOfKind<'electing' | 'leaderless' | 'impaired'>;
  }[];
}

export const problemsOf = untilChange((world): RegionProblems => {
  const problems: RegionProblems = { stopped: [], forced: [], vacant: [] };
  for (const { id } of mapRegions(world)) {
    const status = regionStatus(world, id);
    switch (status.kind) {
      case 'no-majority':
        problems.stopped.push(status.availability);
        break;
      case 'forced':
        problems.forced.push(id);
        break;
      case 'electing':
      case 'leaderless':
        if (!isJustSplitOff(world, id)) problems.vacant.push({ id, status });
        break;
      case 'impaired':
        // Only a paused or cut-off leader counts. One with a bad disk still sends heartbeats, so no election starts.
        if (status.impairment === 'paused' || status.impairment === 'cut-off')
          problems.vacant.push({ id, status });
        break;
      case 'starting':
      case 'absent':
      case 'rivals':
      case 'led':
        break;
      default:
        assertNever(status);
    }
  }
  return problems;
});

/** Checks whether a Region was just split off and has not elected its first leader yet, which is normal. */
const isJustSplitOff = (world: StableWorld, id: RegionId): boolean =>
  lastLeadership(world, id) === null && world.timeline.splits.some(({ made }) => made === id);

/** Names Regions as the subject of a sentence, such as `Region 5` or `Four Regions`. */
export const regionsName = ([region = 0, ...others]: readonly RegionId[]): string =>
  others.length === 0
    ? t('Region {region}', { region })
    : t('{number} Regions', { number: capital(counted(others.length + 1)) });

const idsOf = (regions: readonly Availability[]): RegionId[] =>
  regions.map(({ region }) => region.id);

export const isLeaderless = (world: World, region: RegionId | null): boolean =>
  problemsOf(world).vacant.some(({ id }) => id === region) ||
  idsOf(problemsOf(world).stopped).some((id) => id === region);

/** Returns the stores that are unavailable as voters for at least one Region. */
export const missingStores = untilChange((world): NodeId[] => {
  const short = shortfallsOf(world);
  return missingVoters(world, [...short.stopped, ...short.noSpare, ...short.reduced]);
});

/**
 * Whether a store's request for votes is part of its Region's election. Nobody hears a store that is out. One that was
 * removed from the Region while it was out keeps asking too, and no longer counts as missing.
 */
export const isInElection = (
  world: World,
  { store, region }: { readonly store: NodeId; readonly region: RegionId },
): boolean =>
  !missingStores(world).includes(store) &&
  world.regions[region]?.region.peers.some(({ storeId }) => storeNode(storeId) === store) === true;

/** Whether no safety rule is off, no student's rule has deviated, no disk fakes syncs, and no recovery lost data. */
export const isSound = (world: World): boolean =>
  world.broken.length === 0 &&
  !world.hasStrayed &&
  world.recovery.losses.length === 0 &&
  Object.values(world.nodes).every(({ diskFault }) => diskFault.type !== 'lying');

export const outClaims = (world: World, nodes: readonly NodeId[]): Claim[] =>
  nodes.map((node) => ({
    type: 'node',
    node,
    is: isPaused(world, node) ? 'paused' : isAlive(world, node) ? 'out' : 'down',
  }));

export const regionClaims = (
  ids: readonly RegionId[],
  is: Extract<Claim, { type: 'region' }>['is'],
): Claim[] => ids.map((region) => ({ type: 'region', region, is }));

export const narrateViolation = ({ name, at, record }: BrokenInvariant): Narration =>
  narrating('broken', 'rest', [{ type: 'violation', at, record }])(
    asSentence(violationHeading(name)),
    t('A safety check failed at {time}\u00a0s.', { time: shortClock(at) }),
  );

export function narrateStopped(world: World): Narration | null {
  const regions = problemsOf(world).stopped;
  const [first] = regions;
  if (first === undefined) return null;
  const count = regions.length;
  const missing = missingVoters(world, regions);
  const narrateAs = narrating('stopped', 'rest', [
    ...regionClaims(idsOf(regions), 'stopped'),
    ...outClaims(world, missing),
  ]);
  const areAllDown = missing.every((node) => world.nodes[node]?.status === 'down');
  if (mapRegions(world).length === 1 && areAllDown)
    return narrateAs(
      t('{down} of {voters} {count, plural, one {is} other {are}} down.', {
        down: capital(counted(missing.length)),
        voters: counted(first.voters.length),
        count: missing.length,
      }),
      t('Nothing can be read or written without a majority.'),
    );
  return narrateAs(
    t('{regions} {count, plural, one {has} other {have}} stopped.', {
      regions: regionsName(idsOf(regions)),
      count,
    }),
    t(
      '{count, plural, one {{trouble}, so the Region has no majority. No write to its keys can be committed.} other {{trouble}, so these Regions have no majority. No write to their keys can be committed.}}',
      { trouble: missingVoterWords(world, missing), count },
    ),
  );
}

export function narrateForced(world: World): Narration | null {
  const regions = problemsOf(world).forced;
  const count = regions.length;
  if (count === 0) return null;
  const narrateAs = narrating('forced', 'wait', regionClaims(regions, 'forced'));
  return narrateAs(
    t('{regions} {count, plural, one {has a forced leader} other {have forced leaders}}.', {
      regions: regionsName(regions),
      count,
    }),
    count > 1 ? t('They serve no requests until the recovery ends.') : forcedSentence(),
  );
}

/** Reports data lost in an unsafe recovery, but only until the user's next action, or the headline would never go away. */
export function narrateDataLoss(world: World): Narration | null {
  const since = world.deeds.list.at(-1)?.at ?? 0;
  if (!hasLostEntries(world.recovery) || (world.recovery.losses.at(-1)?.at ?? 0) < since)
    return null;
  return narrating('data-lost', 'rest', [{ type: 'recovered', since }])(
    t('The recovery lost data.'),
    t('Only the failed stores had it. An unsafe recovery goes on with what the survivors have.'),
  );
}

export function pdOutage(world: World): Narration | null {
  if (pdLeader(world) !== null) return null;
  const narrateAs = narrating('pd-out', isPdGroup(world) && canElect(world) ? 'wait' : 'rest', [
    { type: 'pd-out' },
  ]);
  return isPdGroup(world)
    ? narrateAs(
        t('PD has no leader.'),
        paragraph([t('It issues no timestamps or new orders.'), leaderlessWords(world)]),
      )
    : narrateAs(
        missingVoterSentence(world, [PD_NODE]),
        world.dialect.api !== 'raw' && versionsNow(world).length > 0
          ? t(
              'Clients can still read keys whose Region they know, but a write needs a timestamp from PD.',
            )
          : t(
              'Regions work without PD, but no transaction can begin, and clients can’t look up a Region.',
            ),
      );
}
