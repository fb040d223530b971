// A record as evidence of a broken promise: a short sentence that needs no world around it, and what it is about.

import type { JournalRecord } from '../../sim/record.ts';
import { commas, entriesWord, nodeName } from '../state/format.ts';
import { messageLabel } from './message-label.ts';

export interface Witness {
  readonly words: string;
  /** The log entry that it is about. */
  readonly index: number | null;
}

const of = (words: string, index: number | null = null): Witness => ({ words, index });

/** What the record says of its node. */
export function witnessOf({ id, event }: JournalRecord): Witness {
  const me = nodeName(id.node);
  switch (event.type) {
    case 'raft/became-leader':
      return of(`${me} became the leader of term ${event.term}`);
    case 'raft/became-candidate':
      return of(`${me} became a candidate for term ${event.term}`);
    case 'raft/became-follower':
      return of(`${me} became a follower in term ${event.term}`);
    case 'raft/voted':
      return of(`${me} ${event.granted ? 'voted' : 'refused to vote'} in term ${event.term}`);
    case 'raft/appended': {
      const last = event.entries.at(-1)?.index ?? event.from;
      return of(`${me} appended ${entriesWord(event.from, last)} to its log`, event.from);
    }
    case 'raft/truncated':
      return of(`${me} deleted its log from entry ${commas(event.from)} on`, event.from);
    case 'raft/committed':
      return of(`${me} committed up to entry ${commas(event.index)}`, event.index);
    case 'raft/persisted':
    case 'raftstore/persisted':
      return of(`${me} had entry ${commas(event.index)} on disk`, event.index);
    case 'raftstore/applied':
      return of(`${me} applied entry ${commas(event.index)}`, event.index);
    case 'raftstore/proposed':
      return of(`${me} proposed entry ${commas(event.index)} for ${event.client}`, event.index);
    case 'raftstore/peer-started':
      return of(
        `${me} started with term ${event.term} and its log up to entry ${commas(event.lastIndex)}`,
        event.lastIndex,
      );
    case 'raftstore/hard-state-written':
      return of(`${me} started to write term ${event.term} and its vote to disk`);
    case 'raftstore/lease-changed':
      return of(`${me}'s lease ${LEASES[event.state]}`);
    case 'raftstore/read-served':
      return of(`${me} answered ${event.client}'s read at entry ${commas(event.readIndex)}`);
    case 'raft/conf-changed':
      return of(`${me} switched to ${event.confState.voters.length} voters`);
    case 'network/sent':
      return of(
        `${nodeName(event.from)} sent to ${nodeName(event.to)}: ${messageLabel(event.message)}`,
      );
    case 'node/killed':
      return of(`${nodeName(event.node)} lost its power`);
    case 'disk/durable':
      return of(`${me} finished a disk write`);
    default:
      return of(`${me}: ${event.type.replace('/', ' ').replaceAll('-', ' ')}`);
  }
}

const LEASES = { valid: 'became valid', suspect: 'became suspect', none: 'ended' } as const;
