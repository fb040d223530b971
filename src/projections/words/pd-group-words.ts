// What a PD of several members is doing, in sentences.

import type { NodeId } from '../../tikv/ids.ts';
import type { StepDownReason } from '../../tikv/pd/event.ts';
import { isPdGroup, memberRole, pdLeader, pdMembers } from '../facts/pd-group.ts';
import { canTalk } from '../facts/reach.ts';
import { nameIn } from '../state/format.ts';
import type { StableWorld } from '../state/world.ts';

export const NO_PD_LEADER = 'PD has no leader. No timestamps or new orders.';

/** After `because`. */
export const STEP_DOWN_WORDS: Readonly<Record<StepDownReason, string>> = {
  'lease-expired': 'no majority renewed its lease in time',
  'lost-raft': 'it is no longer the group’s Raft leader',
  resigned: 'you asked it to',
  'slow-disk': 'its disk is too slow',
  'key-deleted': 'its leader key was deleted',
};

/** Whether some running member can talk to a majority. */
export function canElect(world: StableWorld): boolean {
  const members = pdMembers(world);
  const running = members.filter((member) => world.nodes[member]?.status === 'up');
  const around = (member: NodeId) => running.filter((other) => canTalk(world, member, other));
  return running.some((member) => around(member).length * 2 > members.length);
}

/** What a group without a leader is waiting for. */
export function vacancyWords(world: StableWorld): string {
  const { heir, last } = world.pd.group;
  const members = pdMembers(world).length;
  if (!canElect(world))
    return `It needs ${(members + 1) / 2} of its ${members} members, running and connected, to elect one.`;
  if (heir === null || world.nodes[heir]?.status !== 'up') return 'Its members are electing one.';
  const old = last === null || last === heir ? 'the old leader' : nameIn(world, last);
  return `${nameIn(world, heir)} won the election, and waits until the lease of ${old} has surely ended.`;
}

/** Why PD does not serve, after `PD` or `it`. */
export const pdOutWords = (world: StableWorld): string =>
  isPdGroup(world) ? 'has no leader' : 'is not running';

export const needsPdWords = (world: StableWorld): string =>
  `This needs PD, which ${pdOutWords(world)}.`;

/** A member's state in a word or two: `leader`, `down`. */
export function memberWords(world: StableWorld, member: NodeId): string {
  const status = world.nodes[member]?.status ?? 'down';
  return status === 'up' ? memberRole(world, member) : status;
}

/** What the group can survive, or what it waits for. */
export function groupWords(world: StableWorld): readonly [what: string, then: string] {
  const leader = pdLeader(world);
  if (leader === null) return [NO_PD_LEADER, vacancyWords(world)];
  const name = nameIn(world, leader);
  const members = pdMembers(world);
  const working = members.filter(
    (member) => world.nodes[member]?.status === 'up' && canTalk(world, leader, member),
  ).length;
  const then =
    working * 2 < members.length
      ? 'It cannot reach a majority, so its lease is running out.'
      : (working - 1) * 2 > members.length
        ? `If ${name} fails, the others elect a new leader.`
        : 'If one more member fails, PD stops.';
  return [`${name} leads PD.`, then];
}

const ROLE_WORDS: Readonly<Record<string, string>> = {
  leader: 'holds the leader’s key, so it alone answers stores and clients',
  follower: 'is a follower: it stores what the leader writes, and sends callers to the leader',
  candidate: 'has not heard from a leader, and is asking the other members for their votes',
  elected: 'leads the members’ Raft group, but does not serve as PD’s leader',
};

/** What a member does, as a sentence. */
export function memberSentence(world: StableWorld, member: NodeId): string {
  const state = memberWords(world, member);
  return `${nameIn(world, member)} ${ROLE_WORDS[state] ?? `is ${state}`}.`;
}
