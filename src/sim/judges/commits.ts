// Invariants R6, R7, R8: when an entry counts as committed.

import { NONE, pushed } from '../../base/lists.ts';
import type { RaftPast, RegionPast } from './raft-past.ts';
import { Indexed } from './indexed.ts';
import { called, judgeOf, type Finding, type Judge } from './judge.ts';
import { sameEntry, type Entry, type PeerPast, type Voters } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

type CommitRecord = RecordOf<
  'raft/committed' | 'raft/appended' | 'raft/truncated' | 'raftstore/peer-started'
>;

/** After a restart a peer may know less: that is a new run. What it then knows must still be what was committed. */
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
    return differs(region, {
      node: id.node,
      from: firstIndex,
      to: commit,
      log: new Indexed(firstIndex - 1, log),
    });
  }
  const region = past.region(event.region);
  const peer = region?.peerOn(id.node);
  if (region === undefined || peer === undefined) return null;
  if (event.type !== 'raft/committed') return changesCommitted(event, peer);
  if (event.index < peer.committed) return fellBack(peer, event.index);
  const from = Math.max(peer.committed, peer.log.base) + 1;
  return differs(region, { node: id.node, from, to: event.index, log: peer.log });
}

function fellBack({ node, region, committed }: PeerPast, index: number): Finding {
  return {
    text: `${called(node)} moved its commit index back from ${committed} to ${index}.`,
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
  const does = event.type === 'raft/appended' ? 'replaced' : 'deleted';
  return {
    text: `${called(peer.node)} ${does} entry ${from}, although it was committed.`,
    facts: { node: peer.node, region: peer.region, from, committed: peer.committed },
    witnesses: [peer.log.at(from)?.by],
  };
}

/** The first entry in [from, to] that is not what was committed first; null if all are. */
function differs(
  { id: region, committed }: RegionPast,
  of: {
    node: string;
    from: number;
    to: number;
    log: Indexed<Omit<Entry, 'by'>>;
  },
): Finding | null {
  const { node, from, to, log } = of;
  for (let i = from; i <= to; i++) {
    const known = committed.at(i);
    const mine = log.at(i);
    if (mine === undefined)
      return {
        text: `${called(node)} has a commit index of ${to}, but no entry ${i}.`,
        facts: { node, region, index: i, committed: to },
        witnesses: [known?.by],
      };
    if (known === undefined || sameEntry(mine, known.entry)) continue;
    return {
      text: `${called(node)} counts entry ${i} of term ${mine.term} as committed, but the committed one is of term ${known.entry.term}.`,
      facts: { node, region, index: i, term: mine.term, first: known.entry.term },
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
        text: `${called(id.node)} is the leader in term ${peer.term}, but committed entry ${index} of term ${event.term} by counting replicas.`,
        facts: { node: id.node, region, index, entryTerm: event.term, term: peer.term },
        witnesses: [peer.log.at(index)?.by],
      };
    },
  });

/**
 * Safety rests on every majority, which alone can elect, meeting a disk with the entry. Half of an even number of
 * voters is enough for that, and is no violation: the two quorums still overlap.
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
      const short = (event.by === 'force' ? notOnSurvivors : notOnDisks)(region, peer.conf, entry);
      if (short === null) return null;
      const { holders, voters } = short;
      return {
        text: `${called(id.node)} committed entry ${event.index} of term ${event.term}. ${onlySomeHave(holders, voters)} it on disk.`,
        facts: { node: id.node, region: region.id, index: event.index, term: event.term, ...short },
        witnesses: [entry.by],
      };
    },
  });

/** "Only 1 of 3 voters has" */
export const onlySomeHave = (holders: readonly unknown[], voters: readonly unknown[]): string =>
  holders.length === 0
    ? `None of ${voters.length} voters has`
    : `Only ${holders.length} of ${voters.length} voters ${holders.length === 1 ? 'has' : 'have'}`;

/** Null if every majority includes a store with the entry on disk. Otherwise, the stores that have it. */
export function notOnDisks(
  region: RegionPast,
  conf: Voters,
  entry: Entry,
): { readonly holders: readonly string[]; readonly voters: readonly number[] } | null {
  return tooFew(region, conf.voters, entry) ?? tooFew(region, conf.votersOutgoing, entry);
}

/** A forced leader has no majority, so every surviving voter must have the entry. */
export function notOnSurvivors(
  region: RegionPast,
  conf: Voters,
  entry: Entry,
): ReturnType<typeof notOnDisks> {
  const survivors = region.peers
    .filter(({ id }) => conf.voters.includes(id) || conf.votersOutgoing.includes(id))
    .filter(({ node }) => !region.forcedWithout.includes(node));
  const holders = survivors.filter((peer) => onDisk(peer, entry)).map(({ node }) => node);
  return holders.length === survivors.length
    ? null
    : { holders, voters: survivors.map(({ id }) => id) };
}

function tooFew({ byId }: RegionPast, voters: readonly number[], entry: Entry) {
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

export function onDisk({ disk }: PeerPast, entry: Entry): boolean {
  if (entry.index <= disk.base) return true;
  const held = disk.at(entry.index);
  return held !== undefined && sameEntry(held, entry);
}
