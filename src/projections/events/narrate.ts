// "Now": what happened and what follows from it, for people who see a cluster for the first time. The second sentence
// gives a reason.

import { must } from '../../base/assert.ts';
import { storeNode, type Micros, type NodeId, type PeerId, type RegionId } from '../../tikv/ids.ts';
import type { Command } from '../../sim/command.ts';
import type { Replica } from '../state/raft.ts';
import {
  candidatesOf,
  hasManyRegions,
  isAlive,
  leaderlessSince,
  leaderOf,
  openOperations,
  canDecide,
  membersIn,
  votingReplicas,
  replicasOf,
  termSpans,
} from '../facts/questions.ts';
import type { Operation } from '../state/clients.ts';
import { majoritiesOf, type Majority } from '../state/membership.ts';
import { reaches } from '../facts/region-map.ts';
import type { World } from '../state/world.ts';
import { callErrorWords, endedWords } from '../words/outcome-words.ts';
import { commandWords } from '../commands/all.ts';
import { requestWords } from '../words/request-words.ts';
import { capital, counted, duration, longName, nodeName } from '../state/format.ts';
import { wordsOf } from '../words/line.ts';
import { NOTICED, unsettled } from '../words/moment.ts';
import { neededCount, neededWords } from '../words/quorum-words.ts';

export interface Narration {
  /** The newest thing that matters. */
  readonly what: string;
  /** What the cluster does now, and why; null where there is nothing to say. */
  readonly then: string | null;
  /** Something that is easily misunderstood at this moment. */
  readonly aside: string | null;
}

export function narrate(world: World, region: RegionId, at: Micros): Narration {
  if (replicasOf(world, region).length === 0)
    return {
      what: 'The cluster is starting.',
      then: 'Each store reads its disk and registers with PD.',
      aside: null,
    };
  return {
    what: newest(world, region),
    then: follows(world, region, at),
    aside: aside(world, region),
  };
}

/** The newest of: a fault, a leader's election, an answer at a client. */
function newest(world: World, region: RegionId): string {
  const fault = world.timeline.faults.at(-1);
  const elected = termSpans(world, region).findLast((span) => span.leaderFrom !== null);
  const answered = lastAnswered(world);
  const electedAt = elected?.leaderFrom ?? -1;
  const answeredAt = answered?.endedAt ?? -1;
  const faultAt = fault?.at ?? -1;
  const leaderless = leaderOf(world, region) === null;
  const asked = openOperations(world).findLast((operation) =>
    isNews(operation, faultAt, electedAt),
  );
  if (asked !== undefined && asked.startedAt >= answeredAt)
    return `${longName(asked.client)} asked to ${requestWords(asked.request)}. It is waiting for the answer.`;
  if (fault !== undefined && faultAt >= electedAt && (leaderless || faultAt >= answeredAt))
    return faultWords(world, region, fault.command, fault.at);
  if (answered !== null && answeredAt >= electedAt) return operationWords(answered);
  if (elected !== undefined && elected.leader !== null)
    return `${longName(elected.leader)} was elected leader${ofRegion(world, region)} in term ${elected.term}.`;
  return 'No leader has been elected yet.';
}

/** Asked after whatever else happened. */
const isNews = ({ startedAt }: Operation, faultAt: Micros, electedAt: Micros): boolean =>
  startedAt >= faultAt && startedAt >= electedAt;

function lastAnswered(world: World): Operation | null {
  let last: Operation | null = null;
  for (const client of Object.values(world.clients)) {
    const ended = client.ended.at(-1);
    if (ended !== undefined && (ended.endedAt ?? 0) > (last?.endedAt ?? -1)) last = ended;
  }
  return last;
}

function operationWords(operation: Operation): string {
  const { client, outcome } = operation;
  const who = longName(client);
  return outcome === null
    ? `${who} lost its power while it was waiting for an answer.`
    : `${endedWords(who, { ...operation, outcome })}.`;
}

/** ` of Region 5`, where there are several. */
const ofRegion = (world: World, region: RegionId): string =>
  hasManyRegions(world) ? ` of Region ${region}` : '';

function faultWords(world: World, region: RegionId, command: Command, at: Micros): string {
  switch (command.type) {
    case 'kill':
    case 'pause':
    case 'destroy': {
      const verb = { kill: 'killed', pause: 'paused', destroy: 'destroyed' }[command.type];
      return `You ${verb} ${longName(command.node)}${ledAt(world, region, command.node, at)}.`;
    }
    case 'restart':
      return `You restarted ${longName(command.node)}. It knows only what is on its disk.`;
    case 'join':
      return `${longName(command.node)} joined with an empty disk.`;
    default: {
      const { refused } = world.pd;
      if (command.type === 'pd' && refused?.at === at) return `PD refused. ${refused.reason}`;
      const line = commandWords(command).line(command, world);
      return `${wordsOf(must(line, 'a line of every command on the timeline').pieces)}.`;
    }
  }
}

/** ` while it was the leader`: where a leadership of the node ended with this fault, or goes on through it. */
function ledAt(world: World, region: RegionId, node: NodeId, at: Micros): string {
  const led = termSpans(world, region).some(
    (span) =>
      span.leader === node &&
      span.leaderFrom !== null &&
      span.leaderFrom <= at &&
      (span.leaderTo === null || span.leaderTo >= at),
  );
  if (!led) return '';
  return ` while it was the leader${ofRegion(world, region)}`;
}

/** What the cluster does now. */
function follows(world: World, region: RegionId, at: Micros): string | null {
  const candidate = candidatesOf(world, region)[0];
  const leader = leaderOf(world, region);
  if (candidate !== undefined && (leader === null || (candidate.campaign?.term ?? 0) > leader.term))
    return campaignWords(candidate);
  if (leader === null) return leaderlessWords(world, region, at);
  const alone = cutOffWords(world, leader);
  if (alone !== null) return alone;
  const open = openOperations(world).find((operation) => operation.waiting !== null);
  if (open?.waiting)
    return `${longName(open.client)} will try again soon, because ${callErrorWords(open.waiting.error)}.`;
  const last = leader.log.lastIndex;
  if (last > leader.commit && replicasOf(world, region).length > 1)
    return `${longName(leader.store)} has sent entry ${last} to the others. ${disksWords(leader)}`;
  const leads = `${longName(leader.store)} is the leader${ofRegion(world, region)}.`;
  return replicasOf(world, region).length === 1
    ? `${leads} It has no followers, so an entry is committed as soon as it is on its disk.`
    : `${leads} Its heartbeats keep the others from starting an election.`;
}

/** A leader that has lost its majority does not know it yet; null where it reaches one. */
function cutOffWords(world: World, leader: Replica): string | null {
  const majorities = majoritiesOf(leader.members);
  const peers = world.regions[leader.region]?.region.peers ?? [];
  const isReached = (voter: PeerId) => {
    if (voter === leader.peer) return true;
    const storeId = peers.find(({ id }) => id === voter)?.storeId;
    return storeId !== undefined && reaches(world, leader.store, storeNode(storeId));
  };
  const reached = (voters: readonly PeerId[]) => voters.filter(isReached).length;
  const short = majorities.find(({ voters, needed }) => reached(voters) < needed);
  if (short === undefined) return null;
  const me = longName(leader.store);
  const count = reached(short.voters);
  const who =
    count === 1
      ? 'no other store'
      : `only ${counted(count)} of ${counted(short.voters.length)} stores, itself included`;
  return `${me} still thinks it is the leader, but it reaches ${who}. Without a majority it can commit nothing, and it steps down after an election timeout.`;
}

/** Why an entry does not need every disk. */
function disksWords({ members }: Replica): string {
  const needed = capital(neededCount(majoritiesOf(members), counted));
  return `${needed} disks are enough, because any later majority includes one of them.`;
}

/** Why a candidate does not need every vote. */
const votesWords = (majorities: readonly Majority[]): string =>
  `It needs ${neededWords(majorities, 'votes', counted)}. Each store votes once per term, so only one candidate can win.`;

function campaignWords(candidate: Replica): string | null {
  const { campaign } = candidate;
  if (campaign === null) return null;
  const me = longName(candidate.store);
  const waited = candidate.heardAt === null ? 0 : campaign.startedAt - candidate.heardAt;
  const why = waited > 0 ? `${me} has heard no leader for ${duration(waited)}, so it` : me;
  return campaign.kind === 'pre-vote'
    ? `${why} asks the others whether it could win an election. This pre-vote changes no term, so it cannot disturb a working leader.`
    : `${why} asks for votes in term ${campaign.term}. ${votesWords(campaign.majorities)}`;
}

function leaderlessWords(world: World, region: RegionId, at: Micros): string {
  const replicas = votingReplicas(world, region);
  const up = replicas.filter((replica) => isAlive(world, replica.store));
  const alive = up.length;
  if (!canDecide(world, region, (store) => isAlive(world, store)))
    return `${capital(alive === 0 ? 'none' : counted(alive))} of ${counted(replicas.length)} stores ${alive === 1 ? 'is' : 'are'} up. A leader needs the votes of ${neededCount(majoritiesOf(membersIn(world, region)), counted)}.`;
  const since = leaderlessSince(world, region) ?? at;
  const time =
    at - since < NOTICED ? 'is no leader' : `has been no leader for ${duration(at - since)}`;
  return `There ${time}. The first store whose election timer runs out will ask for votes.`;
}

/** An entry that a majority has on disk, and that is not committed because its leader failed. */
function aside(world: World, region: RegionId): string | null {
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
  const why = by === null ? '' : `: ${nodeName(by)} failed before it could commit it`;
  return `Entry ${open.index} is on ${counted(open.disks.length)} disks, but not committed${why}.`;
}
