// Finds the entry at a log index, which replicas have it, and whether they are a majority. It reads the disks, so unlike
// the leader's count it is never behind, and it also works without a leader.

import { entryAt } from '../../../projections/state/log-window.ts';
import { majoritiesOf, type Majority } from '../../../projections/state/membership.ts';
import type { LogEntry, Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  commitOf,
  isAlive,
  membersIn,
  replicasOf,
} from '../../../projections/topics/cluster/selectors.ts';
import { entryState, newestEntry } from '../../../projections/topics/raft/entry-state.ts';
import type { RegionId } from '../../../tikv/ids.ts';

type Entry = Pick<LogEntry, 'term' | 'content'>;

/** What one replica has at the index. */
export interface Copy {
  readonly replica: Replica;
  readonly isDestroyed: boolean;
  /** The entry in its log, if Loom still keeps it. */
  readonly logged: LogEntry | null;
  readonly isDifferent: boolean;
  /** Whether its disk has the entry, either in the log or compacted into the data. */
  readonly isSaved: boolean;
}

export interface EntryCopies {
  /** Null if the entry is too old for Loom to keep. */
  readonly entry: Entry | null;
  readonly isCommitted: boolean;
  readonly copies: readonly Copy[];
  /** Each set of voters, with the number of them that saved the entry. */
  readonly majorities: readonly (Majority & { readonly saved: number })[];
}

/**
 * Where the logs disagree, the entry is the committed one, or else the one in the most up-to-date log. Returns null if
 * no log reaches the index.
 */
export function entryCopies(world: World, region: RegionId, index: number): EntryCopies | null {
  const replicas = replicasOf(world, region);
  if (index < 1 || replicas.every(({ log }) => index > log.lastIndex)) return null;
  const committed = committedEntry(world, region, index);
  const isCommitted = committed !== null || index <= commitOf(world, region);
  const entry = isCommitted ? committed : newestEntry(world, region, index);
  const copies = replicas.map((replica) => copyOn(world, replica, index, entry));
  const savers = copies.flatMap(({ replica, isSaved }) => (isSaved ? replica.peer : []));
  const majorities = majoritiesOf(membersIn(world, region)).map((majority) => ({
    ...majority,
    saved: majority.voters.filter((peer) => savers.includes(peer)).length,
  }));
  return { entry, isCommitted, copies, majorities };
}

function committedEntry(world: World, region: RegionId, index: number): Entry | null {
  // After an unsafe recovery, two entries can be committed at one index, and the newer one counts.
  const [logged] = replicasOf(world, region)
    .flatMap(({ log, commit }) => (index <= commit && entryAt(log, index)) || [])
    .toSorted((a, b) => b.term - a.term);
  // Recently applied entries outlast both compaction and a commit index that a power cut set back.
  return (
    logged ??
    world.recovery.applied.findLast((each) => each.region.id === region && each.index === index) ??
    null
  );
}

function copyOn(world: World, replica: Replica, index: number, entry: Entry | null): Copy {
  const isDestroyed = world.nodes[replica.store]?.status === 'destroyed';
  const state = isDestroyed ? 'missing' : entryState(world, replica, index);
  const logged = state === 'missing' ? null : entryAt(replica.log, index);
  const isDifferent = logged !== null && entry !== null && logged.term !== entry.term;
  // Without both terms to compare, only a replica that knows of the commit is sure to have the same entry.
  const isSame = logged !== null && entry !== null ? !isDifferent : index <= replica.commit;
  const isOnDisk = !isAlive(world, replica.store) || index <= replica.persistedIndex;
  const isSaved = state === 'compacted' || (state !== 'missing' && isSame && isOnDisk);
  return { replica, isDestroyed, logged, isDifferent, isSaved };
}
