// What the logs show of a world: per replica which entries are where, and what the leader knows of each.

import {
  entryState,
  lastIndexOf,
  newestEntry,
  type EntryState,
} from '../../../projections/raft/entry.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import { majoritiesOf } from '../../../projections/state/membership.ts';
import { isAlive, leaderOf, replicasOf } from '../../../projections/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import { commas, nodeName } from '../../../projections/state/format.ts';
import { neededWords } from '../../../projections/raft/quorum-words.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { entryWord } from '../../kit/words.ts';
import { standingOf } from '../../../projections/raft/replica-status.ts';
import { shortStandingWord, standingWord } from '../../../projections/raft/replica-words.ts';
import { progressWords, shortProgress } from '../../controls/raft/progress-words.ts';
import { lastLeaderOf } from '../../world/readings.ts';

export interface LogCell {
  readonly index: number;
  readonly state: EntryState;
  readonly term: number | null;
}

export type LogRow = ReturnType<typeof logRow>;
export type LogModel = ReturnType<typeof logModel>;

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
      return { index: from + i, word: entry === null ? null : entryWord(entry.content) };
    }),
    /** The entry that the moment is about: the oldest that is not known to be committed. */
    question: lastIndex > commit ? commit + 1 : null,
  };
}

/** How many logs there are, and which part of them is shown; a replica that waits for its first snapshot has none. */
export function logBounds(world: World, _now: Micros, region: RegionId) {
  const replicas = replicasOf(world, region);
  const last = Math.max(RAFT_INIT_LOG_INDEX, ...replicas.map((each) => lastIndexOf(world, each)));
  const begin = Math.max(RAFT_INIT_LOG_INDEX + 1, last);
  const firsts = replicas.filter(({ initialized }) => initialized).map(({ log }) => log.firstIndex);
  return { rows: replicas.length, first: Math.min(begin, ...firsts), last };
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
  const isDestroyed = storeStatus(world, replica.store).kind === 'destroyed';
  const progress =
    leader === null || leader.store === replica.store
      ? undefined
      : leader.progress.find((line) => line.store === replica.store);
  const stale = leads === null || leads.store !== leader?.store;
  return {
    store: replica.store,
    name: nodeName(replica.store),
    word: standingWord(standingOf(world, replica)),
    shortWord: shortStandingWord(standingOf(world, replica)),
    under: alive ? `commit ${commas(replica.commit)}` : isDestroyed ? 'no disk' : 'disk only',
    leads: leads?.store === replica.store,
    down: !alive,
    cells: cellsOf(world, replica, from, to),
    /** What a leader knows of it: the last index that surely matches, and the next to send. */
    match: alive && progress ? progress.matched : null,
    next: alive && progress ? progress.next : null,
    /** The leader that knew it is gone. */
    stale,
    note: isDestroyed
      ? ['memory is gone', 'disk is gone']
      : noteOf(replica, alive, progress && leader ? { stale, leader, progress } : null),
    /** Where its log begins, and how far it has come; `short` has room for a few letters only. */
    facts: isDestroyed ? 'no log' : factsOf(replica, alive),
    short: alive && progress && !stale ? shortProgress(progress) : null,
  };
}

function cellsOf(world: World, replica: Replica, from: number, to: number): LogCell[] {
  const cells: LogCell[] = [];
  for (let index = from; index <= to; index++) {
    const state = entryState(world, replica, index);
    const term = state === 'missing' ? null : (entryAt(replica.log, index)?.term ?? null);
    cells.push({ index, state, term });
  }
  return cells;
}

function factsOf(
  { log, applied, persistedIndex, disk, initialized }: Replica,
  alive: boolean,
): string {
  if (!initialized) return 'waiting for a snapshot';
  const begins = `from ${commas(log.firstIndex)}`;
  return alive
    ? `${begins}, applied ${commas(applied)}, disk ${commas(persistedIndex)}`
    : `${begins}, disk ${commas(disk.lastIndex)}`;
}

interface Known {
  readonly stale: boolean;
  readonly leader: Replica;
  readonly progress: Replica['progress'][number];
}

function noteOf(replica: Replica, alive: boolean, known: Known | null): string[] {
  if (!alive) return ['memory is gone', `disk ends at ${commas(replica.disk.lastIndex)}`];
  if (known !== null) {
    const { stale, leader, progress } = known;
    return [
      stale ? `${nodeName(leader.store)} last knew` : progressWords(progress),
      `match ${commas(progress.matched)}, next ${commas(progress.next)}`,
    ];
  }
  if (replica.role !== 'leader') return [];
  return [`commits once ${neededWords(majoritiesOf(replica.members))}`, 'disks have an entry'];
}
