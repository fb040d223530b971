// What the logs show of a world: per replica which entries are where, and what the leader knows of each.

import { t } from '../../../language/translate.ts';
import {
  entryState,
  lastIndexOf,
  newestEntry,
  type EntryState,
} from '../../../projections/raft/entry.ts';
import { freshEntry } from '../../../projections/raft/fresh-write.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import type { PeerProgress, Replica } from '../../../projections/state/raft.ts';
import { majoritiesOf } from '../../../projections/state/membership.ts';
import { isAlive, leaderOf, replicasOf } from '../../../projections/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { neededWords } from '../../../projections/raft/quorum-words.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { entryWord } from '../../../projections/raft/entry-abbreviation.ts';
import { standingOf } from '../../../projections/raft/replica-status.ts';
import { shortStandingWord, standingWord } from '../../../projections/raft/replica-words.ts';
import { progressWords } from '../../drawing/progress-words.ts';
import { lastLeaderOf } from '../../state/cluster/readings.ts';

export interface LogCell {
  readonly index: number;
  readonly state: EntryState;
  readonly term: number | null;
  /** What this replica's entry does. Logs that have diverged differ here. */
  readonly word: string | null;
}

/** A cell shows fewer characters, and its tooltip shows these. */
const LONGEST_WORD = 24;

export type LogRow = ReturnType<typeof logRow>;

/** The model for the columns from `from` to `to`. */
export function logModel(world: World, region: RegionId, from: number, to: number) {
  const replicas = replicasOf(world, region);
  const leader = lastLeaderOf(world, region);
  const leads = leaderOf(world, region);
  const lastIndex = Math.max(0, ...replicas.map((replica) => lastIndexOf(world, replica)));
  const commit = Math.max(0, ...replicas.map((replica) => replica.commit));
  return {
    rows: replicas.map((replica) => logRow({ world, replica, leader, leads, from, to })),
    /** The command of each column, as the newest log has it. */
    heads: Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => {
      const entry = newestEntry(world, region, from + i);
      return {
        index: from + i,
        word: entry === null ? null : entryWord(entry.content, LONGEST_WORD),
      };
    }),
    /** The entry that the moment is about: the oldest that is not known to be committed. */
    question: lastIndex > commit ? commit + 1 : null,
    /** The entry that the newest command wrote. */
    written: freshEntry(world, region)?.index === lastIndex ? lastIndex : null,
  };
}

/** Which stores have a log, and which entries there are. A replica that waits for its first snapshot has none. */
export function logBounds(world: World, _now: Micros, region: RegionId) {
  const replicas = replicasOf(world, region);
  const last = Math.max(RAFT_INIT_LOG_INDEX, ...replicas.map((each) => lastIndexOf(world, each)));
  const begin = Math.max(RAFT_INIT_LOG_INDEX + 1, last);
  const firsts = replicas.filter(({ initialized }) => initialized).map(({ log }) => log.firstIndex);
  return { stores: replicas.map(({ store }) => store), first: Math.min(begin, ...firsts), last };
}

interface RowInput {
  readonly world: World;
  readonly replica: Replica;
  readonly leader: Replica | null;
  readonly leads: Replica | null;
  readonly from: number;
  readonly to: number;
}

function logRow({ world, replica, leader, leads, from, to }: RowInput) {
  const alive = isAlive(world, replica.store);
  const hasDisk = storeStatus(world, replica.store).kind !== 'destroyed';
  const progress =
    alive && leader !== null && leader.store !== replica.store
      ? leader.progress.find((line) => line.store === replica.store)
      : undefined;
  const stale = leads === null || leads.store !== leader?.store;
  const known = progress && leader ? { stale, leader, progress } : null;
  const under = alive ? liveWords(replica, known) : diskWords(world, replica, hasDisk);
  return {
    store: replica.store,
    name: nodeName(replica.store),
    word: standingWord(standingOf(world, replica)),
    shortWord: shortStandingWord(standingOf(world, replica)),
    under,
    /** For names that have room for only one number. */
    shortUnder: progress ? t('match {match, number}', { match: progress.matched }) : under,
    leads: leads?.store === replica.store,
    down: !alive,
    cells: cellsOf(world, hasDisk ? replica : null, from, to),
    /** What a leader knows of it: the last index that surely matches, and the next to send. */
    match: progress?.matched ?? null,
    next: progress?.next ?? null,
    /** The leader that knew it is gone. */
    stale,
    note: alive ? noteOf(replica, known) : t('its memory is gone'),
    facts: alive ? factsOf(replica) : under,
  };
}

/** A store that has lost its disk has no replica, and therefore no entries. */
function cellsOf(world: World, replica: Replica | null, from: number, to: number): LogCell[] {
  return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => {
    const index = from + i;
    const state = replica === null ? 'missing' : entryState(world, replica, index);
    const entry = replica === null || state === 'missing' ? null : entryAt(replica.log, index);
    const word = entry === null ? null : entryWord(entry.content, LONGEST_WORD);
    return { index, state, term: entry?.term ?? null, word };
  });
}

interface Known {
  readonly stale: boolean;
  readonly leader: Replica;
  readonly progress: PeerProgress;
}

function liveWords({ commit }: Replica, known: Known | null): string {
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

function noteOf(replica: Replica, known: Known | null): string | null {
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
