// An election in one Region, for people who see a cluster for the first time: what goes on, and why.

import type { Micros, RegionId } from '../../tikv/ids.ts';
import {
  canDecide,
  candidatesOf,
  leaderlessSince,
  leaderOf,
  termSpans,
} from '../facts/questions.ts';
import { counted, duration, nodeName } from '../state/format.ts';
import type { Campaign } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { NOTICED, unsettled } from './moment.ts';
import { neededWords } from './quorum-words.ts';

/** For a Region that has a majority but no working leader. */
export function electionWords(world: World, region: RegionId, at: Micros): string {
  const [candidate] = candidatesOf(world, region).filter(
    ({ store }) => world.nodes[store]?.status === 'up',
  );
  if (candidate?.campaign) return campaignWords(nodeName(candidate.store), candidate.campaign);
  const timer = 'The first store whose election timer runs out will ask for votes.';
  const leader = leaderOf(world, region);
  if (leader !== null)
    return `${nodeName(leader.store)} still thinks it is the leader, but without a majority it can commit nothing. ${timer}`;
  const since = leaderlessSince(world, region) ?? 0;
  return since === 0 || at - since < NOTICED
    ? timer
    : `There has been no leader for ${duration(at - since)}. ${timer}`;
}

function campaignWords(name: string, { kind, term, majorities }: Campaign): string {
  return kind === 'pre-vote'
    ? `${name} asks the others whether it could win an election. This pre-vote changes no term, so it cannot disturb a working leader.`
    : `${name} asks for votes in term ${term}. It needs ${neededWords(majorities, 'votes', counted)}. Each store votes once per term, so only one candidate can win.`;
}

/** An entry that a majority has on disk, and that is not committed because its leader failed. */
export function unsettledWords(world: World, region: RegionId): string | null {
  const open = unsettled(world, region);
  if (
    open === null ||
    !canDecide(world, region, (store) => open.disks.some((each) => each.store === store))
  )
    return null;
  const leader = leaderOf(world, region);
  if (leader !== null) return null;
  const dead = termSpans(world, region).findLast((span) => span.leader !== null);
  const by = dead?.leader ?? null;
  const why = by === null ? '' : `: ${nodeName(by)} stopped leading before it could commit it`;
  return `Entry ${open.index} is on ${counted(open.disks.length)} disks, but not committed${why}.`;
}
