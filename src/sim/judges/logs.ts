// Checks invariants R2, R3 and R4: Raft's Leader Append-Only, Log Matching and Leader Completeness properties.

import { phrase } from '../../base/phrase.ts';
import type { RaftPast, ElectedLeader, FirstCommit, RegionPast } from './raft-past.ts';
import { nodeLabel, judgeOf, type Finding, type Judge } from './judge.ts';
import { sameEntry, type TrackedEntry } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

export const leaderAppendOnly = (): Judge =>
  judgeOf({
    id: 'inv:R2',
    name: 'leader-append-only',
    reads: ['raft/appended', 'raft/truncated', 'raft/snapshot-restored'],
    find({ event, id }, past) {
      const peer = past.peer(event.region, id.node);
      if (peer?.role !== 'Leader') return null;
      const from = event.type === 'raft/snapshot-restored' ? peer.log.base + 1 : event.from;
      if (from > peer.log.last) return null;
      const { region, term } = peer;

      return {
        says:
          event.type === 'raft/appended'
            ? phrase(
                '{store} is the leader in term {term}, but replaced entry {from} of its own log.',
                { store: nodeLabel(id.node), term, from },
              )
            : phrase(
                '{store} is the leader in term {term}, but deleted entry {from} of its own log.',
                { store: nodeLabel(id.node), term, from },
              ),
        facts: { node: id.node, region, term, from, lastIndex: peer.log.last },
        witnesses: [past.region(region)?.leaders.get(term)?.by, peer.log.at(from)?.by],
      };
    },
  });

interface ChainedEntry extends Omit<TrackedEntry, 'by'> {
  /** The previous entry's term, or undefined if it is unknown. */
  readonly previous: number | undefined;
}

/**
 * Two logs match if entries with the same index and term have the same content and the same previous term. By induction,
 * all earlier entries then match too, so each new entry is compared only once.
 */
export const logMatching = (): Judge =>
  judgeOf({
    id: 'inv:R3',
    name: 'log-matching',
    reads: ['raft/appended', 'raftstore/peer-started'],
    find({ event, id }, past) {
      const started = event.type === 'raftstore/peer-started';
      const region = past.region(started ? event.region.id : event.region);
      if (region === undefined) return null;
      const entries = started ? event.log : event.entries;
      let previous = started ? undefined : region.peerOn(id.node)?.log.at(event.from - 1)?.term;
      for (let i = 0; i < entries.length; i++) {
        const { index, term, digest } = entries[i]!;
        const found = mismatch(region, id.node, { index, term, digest, previous });
        if (found !== null) return found;
        previous = term;
      }
      return null;
    },
  });

function mismatch(region: RegionPast, node: string, mine: ChainedEntry): Finding | null {
  const { index, term, previous } = mine;
  for (let i = 0; i < region.peers.length; i++) {
    const other = region.peers[i]!;
    if (other.node === node) continue;
    const theirs = other.log.at(index);
    if (theirs?.term !== term) continue;
    const before = other.log.at(index - 1);
    const isLinked = previous === undefined || before === undefined || before.term === previous;
    if (isLinked && theirs.digest === mine.digest) continue;
    const facts = { region: region.id, index, term, nodes: [node, other.node] };
    if (isLinked || theirs.digest !== mine.digest)
      return {
        says: phrase('{store} and {otherStore} have different entries {index} of term {term}.', {
          store: nodeLabel(node),
          otherStore: nodeLabel(other.node),
          index,
          term,
        }),
        facts,
        witnesses: [theirs.by],
      };
    return {
      says: phrase(
        'Entry {index} of term {term} follows an entry of term {previous} on {store} and one of term {beforeTerm} on {otherStore}.',
        {
          index,
          term,
          previous,
          store: nodeLabel(node),
          beforeTerm: before.term,
          otherStore: nodeLabel(other.node),
        },
      ),
      facts: { ...facts, previous: [previous, before.term] },
      witnesses: [theirs.by, before.by],
    };
  }
  return null;
}

/** Checks that a leader has all entries committed in earlier terms, even those that an old leader commits after the election. */
export const leaderCompleteness = (): Judge =>
  judgeOf({
    id: 'inv:R4',
    name: 'leader-completeness',
    reads: ['raft/became-leader', 'raft/committed'],
    find: (record, past) =>
      record.event.type === 'raft/became-leader'
        ? missingAtElection(record as RecordOf<'raft/became-leader'>, past)
        : committedAfterElection(record as RecordOf<'raft/committed'>, past),
  });

function missingAtElection(
  { event, id }: RecordOf<'raft/became-leader'>,
  past: RaftPast,
): Finding | null {
  const region = past.region(event.region);
  const peer = region?.peerOn(id.node);
  if (region === undefined || peer === undefined) return null;
  const { committed } = region;
  let last = committed.last;
  while ((committed.at(last)?.term ?? 0) >= event.term) last -= 1;
  // Skip the entries up to the peer's commit index, which the commit-stable check (R6) has already compared.
  for (let i = Math.max(peer.committed, peer.log.base, committed.base) + 1; i <= last; i++) {
    const known = committed.at(i);
    const mine = peer.log.at(i);
    if (known === undefined || (mine !== undefined && sameEntry(mine, known.entry))) continue;
    return missingEntryFinding(
      region.id,
      { term: event.term, node: id.node },
      { index: i, known, mine },
    );
  }
  return null;
}

function missingEntryFinding(
  region: number,
  leader: Pick<ElectedLeader, 'term' | 'node'>,
  missing: { index: number; known: Omit<FirstCommit, 'conf'>; mine: TrackedEntry | undefined },
): Finding {
  const { index, known, mine } = missing;
  const lacks = phrase(
    '{store} is the leader in term {term}, but lacks entry {index} of term {entryTerm}, which was committed in term {knownTerm}.',
    {
      store: nodeLabel(leader.node),
      term: leader.term,
      index,
      entryTerm: known.entry.term,
      knownTerm: known.term,
    },
  );
  return {
    says:
      mine === undefined
        ? lacks
        : phrase('{lacks} It has one of term {term} there.', { lacks, term: mine.term }),
    facts: {
      region,
      leader: leader.node,
      term: leader.term,
      index,
      entryTerm: known.entry.term,
      committedIn: known.term,
      found: mine?.term ?? null,
    },
    witnesses: [known.by, known.entry.by, mine?.by],
  };
}

/** Reports an entry that an old leader commits after the election of a newer leader that lacks it. */
function committedAfterElection(
  { event, id }: RecordOf<'raft/committed'>,
  past: RaftPast,
): Finding | null {
  const region = past.region(event.region);
  const peer = region?.peerOn(id.node);
  if (region === undefined || peer === undefined) return null;
  const { index } = event;
  if (region.lastLed <= peer.term || index <= region.committed.last) return null;
  const entry = peer.log.at(index);
  if (entry === undefined) return null;
  for (const leader of region.leaders.values()) {
    if (leader.term <= peer.term || !lacksEntry(region, leader, entry)) continue;
    const known = { entry, term: peer.term, by: leader.by };
    const mine = region.peerOn(leader.node)?.log.at(index);
    return missingEntryFinding(region.id, leader, { index, known, mine });
  }
  return null;
}

/** Whether this leader's log lacked the entry. False if that is no longer known. */
function lacksEntry(region: RegionPast, leader: ElectedLeader, entry: TrackedEntry): boolean {
  if (leader.lastIndex < entry.index) return true;
  const peer = region.peerOn(leader.node);
  if (peer?.role !== 'Leader' || peer.term !== leader.term) return false;
  const theirs = peer.log.at(entry.index);
  return theirs !== undefined && !sameEntry(theirs, entry);
}
