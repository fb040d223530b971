// The words on a replica's card in the cluster picture: its role, and notes on whatever is unusual about it.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { covers } from '../../../tikv/raftstore/merge.ts';
import { nodeName, series } from '../../state/format.ts';
import { majoritiesOf, votersIn } from '../../state/membership.ts';
import type { Campaign, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { canTalk } from '../../topics/cluster/reach.ts';
import {
  hasLoad,
  isAlive,
  leaderOf,
  membersIn,
  termSpans,
} from '../../topics/cluster/selectors.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import { lastIndexOf, needsSnapshot } from '../../topics/raft/entry-state.ts';
import { roleOf } from '../../topics/raft/replica-status.ts';
import { roleLabel } from '../../topics/raft/replica-words.ts';
import type { CardDetail } from './parts.ts';
import { clipBytes, entryLabel } from './entry-label.ts';
import { leavingStore } from './remarks.ts';
import { isListComplete, replicaKey } from './replica-keys.ts';
import { FRESH_FOR } from './store-keys.ts';
import { overrules } from './write-outcome.ts';

/** An uninitialized replica does not know its role, so this asks the Region's peers. */
export const isNewLearner = (world: World, { region, peer, initialized }: Replica): boolean =>
  !initialized &&
  world.regions[region]?.region.peers.find(({ id }) => id === peer)?.role === 'Learner';

export function roleWord(world: World, replica: Replica, detail: CardDetail): string {
  const role = isNewLearner(world, replica) ? 'learner' : roleOf(replica);
  // Plain cards are for beginners, who have not learned about pre-vote yet.
  return detail === 'plain' && role === 'pre-candidate' ? t('asks for votes') : roleLabel(role);
}

/** Under a load, a healthy follower lacks fewer entries than this. */
const ON_THE_WAY_UNDER_LOAD = 10;

/** Returns the index of a replica's last entry before those that will be overwritten. */
function lastSoundIndex(world: World, replica: Replica, group: readonly Replica[]): number {
  const last = lastIndexOf(world, replica);
  const doomed = replica.log.entries.find(
    (entry) => entry.index > replica.commit && group.some((other) => overrules(other, entry)),
  );
  return doomed === undefined ? last : Math.min(last, doomed.index - 1);
}

/** Counts the committed entries that a replica lacks. A few do not count while the leader can still deliver them. */
export function entriesBehind(world: World, replica: Replica, group: readonly Replica[]): number {
  const count =
    Math.max(...group.map(({ commit }) => commit)) - lastSoundIndex(world, replica, group);
  if (count <= 0) return 0;
  const leader = leaderOf(world, replica.region);
  const isFollowing =
    leader !== null &&
    canServe(world, replica.store) &&
    canTalk(world, leader.store, replica.store);
  const onTheWay = hasLoad(world) ? ON_THE_WAY_UNDER_LOAD : 2;
  return isFollowing && count < onTheWay ? 0 : count;
}

interface NoteOptions {
  readonly detail: CardDetail;
  /** The label of the first visible entry that will be overwritten. */
  readonly doomedLabel: string | undefined;
}

export function notesOf(
  world: World,
  replica: Replica,
  group: readonly Replica[],
  { detail, doomedLabel }: NoteOptions,
): string[] {
  const { store, region, campaign, term, votedFor } = replica;
  const count = entriesBehind(world, replica, group);
  const lag = count > 0 && detail !== 'plain' && t('{count} behind', { count });
  const loss = detail === 'logs' && lossWords(world, replica, doomedLabel);
  if (!isAlive(world, store)) return [loss, lag].filter((note) => note !== false);
  // A removed replica stays on its store until it learns of its removal.
  const isRemoved =
    world.regions[region]?.region.peers.every(({ id }) => id !== replica.peer) === true;
  const isLeaving = isRemoved || leavingStore(world, region) === store;
  const isOld = group.some(
    (other) => other.initialized && other.term > term && isAlive(world, other.store),
  );
  return [
    loss,
    campaign !== null && votesWords(campaign),
    replica.mergingInto !== undefined && t('frozen'),
    rangeNote(world, replica),
    detail === 'logs' && hasSteppedDown(world, replica) && t('was the leader'),
    isLeaving && roleOf(replica) !== 'leaving' && t('will leave'),
    lag,
    // A follower's older term is no news during an election, but a leader's means that it has been replaced.
    isOld && detail !== 'plain' && replica.role === 'leader' && t('old term {term}', { term }),
    detail === 'numbers' &&
      votedFor !== null &&
      votedFor !== store &&
      replica.leader === null &&
      t('voted for {store}', { store: nodeName(votedFor) }),
  ].filter((note) => note !== false);
}

export const logEndWords = (index: number): string => t('log ends at {index}', { index });

/** A store that is down has only the term and the entries that are on its disk. */
export function numbersOf({ term, commit, log, disk }: Replica, isUp: boolean): string[] {
  if (!isUp) return [logEndWords(disk.lastIndex), t('term {term}', { term: disk.term })];
  const { firstIndex: first, lastIndex: index } = log;
  const isCompacted = first > RAFT_INIT_LOG_INDEX + 1 && first <= index;
  return [
    t('term {term}', { term }),
    isCompacted ? t('log {first}–{index}', { first, index }) : logEndWords(index),
    t('commit {index}', { index: commit }),
  ];
}

/** Returns a note about an entry that is going to be overwritten, or that just was. */
function lossWords(world: World, { log: { removed } }: Replica, doomed?: string): string | false {
  if (doomed !== undefined) return t('{entry} will be lost', { entry: doomed });
  const [gone] = removed !== null && world.at < removed.at + FRESH_FOR ? removed.entries : [];
  return gone !== undefined && t('{entry} was replaced', { entry: entryLabel(gone.content) });
}

export function gapWordings(world: World, replica: Replica): string[] {
  if (!needsSnapshot(world, replica)) return [];
  const next = lastIndexOf(world, replica) + 1;
  const first = leaderOf(world, replica.region)!.log.firstIndex;
  return [
    t('It needs entry {next}, but the leader’s log begins at {first}.', { next, first }),
    t('needs a snapshot'),
  ];
}

export function changeWords(world: World, replica: Replica, locked: readonly Bytes[]): string {
  const [key] = locked;
  if (key === undefined || locked.length > 1) return '';
  const { value, next } = replicaKey(world, replica, { space: 'txn', key }, world.at);
  return value === null || !next ? '' : `${clipBytes(value)}→${clipBytes(next)}`;
}

export function emptyWords(
  world: World,
  { initialized, described }: Replica,
  hasSnapshot: boolean,
): string {
  if (hasSnapshot) return t('snapshot arrived');
  if (!initialized || described === null) return t('no data yet');
  return isListComplete(world, described) ? t('no keys') : t('not kept');
}

/** Returns a note if the replica has not applied its Region's latest split or merge, and false otherwise. */
function rangeNote(world: World, { described, region }: Replica): string | false {
  const newest = world.regions[region]?.region;
  if (described === null || newest === undefined) return false;
  if (!covers(newest, described)) return t('not split yet');
  return !covers(described, newest) && t('not merged yet');
}

const hasSteppedDown = (world: World, { store, region, term, role }: Replica): boolean =>
  role !== 'leader' &&
  termSpans(world, region).some((it) => it.leader === store && it.term === term);

/** Says how many votes a candidate still needs. In a joint configuration, that is the larger of two shortfalls. */
function votesWords({ votes, majorities }: Campaign): string {
  const won = votes.filter(({ answer }) => answer === 'own' || answer === 'granted');
  const missing = majorities.map(
    ({ voters, needed }) => needed - won.filter(({ peer }) => voters.includes(peer)).length,
  );
  const count = Math.max(0, ...missing);
  return t('needs {count, plural, one {# more vote} other {# more votes}}', { count });
}

/** Describes both majorities of a joint configuration, or the voters and learners. Returns null if all are voters. */
export function membershipWords(world: World, region: RegionId): string | null {
  const members = membersIn(world, region);
  const sets = majoritiesOf(members);
  if (sets.length > 1)
    return series(
      sets.map(({ side, needed, voters: { length: count } }) =>
        side === 'old'
          ? t('old voters: {needed} of {count}', { needed, count })
          : t('new voters: {needed} of {count}', { needed, count }),
      ),
    );
  const learners = members.learners.length;
  if (learners === 0) return null;
  return t(
    '{voters, plural, one {# voter} other {# voters}}, {learners, plural, one {# learner} other {# learners}}',
    { voters: votersIn(members).length, learners },
  );
}
