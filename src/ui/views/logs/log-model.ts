// Builds the Logs panel's model: the state of each replica's log entries, and what the leader knows about each replica.

import { t } from '../../../language/translate.ts';
import { entryDisplay } from '../../../projections/pictures/cluster/entry-label.ts';
import { entryState, lastIndexOf } from '../../../projections/topics/raft/entry-state.ts';
import { STATE_WORDS } from '../../../projections/topics/raft/entry-state-words.ts';
import { storeStatus } from '../../../projections/topics/cluster/store-status.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import type { PeerProgress, Replica } from '../../../projections/state/raft.ts';
import { majoritiesOf } from '../../../projections/state/membership.ts';
import { isAlive, leaderOf, replicasOf } from '../../../projections/topics/cluster/selectors.ts';
import type { World } from '../../../projections/state/world.ts';
import { nodeName, series } from '../../../projections/state/format.ts';
import { neededWords } from '../../../projections/topics/raft/quorum-words.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import {
  replicaStatus,
  detailedStatusOf,
} from '../../../projections/topics/raft/replica-status.ts';
import { shortRoleLabel } from '../../../projections/topics/raft/replica-words.ts';
import { progressWords } from '../../drawing/progress-words.ts';
import { lastLeaderOf } from '../../state/cluster/world-queries.ts';

/** Returns the stores that have a log, and the range of entry indexes. The first index stands for all compacted entries. */
export function logBounds(world: World, _now: Micros, region: RegionId) {
  const replicas = replicasOf(world, region);
  const last = Math.max(RAFT_INIT_LOG_INDEX, ...replicas.map((each) => lastIndexOf(world, each)));
  const firsts = replicas.flatMap(({ initialized, log }) =>
    initialized ? log.firstIndex - 1 : [],
  );
  return { stores: replicas.map(({ store }) => store), first: Math.min(last, ...firsts), last };
}

/** A row for each replica, with `count` cells starting at index `from`. */
export function logRows(world: World, region: RegionId, from: number, count: number) {
  const leader = lastLeaderOf(world, region);
  const stale = leaderOf(world, region)?.store !== leader?.store;
  return replicasOf(world, region).map((replica) => {
    const { store } = replica;
    const alive = isAlive(world, store);
    const hasDisk = storeStatus(world, store).kind !== 'destroyed';
    const progress = leader?.progress.find((line) => line.store === store);
    const known = progress && leader && leader.store !== store ? { stale, leader, progress } : null;
    const under = alive ? liveWords(replica, known) : diskWords(world, replica, hasDisk);
    const details = alive ? [factsOf(replica), noteOf(replica, known)] : [t('its memory is gone')];
    return {
      store,
      name: nodeName(store),
      look: replicaStatus(replica, alive),
      word: shortRoleLabel(detailedStatusOf(world, replica)),
      under,
      facts: [under, ...details].filter(Boolean).join('\n'),
      cells: Array.from({ length: count }, (_, i) => cellOf(world, replica, from + i, hasDisk)),
    };
  });
}

function cellOf(world: World, replica: Replica, index: number, hasDisk: boolean) {
  const state = hasDisk ? entryState(world, replica, index) : 'missing';
  const stateWord = STATE_WORDS[state]();
  const entry = state === 'missing' || state === 'compacted' ? null : entryAt(replica.log, index);
  if (entry === null) {
    const title = series([t('entry {index}', { index }), stateWord]);
    return { index, state, term: null, label: state === 'missing' ? '' : stateWord, title };
  }
  const { term } = entry;
  const { label, isSetup } = entryDisplay(world, replica.region, entry, 24);
  const title = t('Entry {index, number} of term {term}: {word} ({state})', {
    index,
    term,
    word: label,
    state: stateWord,
  });
  return { index, state, term, label, title, isSetup };
}

/** What the most recent leader knows about a follower. */
interface LeaderKnowledge {
  /** Whether that leader is gone. */
  readonly stale: boolean;
  readonly leader: Replica;
  readonly progress: PeerProgress;
}

function liveWords({ commit }: Replica, known: LeaderKnowledge | null): string {
  if (known === null) return t('commit {commit, number}', { commit });
  const { matched: match, next } = known.progress;
  return t('match {match, number}, next {next, number}', { match, next });
}

function diskWords(world: World, replica: Replica, hasDisk: boolean): string {
  if (!hasDisk) return t('no disk');
  const last = lastIndexOf(world, replica);
  return replica.initialized && last > 0 ? t('ends at {last, number}', { last }) : t('no log');
}

function factsOf({ log, commit, applied, persistedIndex, initialized }: Replica): string {
  if (!initialized) return t('waiting for a snapshot');
  return t(
    'from {first, number}, commit {commit, number}, applied {applied, number}, disk {disk, number}',
    { first: log.firstIndex, commit, applied, disk: persistedIndex },
  );
}

function noteOf(replica: Replica, known: LeaderKnowledge | null): string | null {
  if (known?.stale)
    return t('match and next are what {leader} last knew', {
      leader: nodeName(known.leader.store),
    });
  if (known !== null) return progressWords(known.progress);
  if (replica.role !== 'leader') return null;
  return t('commits an entry once {needed} disks have it', {
    needed: neededWords(majoritiesOf(replica.members)),
  });
}
