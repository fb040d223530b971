// Each replica's log as the figure Logs sees it: where it begins, where it ends, and how much of it is on the disk.

import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { isAlive, replicasOf, votingReplicas } from '../../../topics/cluster/questions.ts';
import { lastIndexOf } from '../../../topics/raft/entry.ts';
import { entryAt } from '../../../state/log-window.ts';
import type { LogEntry, Replica } from '../../../state/raft.ts';
import type { FigureRun } from '../kit/run.ts';
import { isSetupEntry } from '../../../topics/raft/setup-entry.ts';

/** An index and a term name one entry. */
export type Entry = Pick<LogEntry, 'index' | 'term' | 'content'> & { readonly isSetup?: true };

export interface ReplicaLog {
  readonly store: NodeId;
  readonly replica: Replica;
  readonly isSetup: (entry: LogEntry) => boolean;
  readonly isVoter: boolean;
  readonly isDestroyed: boolean;
  /** The entries before this one are compacted, or came as a snapshot. */
  readonly first: number;
  readonly isFromSnapshot: boolean;
  /** A store that is down has only what its disk holds. */
  readonly last: number;
  readonly lastTerm: number;
  readonly lastOnDisk: number;
}

/** The event that last cut off the beginning of a replica's log. The world does not keep it. */
function lastCut({ records }: FigureRun, { store, region, log }: Replica) {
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
  const cut = hasLog && log.firstIndex > start ? lastCut(run, replica) : null;
  return {
    store,
    replica,
    isSetup: (entry) => isSetupEntry(world, replica.region, entry),
    isVoter,
    isDestroyed,
    first: hasLog ? log.firstIndex : 0,
    isFromSnapshot: cut?.type === 'raftstore/snapshot-installed',
    last,
    lastTerm: hasLog ? (entryAt(log, last)?.term ?? cut?.term ?? disk.lastTerm) : 0,
    lastOnDisk: isAlive(world, store) ? Math.min(last, replica.persistedIndex) : last,
  };
}

/** A replica that was removed from the Region has no say anymore, so it is left out. */
export function logsOf(run: FigureRun, region: RegionId, start: number): ReplicaLog[] {
  const members = run.world.regions[region]?.region.peers.map(({ id }) => id) ?? [];
  const voters = votingReplicas(run.world, region);
  return replicasOf(run.world, region)
    .filter((replica) => members.includes(replica.peer) || voters.includes(replica))
    .map((replica) => logOf(run, replica, voters.includes(replica), start));
}

/** The world remembers an entry even after a power cut or a destroyed disk has taken it. */
export function rememberedAt({ replica, isSetup }: ReplicaLog, index: number): Entry | null {
  const entry = entryAt(replica.log, index);
  return (
    entry && {
      index,
      term: entry.term,
      content: entry.content,
      ...(isSetup(entry) && { isSetup: true }),
    }
  );
}

export const isSame = (a: Entry | null, b: Entry | null): boolean =>
  a !== null && a.index === b?.index && a.term === b.term;

/** Only committed entries are compacted, so a log that begins later has the effect of this one. */
export function holds(log: ReplicaLog, entry: Entry, isCommitted: boolean): boolean {
  if (entry.index > log.last) return false;
  const own = entryAt(log.replica.log, entry.index);
  return own === null ? isCommitted : own.term === entry.term;
}

/** A client asked for it, so it is neither a new leader's empty entry nor an admin command. */
export const isWrite = ({ content }: Entry): boolean =>
  content.type !== 'empty' && content.type !== 'admin';
