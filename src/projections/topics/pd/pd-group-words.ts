// Describes the state of a multi-member PD and of each member.

import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { StepDownReason } from '../../../tikv/pd/event.ts';
import {
  isPdGroup,
  memberRole,
  type MemberRole,
  pdLeader,
  pdMembers,
} from '../cluster/pd-group.ts';
import { canTalk } from '../cluster/reach.ts';
import type { NodeStatus } from '../../state/cluster.ts';
import { nameIn } from '../../state/format.ts';
import type { StableWorld } from '../../state/world.ts';

const STEP_DOWN_REASONS: Readonly<Record<StepDownReason, () => string>> = {
  'lease-expired': () => t('no majority renewed its lease in time'),
  'lost-raft': () => t('it is no longer the group’s Raft leader'),
  resigned: () => t('it was asked to resign'),
  'slow-disk': () => t('its disk is too slow'),
  'key-deleted': () => t('its leader key was deleted'),
};

/** Why a member stopped leading PD, as a complete clause. */
export const stepDownReason = (why: StepDownReason): string => STEP_DOWN_REASONS[why]();

/** Checks whether any running PD member can reach a majority. */
export function canElect(world: StableWorld): boolean {
  const members = pdMembers(world);
  const running = members.filter((member) => world.nodes[member]?.status === 'up');
  const reachable = (member: NodeId) => running.filter((other) => canTalk(world, member, other));
  return running.some((member) => reachable(member).length * 2 > members.length);
}

/** Describes what PD's members are waiting for while they have no leader. */
export function leaderlessWords(world: StableWorld): string {
  const { heir, last } = world.pd.group;
  const members = pdMembers(world).length;
  if (!canElect(world))
    return t('It needs {majority} of its {members} members, running and connected, to elect one.', {
      majority: (members + 1) / 2,
      members,
    });
  if (heir === null || world.nodes[heir]?.status !== 'up')
    return t('Its members are electing one.');
  const winner = nameIn(world, heir);
  return last === null || last === heir
    ? t(
        '{winner} won the election, and waits until the lease of the old leader has surely ended.',
        { winner },
      )
    : t('{winner} won the election, and waits until the lease of {oldLeader} has surely ended.', {
        winner,
        oldLeader: nameIn(world, last),
      });
}

export const needsPdWords = (world: StableWorld): string =>
  isPdGroup(world)
    ? t('This needs PD, which has no leader.')
    : t('This needs PD, which is not running.');

export const needsTimestampWords = (world: StableWorld): string =>
  isPdGroup(world)
    ? t('A write needs a timestamp from PD, which has no leader.')
    : t('A write needs a timestamp from PD, which is not running.');

type MemberState = MemberRole | Exclude<NodeStatus, 'up'>;

/** Returns a PD member's role if it is running, and otherwise its node status. */
export function memberState(world: StableWorld, member: NodeId): MemberState {
  const status = world.nodes[member]?.status ?? 'down';
  return status === 'up' ? memberRole(world, member) : status;
}

export const STATE_LABELS: Readonly<Record<MemberState, () => string>> = {
  leader: () => t('leader'),
  follower: () => t('follower'),
  candidate: () => t('candidate'),
  elected: () => t('elected'),
  paused: () => t('paused'),
  down: () => t('down'),
  destroyed: () => t('destroyed'),
};

export const memberWords = (world: StableWorld, member: NodeId): string =>
  STATE_LABELS[memberState(world, member)]();

/** Says who leads PD and whether it can survive another failure, or what PD is waiting for if it has no leader. */
export function groupWords(world: StableWorld): readonly [status: string, outlook: string] {
  const leader = pdLeader(world);
  if (leader === null)
    return [t('PD has no leader. No timestamps or new orders.'), leaderlessWords(world)];
  const name = nameIn(world, leader);
  const members = pdMembers(world);
  const working = members.filter(
    (member) => world.nodes[member]?.status === 'up' && canTalk(world, leader, member),
  ).length;
  const status = t('{leader} leads PD.', { leader: name });
  if (working * 2 < members.length)
    return [status, t('It cannot reach a majority, so its lease is running out.')];
  return (working - 1) * 2 > members.length
    ? [status, t('If {leader} fails, the others elect a new leader.', { leader: name })]
    : [status, t('If one more member fails, PD stops.')];
}

const MEMBER_SENTENCES: Readonly<Record<MemberState, (member: string) => string>> = {
  leader: (member) =>
    t('{member} holds the leader’s key, so it alone answers stores and clients.', { member }),
  follower: (member) =>
    t(
      '{member} is a follower: it stores what the leader writes, and sends callers to the leader.',
      { member },
    ),
  candidate: (member) =>
    t('{member} has not heard from a leader, and is asking the other members for their votes.', {
      member,
    }),
  elected: (member) =>
    t('{member} leads the members’ Raft group, but does not serve as PD’s leader.', { member }),
  paused: (member) => t('{member} is paused.', { member }),
  down: (member) => t('{member} is down.', { member }),
  destroyed: (member) => t('{member} is destroyed.', { member }),
};

/** Describes a member's role in a sentence. */
export const memberSentence = (world: StableWorld, member: NodeId): string =>
  MEMBER_SENTENCES[memberState(world, member)](nameIn(world, member));
