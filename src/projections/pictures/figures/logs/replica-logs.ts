// Describes each replica's log for the Logs figure: where it begins, where it ends, and how much of it is on disk.

import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { isAlive, replicasOf, votingReplicas } from '../../../topics/cluster/selectors.ts';
import { lastIndexOf } from '../../../topics/raft/entry-state.ts';
import { entryAt } from '../../../state/log-window.ts';
import type { LogEntry, Replica } from '../../../state/raft.ts';
import type { FigureRun } from '../kit/run.ts';
import { isHiddenEntry, isSetupEntry } from '../../../topics/raft/setup-entry.ts';
import { shownContent } from '../../../topics/raft/shown-content.ts';
import { spaceOfWrite } from '../kit/entry-put.ts';
import type { KeySpace } from '../../../../tikv/raftstore/key-space.ts';

/** A log entry as the figure shows it. The index and term together identify the entry. */
export type FigureEntry = Pick<LogEntry, 'index' | 'term' | 'content'> & {
  /** The kind of key, if the entry is a put or a delete. */
  readonly space: KeySpace;
  readonly isSetup?: true;
  readonly isHidden?: true;
};

export function figureEntryOf({ index, term, content }: Omit<LogEntry, 'digest'>): FigureEntry {
  return { index, term, content: shownContent(content), space: spaceOfWrite(content) };
}

export interface ReplicaLog {
  readonly store: NodeId;
  readonly replica: Replica;
  readonly isSetup: (entry: LogEntry) => boolean;
  readonly isHidden: (entry: LogEntry) => boolean;
  readonly isVoter: boolean;
  readonly isDestroyed: boolean;
  /** The first index. Earlier entries were compacted or arrived in a snapshot. */
  readonly first: number;
  readonly isFromSnapshot: boolean;
  /** The last index. A store that is down has only what is on its disk. */
  readonly last: number;
  readonly lastTerm: number;
  readonly lastOnDisk: number;
}

/** Finds the compaction or snapshot that last removed the start of a replica's log. Only the journal records this. */
function lastTruncation({ records }: FigureRun, { store, region, log }: Replica) {
  for (let i = records.length - 1; i >= 0; i--) {
    const { id, event } = records[i] ?? {};
    const isCut =
      event?.type === 'raftstore/log-compacted' || event?.type === 'raftstore/snapshot-installed';
    if (isCut && id?.node === store && event.region === region)
      return event.index === log.firstIndex - 1 ? event : null;
  }
  return null;
}

function logOf(run: FigureRun, replica: Replica, isVoter: boolean, start: number): ReplicaLog {
  const { world } = run;
  const { store, log, disk, initialized } = replica;
  const isDestroyed = world.nodes[store]?.status === 'destroyed';
  const hasLog = initialized && !isDestroyed;
  const last = hasLog ? lastIndexOf(world, replica) : 0;
  const cut = hasLog && log.firstIndex > start ? lastTruncation(run, replica) : null;
  return {
    store,
    replica,
    isSetup: (entry) => isSetupEntry(world, replica.region, entry),
    isHidden: (entry) => isHiddenEntry(world, replica.region, entry),
    isVoter,
    isDestroyed,
    first: hasLog ? log.firstIndex : 0,
    isFromSnapshot: cut?.type === 'raftstore/snapshot-installed',
    last,
    lastTerm: hasLog ? (entryAt(log, last)?.term ?? cut?.term ?? disk.lastTerm) : 0,
    lastOnDisk: isAlive(world, store) ? Math.min(last, replica.persistedIndex) : last,
  };
}

/** Returns the logs of a Region's replicas, leaving out replicas that have been removed from the Region. */
export function logsOf(run: FigureRun, region: RegionId, start: number): ReplicaLog[] {
  const members = run.world.regions[region]?.region.peers.map(({ id }) => id) ?? [];
  const voters = votingReplicas(run.world, region);
  return replicasOf(run.world, region)
    .filter((replica) => members.includes(replica.peer) || voters.includes(replica))
    .map((replica) => logOf(run, replica, voters.includes(replica), start));
}

/** Returns the entry at `index`, even if a power cut or a destroyed disk has erased it from the store. */
export function rememberedAt(
  { replica, isSetup, isHidden }: ReplicaLog,
  index: number,
): FigureEntry | null {
  const entry = entryAt(replica.log, index);
  if (entry === null) return null;
  return {
    ...figureEntryOf(entry),
    ...(isSetup(entry) && { isSetup: true }),
    ...(isHidden(entry) && { isSetup: true, isHidden: true }),
  };
}

export const isSameEntry = (a: FigureEntry | null, b: FigureEntry | null): boolean =>
  a !== null && a.index === b?.index && a.term === b.term;

/** Whether the log has the entry. Only committed entries are compacted, so those before the log's start count too. */
export function holds(log: ReplicaLog, entry: FigureEntry, isCommitted: boolean): boolean {
  if (entry.index > log.last) return false;
  const logged = entryAt(log.replica.log, entry.index);
  return logged === null ? isCommitted : logged.term === entry.term;
}

/** Whether a client requested the entry, as opposed to a new leader's empty entry or an admin command. */
export const isWrite = ({ content }: FigureEntry): boolean =>
  content.type !== 'empty' && content.type !== 'admin';
