// Validates membership changes before they are proposed, and computes the resulting Region when they are applied. A
// single change takes effect directly. Two or more enter a joint configuration, which needs majorities of both the old
// and the new voters until another command leaves it. (TiKV: util.rs check_conf_change, peer.rs check_conf_change,
// fsm/apply.rs exec_change_peer_v2)

import { NONE } from '../../base/lists.ts';
import type { StoreId } from '../ids.ts';
import { enterJoint, leaveJoint, simpleChange, type Membership } from '../raft/configuration.ts';
import { RaftError } from '../raft/error.ts';
import { jointCommitted } from '../raft/quorum.ts';
import type { Tracker } from '../raft/tracker.ts';
import { decide } from '../rules/decide.ts';
import { confChangeOf, type PeerChange, type RequestedChange } from './admin-command.ts';
import { changeKeepsLog, changeKeepsQuorum } from './admin-rules.ts';
import { isJoint, peerById, peerOn, type Peer, type PeerRole, type Region } from './region.ts';

/** Returns how many new peer ids these changes need. */
export const newPeers = (region: Region, wanted: readonly RequestedChange[]): number =>
  wanted.filter((each) => addsPeer(region, each)).length;

const ADDS: readonly RequestedChange['do'][] = ['join', 'add-peer', 'add-learner'];

const addsPeer = (region: Region, { do: kind, store }: RequestedChange): boolean =>
  ADDS.includes(kind) && peerOn(region, store) === undefined;

/**
 * Converts the requested changes to the format of a log entry, or returns why they are invalid. New peers take their
 * ids from `ids`.
 */
export function changesOf(
  region: Region,
  wanted: readonly RequestedChange[],
  ids: readonly number[],
): readonly PeerChange[] | string {
  const changes: PeerChange[] = [];
  let used = 0;
  for (const request of wanted) {
    const known = peerOn(region, request.store);
    const problem = requestProblem(request, known);
    if (problem !== null) return problem;
    if (known === undefined) {
      const id = ids[used++];
      if (id === undefined) return 'the Region has changed in the meantime';
      const role: PeerRole = request.do === 'add-learner' ? 'Learner' : 'Voter';
      const type = request.do === 'add-learner' ? 'AddLearnerNode' : 'AddNode';
      changes.push({ type, peer: { id, storeId: request.store, role } });
    } else if (request.do === 'promote' || request.do === 'join')
      changes.push({ type: 'AddNode', peer: { ...known, role: 'Voter' } });
    else if (request.do === 'demote')
      changes.push({ type: 'AddLearnerNode', peer: { ...known, role: 'Learner' } });
    else changes.push({ type: 'RemoveNode', peer: known });
  }
  return changes;
}

function requestProblem(request: RequestedChange, known: Peer | undefined): string | null {
  const store = `S${request.store}`;
  switch (request.do) {
    case 'join':
      return known === undefined || known.role === 'Learner' ? null : `${store} is already a voter`;
    case 'add-peer':
    case 'add-learner':
      if (known === undefined) return null;
      return known.role === 'Learner' && request.do === 'add-peer'
        ? `${store} already has a learner of the Region: promote it`
        : `${store} already has a replica of the Region`;
    case 'promote':
      return known?.role === 'Learner' ? null : `${store} has no learner of the Region`;
    case 'demote':
      return known?.role === 'Voter' ? null : `${store} has no voter of the Region`;
    case 'remove-peer':
      return known === undefined ? `${store} has no replica of the Region` : null;
  }
}

/** Returns why the leader must not propose these changes, or null if it may. TiKV makes the same checks. */
export function changeProblem(proposal: {
  readonly region: Region;
  readonly leader: StoreId;
  readonly changes: readonly PeerChange[];
  readonly tracker: Tracker;
  readonly firstIndex: number;
  /** Returns whether this peer has not responded to the leader for a long time. */
  readonly isSilent: (peer: Peer) => boolean;
}): string | null {
  const { region, leader, changes, tracker, firstIndex, isSilent } = proposal;
  const joint = isJoint(region);
  const me = peerOn(region, leader);
  if (changes.length === 0) {
    if (!joint) return 'the Region is not in a joint configuration';
    return me?.role === 'DemotingVoter'
      ? 'this would make the leader a learner: transfer its leadership first'
      : null;
  }
  if (joint) return 'the Region is in a joint configuration: leave it first';
  const stores = changes.map(({ peer }) => peer.storeId);
  if (new Set(stores).size < stores.length) return 'a store is named twice';
  const problem = kindProblem(region, leader, changes);
  if (problem !== null) return problem;
  const next = membershipAfter(tracker.members, changes);
  if (typeof next === 'string') return next;
  return silenceProblem(region, changes, isSilent) ?? logProblem(tracker, next, firstIndex);
}

function kindProblem(
  region: Region,
  leader: StoreId,
  changes: readonly PeerChange[],
): string | null {
  const simple = changes.length === 1;
  let learnersOnly = true;
  for (const { type, peer } of changes) {
    const known = peerOn(region, peer.storeId);
    const votes = known !== undefined && known.role !== 'Learner';
    if (type === 'RemoveNode' && votes && !simple)
      return `S${peer.storeId} votes: in a joint change it becomes a learner first`;
    if (simple && peer.storeId === leader && type !== 'AddNode')
      return 'a leader does not remove or demote itself: transfer its leadership first';
    if (type === 'AddNode' || votes) learnersOnly = false;
  }
  return !simple && learnersOnly
    ? 'changes of learners alone need no joint configuration: give them one by one'
    : null;
}

function membershipAfter(members: Membership, changes: readonly PeerChange[]): Membership | string {
  const { changes: singles } = confChangeOf(changes, '');
  try {
    if (singles.length === 0) return leaveJoint(members).to;
    if (singles.length === 1) return simpleChange(members, singles).to;
    return enterJoint(members, singles, false).to;
  } catch (error) {
    if (error instanceof RaftError) return error.message;
    throw error;
  }
}

const isFullVoter = ({ role }: Peer): boolean => role === 'Voter' || role === 'IncomingVoter';

/**
 * Checks that most voters would still respond after the change. As in TiKV, a silent voter counts against the change
 * even if it is being removed.
 */
function silenceProblem(
  region: Region,
  changes: readonly PeerChange[],
  isSilent: (peer: Peer) => boolean,
): string | null {
  const voters = region.peers.filter(isFullVoter);
  const silent = voters.filter(isSilent);
  const answersNow = 2 * silent.length < voters.length;
  let normal = voters.length - silent.length;
  for (const { type, peer } of changes) {
    const known = peerById(region, peer.id);
    const votes = known !== undefined && isFullVoter(known);
    if (type === 'AddNode' && !votes) {
      if (known !== undefined && isSilent(known)) silent.push(known);
      else normal += 1;
    } else if (type !== 'AddNode' && votes && !isSilent(known)) normal -= 1;
  }
  const facts = { answersNow, normal, silent: silent.length };
  const { rule, holds } = decide(changeKeepsQuorum, facts, NONE);
  if (holds) return null;
  const stores = silent.map(({ storeId }) => `S${storeId}`).join(' and ');
  const does = silent.length === 1 ? 'does' : 'do';
  return `${stores} ${does} not answer, so only ${normal} of ${normal + silent.length} voters would be left to agree: no majority (rule ${rule})`;
}

/** Checks that a majority of the new voters can catch up from the leader's log without a snapshot. */
function logProblem(tracker: Tracker, next: Membership, firstIndex: number): string | null {
  if (tracker.members.incoming.length === 1 && !tracker.isJoint()) return null;
  const majorityHas = jointCommitted(next.incoming, next.outgoing, tracker);
  const { rule, holds } = decide(changeKeepsLog, { majorityHas, firstIndex }, NONE);
  return holds
    ? null
    : `a majority of the voters after this change is known to have the log only up to entry ${majorityHas}, but the log begins at ${firstIndex}: wait until they have caught up (rule ${rule})`;
}

/** Returns the Region after the changes, or the reason why they no longer apply. */
export function regionAfter(region: Region, changes: readonly PeerChange[]): Region | string {
  if (changes.length === 0) return afterLeaving(region);
  const joint = changes.length > 1;
  if (isJoint(region)) return 'the Region is in a joint configuration';
  const addedVoter = joint ? 'IncomingVoter' : 'Voter';
  let peers: readonly Peer[] = region.peers;
  for (const { type, peer } of changes) {
    const known = peers.find(({ storeId }) => storeId === peer.storeId);
    if (known === undefined) {
      if (type === 'RemoveNode') return `S${peer.storeId} has no peer`;
      peers = [...peers, { ...peer, role: type === 'AddNode' ? addedVoter : 'Learner' }];
      continue;
    }
    if (known.id !== peer.id) return `S${peer.storeId} has another peer`;
    if (type === 'RemoveNode') {
      if (joint && known.role !== 'Learner') return `S${peer.storeId} votes`;
      peers = peers.filter((each) => each !== known);
      continue;
    }
    const votes = known.role !== 'Learner';
    if (votes === (type === 'AddNode')) return `S${peer.storeId} already has that role`;
    const demoted = joint ? 'DemotingVoter' : 'Learner';
    const role = type === 'AddNode' ? addedVoter : demoted;
    peers = peers.map((each) => (each === known ? { ...known, role } : each));
  }
  const confVer = region.epoch.confVer + changes.length;
  return { ...region, peers, epoch: { ...region.epoch, confVer } };
}

/** Leaves the joint configuration. Each peer whose role changes raises `confVer` by one. */
function afterLeaving(region: Region): Region | string {
  if (!isJoint(region)) return 'the Region is not in a joint configuration';
  let changedRoles = 0;
  const peers = region.peers.map((peer): Peer => {
    if (peer.role !== 'IncomingVoter' && peer.role !== 'DemotingVoter') return peer;
    changedRoles += 1;
    return { ...peer, role: peer.role === 'IncomingVoter' ? 'Voter' : 'Learner' };
  });
  const confVer = region.epoch.confVer + changedRoles;
  return { ...region, peers, epoch: { ...region.epoch, confVer } };
}
