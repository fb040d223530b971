// Reconstructs one peer's state from the journal for the invariant checks: its term and vote, its log in memory and on
// disk, and what it has told other peers.

import { mapped, newList } from '../../base/lists.ts';
import type { NodeId, PeerId, RegionId } from '../../tikv/ids.ts';
import type { ConfState, StateRole } from '../../tikv/raft/message.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import { IndexedLog } from './indexed-log.ts';
import type { RecordOf } from './record-of.ts';

export interface TrackedEntry {
  readonly index: number;
  readonly term: number;
  readonly digest: number;
  /** The journal record that added this entry to the log. */
  readonly by: RecordId;
}

type Entries = readonly Omit<TrackedEntry, 'by'>[];

/** The current configuration. While `votersOutgoing` is not empty, a decision needs a majority of both lists. */
export type Voters = Pick<ConfState, 'voters' | 'votersOutgoing'>;

export const sameEntry = (a: Omit<TrackedEntry, 'by'>, b: Omit<TrackedEntry, 'by'>): boolean =>
  a.term === b.term && a.digest === b.digest;

export class PeerPast {
  readonly node: NodeId;
  readonly region: RegionId;
  readonly id: PeerId;
  alive = true;
  /** Whether the peer and its disk are permanently gone, and not merely down. */
  gone = false;
  initialized = false;
  role: StateRole = 'Follower';
  term = 0;
  /** The last term in which the peer led since it started, or 0. */
  ledTerm = 0;
  /** The peer's vote in `term`, or 0 for none. */
  vote = 0;
  /** The term and vote that are known to be durable. */
  readonly kept = { term: 0, vote: 0 };
  /** The latest term and the latest vote that the peer has sent in a message. */
  toldTerm: { readonly term: number; readonly by: RecordId } | null = null;
  toldVote: { readonly term: number; readonly vote: number; readonly by: RecordId } | null = null;
  readonly log = new IndexedLog<TrackedEntry>(0);
  readonly disk = new IndexedLog<TrackedEntry>(0);
  committed = 0;
  applied = 0;
  /** The last index that was applied before it reached the peer's own disk. After a restart, the commit index may be lower. */
  appliedFirst = 0;
  /** The term of the last entry applied since the peer started, or 0. */
  appliedTerm = 0;
  conf: Voters = { voters: [], votersOutgoing: [] };
  /** The record of the peer's latest start. */
  startedBy: RecordId;
  /** Entries that are being written to disk, oldest first. */
  private underWay: (readonly TrackedEntry[])[] = newList();
  /** Terms and votes that are being written to disk, with their write numbers. */
  private promises: { readonly write: number; readonly term: number; readonly vote: number }[] =
    newList();

  /** Creates an uninitialized peer, like one that a Raft message creates. It stores nothing until a snapshot arrives. */
  constructor(origin: { readonly region: RegionId; readonly peer: PeerId; readonly by: RecordId }) {
    this.node = origin.by.node;
    this.region = origin.region;
    this.id = origin.peer;
    this.startedBy = origin.by;
  }

  /** Initializes the replica from a snapshot, keeping any entries that it received while the snapshot was being written. */
  initialize(record: RecordOf<'raftstore/peer-started'>): void {
    const { region, term, vote, commit, applied, firstIndex, log } = record.event;
    this.initialized = true;
    this.kept.term = term;
    this.kept.vote = vote;
    this.committed = Math.max(this.committed, commit);
    this.applied = applied;
    this.conf = votersOf(region);
    if (this.log.base < firstIndex - 1) this.log.reset(firstIndex - 1);
    this.readInto(this.disk, { firstIndex, log }, record.id);
  }

  /** Resets the peer to what it read from disk at a restart. */
  restart(record: RecordOf<'raftstore/peer-started'>): void {
    const { region, term, vote, commit, applied } = record.event;
    this.alive = true;
    this.gone = false;
    this.initialized = true;
    this.role = 'Follower';
    this.ledTerm = 0;
    this.term = term;
    this.vote = vote;
    this.kept.term = term;
    this.kept.vote = vote;
    this.committed = commit;
    this.applied = applied;
    this.appliedTerm = 0;
    this.conf = votersOf(region);
    this.startedBy = record.id;
    this.underWay = newList();
    this.promises = newList();
    this.readInto(this.log, record.event, record.id);
    this.readInto(this.disk, record.event, record.id);
  }

  private readInto(
    list: IndexedLog<TrackedEntry>,
    { firstIndex, log }: { readonly firstIndex: number; readonly log: Entries },
    by: RecordId,
  ): void {
    list.reset(firstIndex - 1);
    for (const { index, term, digest } of log) list.put(index, { index, term, digest, by });
  }

  /** Handles a power loss, which loses everything that was only in memory. */
  stop(): void {
    this.alive = false;
    this.role = 'Follower';
  }

  /** Marks the peer as permanently gone, along with its disk. */
  destroy(): void {
    this.stop();
    this.gone = true;
  }

  /** The last index that is committed, applied and on disk. Only a restart can change the entries up to it. */
  get settled(): number {
    return Math.min(this.applied, this.committed, this.disk.last);
  }

  /** Drops the contents of the entries at or below `index`, but still counts them as present. */
  forget(index: number): void {
    this.log.dropTo(Math.min(index, this.log.last));
    this.disk.dropTo(Math.min(index, this.disk.last));
  }

  /** Changes the peer's role and term, and updates its vote to match. */
  enter(role: StateRole, term: number): void {
    if (term !== this.term) this.vote = 0;
    this.term = term;
    this.role = role;
    if (role === 'Leader') this.ledTerm = term;
    if (role === 'Candidate') this.vote = this.id;
  }

  append(entries: Entries, by: RecordId): void {
    for (let i = 0; i < entries.length; i++) {
      const { index, term, digest } = entries[i]!;
      this.log.put(index, { index, term, digest, by });
    }
  }

  /** Records that a Raft Ready has started to write these entries to disk. */
  write(entries: Entries, by: RecordId): void {
    this.underWay.push(
      mapped(entries, (entry) => {
        const logged = this.log.at(entry.index);
        if (logged !== undefined && sameEntry(logged, entry)) return logged;
        return { index: entry.index, term: entry.term, digest: entry.digest, by };
      }),
    );
  }

  /** Marks all pending entries up to this one as durable. */
  persisted(index: number, term: number): void {
    const found = this.underWay.findIndex((entries) => {
      const end = entries.at(-1);
      return end?.index === index && end.term === term;
    });
    for (let i = 0; i <= found; i++)
      for (const entry of this.underWay.shift() ?? []) this.disk.put(entry.index, entry);
  }

  /** Replaces the in-memory log with a snapshot. */
  restore(index: number): void {
    this.log.reset(index);
    this.committed = Math.max(this.committed, index);
  }

  /** Marks the snapshot, and all entries that came with it, as durable. */
  installed(index: number, region: Region): void {
    if (this.log.base < index) this.log.reset(index);
    if (this.disk.base < index) this.disk.reset(index);
    for (const entries of this.underWay)
      for (const entry of entries) this.disk.put(entry.index, entry);
    this.underWay = newList();
    this.committed = Math.max(this.committed, index);
    this.applied = Math.max(this.applied, index);
    this.conf = votersOf(region);
  }

  /** Notes that a write to the raft queue contains this term and vote. */
  startHardStateWrite(write: number, term: number, vote: number): void {
    this.promises.push({ write, term, vote });
  }

  /** Marks this write and all earlier ones as durable. */
  finishHardStateWrites(write: number): void {
    if (this.promises.length === 0) return;
    let done = 0;
    for (const promise of this.promises) {
      if (promise.write > write) break;
      this.kept.term = promise.term;
      this.kept.vote = promise.vote;
      done += 1;
    }
    if (done > 0) this.promises = this.promises.slice(done);
  }
}

/** Derives the voters from the roles of a Region's peers. */
export function votersOf(region: Region): Voters {
  const ids = (...roles: string[]) =>
    region.peers.filter((peer) => roles.includes(peer.role)).map((peer) => peer.id);
  const joint = ids('IncomingVoter', 'DemotingVoter').length > 0;
  return {
    voters: ids('Voter', 'IncomingVoter'),
    votersOutgoing: joint ? ids('Voter', 'DemotingVoter') : [],
  };
}
