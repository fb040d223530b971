// Checks invariants R6, R7 and R8, which cover when a Raft entry counts as committed.

import { phrase, type Phrase } from '../../base/phrase.ts';
import { NONE, pushed } from '../../base/lists.ts';
import type { RaftPast, RegionPast } from './raft-past.ts';
import { IndexedLog } from './indexed-log.ts';
import { nodeLabel, judgeOf, type Finding, type Judge } from './judge.ts';
import { sameEntry, type TrackedEntry, type PeerPast, type Voters } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

type CommitRecord = RecordOf<
  'raft/committed' | 'raft/appended' | 'raft/truncated' | 'raftstore/peer-started'
>;

/** Checks that committed entries never change, even though a peer's commit index may drop after a restart. */
export const commitStable = (): Judge =>
  judgeOf({
    id: 'inv:R6',
    name: 'commit-stable',
    reads: ['raft/committed', 'raft/appended', 'raft/truncated', 'raftstore/peer-started'],
    find: commitFinding,
  });

function commitFinding(record: CommitRecord, past: RaftPast): Finding | null {
  const { event, id } = record;
  if (event.type === 'raftstore/peer-started') {
    const region = past.region(event.region.id);
    if (region === undefined) return null;
    const { firstIndex, commit, log } = event;
    return firstMismatch(region, {
      node: id.node,
      from: firstIndex,
      to: commit,
      log: new IndexedLog(firstIndex - 1, log),
    });
  }
  const region = past.region(event.region);
  const peer = region?.peerOn(id.node);
  if (region === undefined || peer === undefined) return null;
  if (event.type !== 'raft/committed') return changesCommitted(event, peer);
  if (event.index < peer.committed) return commitRegression(peer, event.index);
  const from = Math.max(peer.committed, peer.log.base) + 1;
  return firstMismatch(region, { node: id.node, from, to: event.index, log: peer.log });
}

function commitRegression({ node, region, committed }: PeerPast, index: number): Finding {
  return {
    says: phrase('{store} moved its commit index back from {committed} to {index}.', {
      store: nodeLabel(node),
      committed,
      index,
    }),
    facts: { node, region, before: committed, index },
    witnesses: [],
  };
}

function changesCommitted(
  event: Extract<CommitRecord['event'], { type: 'raft/appended' | 'raft/truncated' }>,
  peer: PeerPast,
): Finding | null {
  const { from } = event;
  if (from > Math.min(peer.committed, peer.log.last)) return null;
  const store = nodeLabel(peer.node);
  return {
    says:
      event.type === 'raft/appended'
        ? phrase('{store} replaced entry {from}, although it was committed.', { store, from })
        : phrase('{store} deleted entry {from}, although it was committed.', { store, from }),
    facts: { node: peer.node, region: peer.region, from, committed: peer.committed },
    witnesses: [peer.log.at(from)?.by],
  };
}

/** Reports the first entry in [from, to] that differs from the one originally committed at its index, or returns null. */
function firstMismatch(
  { id: region, committed }: RegionPast,
  range: { node: string; from: number; to: number; log: IndexedLog<Omit<TrackedEntry, 'by'>> },
): Finding | null {
  const { node, from, to, log } = range;
  for (let i = from; i <= to; i++) {
    const known = committed.at(i);
    const local = log.at(i);
    if (local === undefined)
      return {
        says: phrase('{store} has a commit index of {to}, but no entry {index}.', {
          store: nodeLabel(node),
          to,
          index: i,
        }),
        facts: { node, region, index: i, committed: to },
        witnesses: [known?.by],
      };
    if (known === undefined || sameEntry(local, known.entry)) continue;
    return {
      says: phrase(
        '{store} counts entry {index} of term {term} as committed, but the committed one is of term {entryTerm}.',
        { store: nodeLabel(node), index: i, term: local.term, entryTerm: known.entry.term },
      ),
      facts: { node, region, index: i, term: local.term, first: known.entry.term },
      witnesses: [known.by, known.entry.by],
    };
  }
  return null;
}

export const currentTermCommit = (): Judge =>
  judgeOf({
    id: 'inv:R7',
    name: 'current-term-commit',
    reads: ['raft/committed'],
    find({ event, id }, past) {
      if (event.by !== 'quorum') return null;
      const peer = past.peer(event.region, id.node);
      if (peer === undefined || event.term === peer.term) return null;
      const { region, index } = event;
      return {
        says: phrase(
          '{store} is the leader in term {term}, but committed entry {index} of term {otherTerm} by counting replicas.',
          { store: nodeLabel(id.node), term: peer.term, index, otherTerm: event.term },
        ),
        facts: { node: id.node, region, index, entryTerm: event.term, term: peer.term },
        witnesses: [peer.log.at(index)?.by],
      };
    },
  });

/**
 * Checks that every majority includes a store with the committed entry on disk. With an even number of voters, half of
 * them is enough, because any majority still overlaps them.
 */
export const quorumDurability = (): Judge =>
  judgeOf({
    id: 'inv:R8',
    name: 'quorum-durability',
    reads: ['raft/committed'],
    find({ event, id }, past) {
      if (event.by !== 'quorum' && event.by !== 'force') return null;
      const region = past.region(event.region);
      const peer = region?.peerOn(id.node);
      const entry = peer?.log.at(event.index);
      if (region === undefined || peer === undefined || entry === undefined) return null;
      const copies = (event.by === 'force' ? notOnSurvivors : notOnDisks)(region, peer.conf, entry);
      if (copies === null) return null;
      const shortfall = onlySomeHave(copies.holders.length, copies.voters.length);
      const { index, term } = event;
      return {
        says: phrase('{store} committed entry {index} of term {term}. {shortfall}', {
          store: nodeLabel(id.node),
          index,
          term,
          shortfall,
        }),
        facts: { node: id.node, region: region.id, index, term, ...copies },
        witnesses: [entry.by],
      };
    },
  });

function onlySomeHave(holders: number, voters: number): Phrase {
  if (holders === 0) return phrase('None of {voters} voters has it on disk.', { voters });
  return holders === 1
    ? phrase('Only 1 of {voters} voters has it on disk.', { voters })
    : phrase('Only {holders} of {voters} voters have it on disk.', { holders, voters });
}

/** Returns null if every majority includes a store with the entry on disk, and otherwise the stores that have it. */
export function notOnDisks(
  region: RegionPast,
  conf: Voters,
  entry: TrackedEntry,
): { readonly holders: readonly string[]; readonly voters: readonly number[] } | null {
  return (
    missingQuorum(region, conf.voters, entry) ?? missingQuorum(region, conf.votersOutgoing, entry)
  );
}

/** Like `notOnDisks`, but for a force leader in an unsafe recovery, where every surviving voter must have the entry. */
export function notOnSurvivors(
  region: RegionPast,
  conf: Voters,
  entry: TrackedEntry,
): ReturnType<typeof notOnDisks> {
  const survivors = region.peers
    .filter(({ id }) => conf.voters.includes(id) || conf.votersOutgoing.includes(id))
    .filter(({ node }) => !region.forcedWithout.includes(node));
  const holders = survivors.filter((peer) => onDisk(peer, entry)).map(({ node }) => node);
  return holders.length === survivors.length
    ? null
    : { holders, voters: survivors.map(({ id }) => id) };
}

function missingQuorum({ byId }: RegionPast, voters: readonly number[], entry: TrackedEntry) {
  if (voters.length === 0) return null;
  const minority = voters.length - (Math.floor(voters.length / 2) + 1);
  let holders: readonly string[] = NONE;
  for (const id of voters) {
    const peer = byId.get(id);
    if (peer === undefined || !onDisk(peer, entry)) continue;
    if (holders.length === minority) return null;
    holders = pushed(holders, peer.node);
  }
  return { holders, voters };
}

export function onDisk({ disk }: PeerPast, entry: TrackedEntry): boolean {
  if (entry.index <= disk.base) return true;
  const stored = disk.at(entry.index);
  return stored !== undefined && sameEntry(stored, entry);
}
