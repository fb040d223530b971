// Checks invariants R1 and R9: at most one leader per term, terms that never decrease, and one vote per term.

import { phrase } from '../../base/phrase.ts';
import type { RaftMessage } from '../../tikv/raftstore/message.ts';
import { announcedVote, type RaftPast } from './raft-past.ts';
import { nodeLabel, peerLabel, judgeOf, type Finding, type Judge } from './judge.ts';
import type { PeerPast } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

/** Checks that a Region has at most one leader per term, comparing each new leader with all past ones. */
export const electionSafety = (): Judge =>
  judgeOf({
    id: 'inv:R1',
    name: 'election-safety',
    reads: ['raft/became-leader'],
    find({ event, id }, past) {
      const { region, term } = event;
      const first = past.region(region)?.leaders.get(term);
      if (first === undefined || first.node === id.node) return null;
      return {
        says: phrase(
          '{store} and {otherStore} both became leader of Region {region} in term {term}.',
          { store: nodeLabel(first.node), otherStore: nodeLabel(id.node), region, term },
        ),
        facts: { region, term, leaders: [first.node, id.node] },
        witnesses: [first.by],
      };
    },
  });

const TERM_EVENTS = [
  'raft/became-follower',
  'raft/became-pre-candidate',
  'raft/became-candidate',
  'raft/became-leader',
  'raft/voted',
  'raftstore/peer-started',
  'network/sent',
] as const;

type TermRecord = RecordOf<(typeof TERM_EVENTS)[number]>;

/** Checks that terms never decrease and that a peer votes once per term. A restart may lose an unsent term or vote. */
export const termMonotonic = (): Judge =>
  judgeOf({
    id: 'inv:R9',
    name: 'term-monotonic',
    reads: TERM_EVENTS,
    skipsReplication: true,
    find: (record, past) => {
      const peer = peerOf(record, past);
      return peer === undefined ? null : termFinding(record, peer, past);
    },
  });

function peerOf({ event, id }: TermRecord, past: RaftPast): PeerPast | undefined {
  if (event.type === 'network/sent')
    return event.message.type === 'raft' ? past.peer(event.message.regionId, id.node) : undefined;
  const region = event.type === 'raftstore/peer-started' ? event.region.id : event.region;
  return past.peer(region, id.node);
}

function termFinding({ event }: TermRecord, peer: PeerPast, past: RaftPast): Finding | null {
  switch (event.type) {
    case 'raftstore/peer-started':
      return event.peer === peer.id ? lostHardState(event, peer, past) : null;
    case 'network/sent':
      return event.message.type === 'raft' ? announcedTwice(event.message, peer, past) : null;
    case 'raft/voted': {
      const { candidate, term } = event;
      const isSecondVote = event.granted && !event.pre && term === peer.term && peer.vote !== 0;
      return isSecondVote && peer.vote !== candidate
        ? votedTwice(peer, term, candidate, past)
        : null;
    }
    case 'raft/became-candidate':
      if (event.term === peer.term && peer.vote !== 0 && peer.vote !== peer.id)
        return votedTwice(peer, event.term, peer.id, past);
      return termRegression(peer, event.term);
    default:
      return termRegression(peer, event.term);
  }
}

function termRegression(peer: PeerPast, term: number): Finding | null {
  if (term >= peer.term) return null;
  return {
    says: phrase('{store} went back from term {term} to term {otherTerm}.', {
      store: nodeLabel(peer.node),
      term: peer.term,
      otherTerm: term,
    }),
    facts: { node: peer.node, region: peer.region, before: peer.term, term },
    witnesses: [peer.startedBy],
  };
}

function votedTwice(peer: PeerPast, term: number, candidate: number, past: RaftPast): Finding {
  return {
    says: phrase('{store} voted for {candidate} in term {term}, after it had voted for {vote}.', {
      store: nodeLabel(peer.node),
      candidate: peerLabel(past.region(peer.region), candidate),
      term,
      vote: peerLabel(past.region(peer.region), peer.vote),
    }),
    facts: { node: peer.node, region: peer.region, term, first: peer.vote, second: candidate },
    witnesses: [peer.startedBy],
  };
}

/** Reports a restart after which the disk lacks a term or vote that the peer had already sent. */
function lostHardState(
  event: Extract<TermRecord['event'], { type: 'raftstore/peer-started' }>,
  peer: PeerPast,
  past: RaftPast,
): Finding | null {
  const { term, vote } = event;
  const { toldTerm: sentTerm, toldVote: sentVote, node, region } = peer;
  if (sentTerm !== null && term < sentTerm.term)
    return {
      says: phrase(
        '{store} restarted in term {term}, but had already sent messages in term {saidTerm}.',
        { store: nodeLabel(node), term, saidTerm: sentTerm.term },
      ),
      facts: { node, region, before: sentTerm.term, term },
      witnesses: [sentTerm.by],
    };
  if (sentVote === null || term !== sentVote.term || vote === sentVote.vote) return null;
  const store = nodeLabel(node);
  const told = peerLabel(past.region(region), sentVote.vote);
  return {
    says:
      vote === 0
        ? phrase(
            '{store} restarted in term {term} and has no vote there, but had already announced its vote for {vote}.',
            { store, term, vote: told },
          )
        : phrase(
            '{store} restarted in term {term} and has voted for {vote} there, but had already announced its vote for {told}.',
            { store, term, vote: peerLabel(past.region(region), vote), told },
          ),
    facts: { node, region, term, first: sentVote.vote, second: vote },
    witnesses: [sentVote.by],
  };
}

function announcedTwice(
  envelope: RaftMessage,
  { node, region, toldVote: before, toldTerm: sentTerm }: PeerPast,
  past: RaftPast,
): Finding | null {
  const vote = announcedVote(envelope.message);
  const { term } = envelope.message;
  if (vote === null || before === null || before.term !== term || before.vote === vote) return null;
  return {
    says: phrase(
      '{store} announced its vote for {vote} in term {term}, after it had announced one for {earlier}.',
      {
        store: nodeLabel(node),
        vote: peerLabel(past.region(region), vote),
        term,
        earlier: peerLabel(past.region(region), before.vote),
      },
    ),
    facts: { node, region, term, first: before.vote, second: vote },
    witnesses: [before.by, sentTerm?.by],
  };
}
