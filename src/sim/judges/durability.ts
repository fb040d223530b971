// Checks invariants R11 and durable-ack: a node must persist data before it acknowledges it to others.

import { phrase, type Phrase } from '../../base/phrase.ts';
import { NONE, pushed } from '../../base/lists.ts';
import { isReplication } from '../../tikv/raft/message.ts';
import { isRawWrite, type KvResponse, type RaftMessage } from '../../tikv/raftstore/message.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { RecordId } from '../record-id.ts';
import { notOnDisks, notOnSurvivors } from './commits.ts';
import { announcedTerm, announcedVote, type RaftPast, type RegionPast } from './raft-past.ts';
import { nodeLabel, peerLabel, judgeOf, type Finding, type Judge, evictOldest } from './judge.ts';
import { sameEntry, type PeerPast } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

/** Checks that every term, vote or acknowledged entry in a Raft message is already on the sender's disk. */
export const persistBeforeReply = (): Judge =>
  judgeOf({
    id: 'inv:R11',
    name: 'persist-before-reply',
    reads: ['network/sent', 'raftstore/peer-started'],
    find({ event, id }, past) {
      if (event.type === 'raftstore/peer-started') return lostInRestart(event, id, past);
      if (event.message.type !== 'raft') return null;
      const region = past.region(event.message.regionId);
      const peer = region?.peerOn(id.node);
      // A peer created by a message stores nothing until it gets a snapshot.
      if (region === undefined || peer?.initialized !== true) return null;
      const { msgType, term } = event.message.message;
      const isTermDurable = isReplication(msgType) && term === peer.kept.term;
      const found = isTermDurable ? null : unpersistedHardState(region, peer, event.message);
      if (found !== null || msgType !== 'MsgAppendResponse') return found;
      return unpersistedEntry(region, peer, event.message);
    },
  });

/** Finds a term or vote that the message claims but the disk does not have. */
function unpersistedHardState(
  past: RegionPast,
  { node, region, kept }: PeerPast,
  envelope: RaftMessage,
): Finding | null {
  const { message } = envelope;
  const term = announcedTerm(envelope);
  const vote = announcedVote(message);
  const facts = { node, region, message: message.msgType, onDisk: kept.term };
  if (term !== null && term > kept.term)
    return {
      says: phrase('{store} sent {msgType} in term {term}, but its disk has term {keptTerm}.', {
        store: nodeLabel(node),
        msgType: message.msgType,
        term,
        keptTerm: kept.term,
      }),
      facts: { ...facts, term },
      witnesses: [],
    };
  if (vote === null || message.term !== kept.term || vote === kept.vote) return null;
  const store = nodeLabel(node);
  const candidate = peerLabel(past, vote);
  return {
    says:
      kept.vote === 0
        ? phrase(
            '{store} announced its vote for {vote} in term {term}, but its disk has no vote.',
            { store, vote: candidate, term: message.term },
          )
        : phrase(
            '{store} announced its vote for {vote} in term {term}, but its disk has a vote for {keptVote}.',
            { store, vote: candidate, term: message.term, keptVote: peerLabel(past, kept.vote) },
          ),
    facts: { ...facts, term: message.term, vote, voteOnDisk: kept.vote },
    witnesses: [],
  };
}

/** Finds an acknowledged entry that is missing from the disk, or that differs from the entry there. */
function unpersistedEntry(
  region: RegionPast,
  peer: PeerPast,
  envelope: RaftMessage,
): Finding | null {
  const { message } = envelope;
  const { index, term, reject, to } = message;
  if (reject === true || index <= peer.disk.base) return null;
  const stored = peer.disk.at(index);
  const facts = { node: peer.node, region: region.id, index, term, onDisk: peer.disk.last };
  if (stored === undefined)
    return {
      says: phrase('{store} acknowledged entry {index}, but its disk ends at entry {last}.', {
        store: nodeLabel(peer.node),
        index,
        last: peer.disk.last,
      }),
      facts,
      witnesses: [peer.log.at(index)?.by],
    };
  // Only the log of this term's leader says which entry is meant, so compare only if the recipient is that leader.
  const leader = region.byId.get(to);
  if (leader?.role !== 'Leader' || leader.term !== term) return null;
  const expected = leader.log.at(index);
  if (expected === undefined || sameEntry(stored, expected)) return null;
  return {
    says: phrase(
      '{store} acknowledged entry {index} of term {term}, but its disk has one of term {heldTerm}.',
      { store: nodeLabel(peer.node), index, term: expected.term, heldTerm: stored.term },
    ),
    facts: { ...facts, entryTerm: expected.term, entryTermOnDisk: stored.term },
    witnesses: [stored.by, expected.by],
  };
}

/** Detects a committed entry that was on the peer's disk before a restart and is now missing. */
function lostInRestart(
  { region: announced, firstIndex, log, peer: id }: RecordOf<'raftstore/peer-started'>['event'],
  { node }: RecordId,
  past: RaftPast,
): Finding | null {
  const region = past.region(announced.id);
  const peer = region?.peerOn(node);
  if (region === undefined || peer?.id !== id) return null;
  const index = Math.min(peer.disk.last, region.committed.last);
  const known = region.committed.at(index);
  const before = peer.disk.at(index);
  if (known === undefined || before === undefined || !sameEntry(before, known.entry)) return null;
  const found = log[index - firstIndex];
  if (index < firstIndex || (found !== undefined && sameEntry(found, before))) return null;
  return {
    says: phrase('{store} lost entry {index} in the restart. It was on disk and committed.', {
      store: nodeLabel(node),
      index,
    }),
    facts: { node, region: region.id, index, term: before.term, found: found?.term ?? null },
    witnesses: [before.by, known.by],
  };
}

interface Proposal {
  readonly client: string;
  readonly region: RegionId;
  readonly index: number;
  readonly term: number;
  readonly by: RecordId;
}

/** The maximum number of unanswered proposals to track. The oldest is evicted first. */
const PENDING_MAX = 10_000;

/** Checks that an acknowledged write would survive the failure of any minority of stores. */
export function durableAck(): Judge {
  /** The unanswered proposals, keyed by request id. Each has a list, because different clients may use the same id. */
  const pending = new Map<number, readonly Proposal[]>();
  return judgeOf({
    id: 'inv:durable-ack',
    name: 'durable-ack',
    reads: ['raftstore/proposed', 'network/sent'],
    skipsReplication: true,
    memory: { owed: pending },
    find({ event, id }, past) {
      if (event.type === 'raftstore/proposed') {
        const { region, index, term, client, request } = event;
        const others = pending.get(request) ?? NONE;
        pending.set(request, pushed(others, { client, region, index, term, by: id }));
        evictOldest(pending, PENDING_MAX);
        return null;
      }
      const { message, to } = event;
      if (message.type !== 'kv-response' && message.type !== 'txn-response') return null;
      const all = pending.get(message.id) ?? NONE;
      const proposal = all.findLast(({ client, by }) => client === to && by.node === id.node);
      if (all.length > 1)
        pending.set(
          message.id,
          all.filter((other) => other !== proposal),
        );
      else if (proposal !== undefined) pending.delete(message.id);
      if (!message.result.ok) return null;
      if (proposal !== undefined) return ackedEarly(proposal, { node: id.node, client: to }, past);
      // A transactional request may succeed without a proposal, because it can turn out to have nothing to write.
      if (message.type === 'txn-response' || !reportsWrite(message)) return null;
      return {
        says: phrase('{store} told {receiver} that its write is done, but never proposed it.', {
          store: nodeLabel(id.node),
          receiver: nodeLabel(to),
        }),
        facts: { node: id.node, client: to, call: message.id },
        witnesses: [],
      };
    },
  });
}

function reportsWrite({ result }: KvResponse): boolean {
  if (!result.ok) return false;
  const { response } = result;
  if (response.type === 'raw-cas') return response.succeeded;
  return isRawWrite(response);
}

function ackedEarly(
  { region: id, index, term, by }: Proposal,
  { node, client }: { node: string; client: string },
  past: RaftPast,
): Finding | null {
  const region = past.region(id);
  const peer = region?.peerOn(node);
  if (region === undefined || peer === undefined || index <= region.committed.base) return null;
  const facts = { node, client, region: id, index, term };
  const committed = region.committed.at(index);
  if (committed?.entry.term !== term)
    return {
      says: phrase(
        '{store} told {client} that its write is done, but entry {index} of term {term} is not committed.',
        { store: nodeLabel(node), client: nodeLabel(client), index, term },
      ),
      facts,
      witnesses: [by, committed?.by],
    };
  const check = committed.term === region.forcedTerm ? notOnSurvivors : notOnDisks;
  const copies = check(region, committed.conf, committed.entry);
  if (copies === null) return null;
  const shortfall = onlySomeHaveEntry(index, copies.holders.length, copies.voters.length);
  return {
    says: phrase('{store} told {client} that its write is done. {shortfall}', {
      store: nodeLabel(node),
      client: nodeLabel(client),
      shortfall,
    }),
    facts: { ...facts, ...copies },
    witnesses: [by, committed.by],
  };
}

function onlySomeHaveEntry(index: number, holders: number, voters: number): Phrase {
  if (holders === 0)
    return phrase('None of {voters} voters has its entry {index} on disk.', { voters, index });
  return holders === 1
    ? phrase('Only 1 of {voters} voters has its entry {index} on disk.', { voters, index })
    : phrase('Only {holders} of {voters} voters have its entry {index} on disk.', {
        holders,
        voters,
        index,
      });
}
