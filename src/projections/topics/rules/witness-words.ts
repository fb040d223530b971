// A record as evidence of a broken promise: a short sentence that needs no world around it, and what it is about.

import { t } from '../../../language/translate.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { entriesWord, nodeName } from '../../state/format.ts';
import { messageLabel } from '../network/message-label.ts';

export interface Witness {
  readonly words: string;
  /** The log entry that it is about. */
  readonly index: number | null;
}

const of = (words: string, index: number | null = null): Witness => ({ words, index });

/** What the record says of its node. */
export function witnessOf({ id, event }: JournalRecord): Witness {
  const store = nodeName(id.node);
  switch (event.type) {
    case 'raft/became-leader':
      return of(t('{store} became the leader of term {term}', { store, term: event.term }));
    case 'raft/became-candidate':
      return of(t('{store} became a candidate for term {term}', { store, term: event.term }));
    case 'raft/became-follower':
      return of(t('{store} became a follower in term {term}', { store, term: event.term }));
    case 'raft/voted':
      return event.granted
        ? of(t('{store} voted in term {term}', { store, term: event.term }))
        : of(t('{store} refused to vote in term {term}', { store, term: event.term }));
    case 'raft/appended': {
      const entries = entriesWord(event.from, event.entries.at(-1)?.index ?? event.from);
      return of(t('{store} appended {entries} to its log', { store, entries }), event.from);
    }
    case 'raft/truncated':
      return of(
        t('{store} deleted its log from entry {index, number} on', { store, index: event.from }),
        event.from,
      );
    case 'raft/committed':
      return of(
        t('{store} committed up to entry {index, number}', { store, index: event.index }),
        event.index,
      );
    case 'raft/persisted':
    case 'raftstore/persisted':
      return of(
        t('{store} had entry {index, number} on disk', { store, index: event.index }),
        event.index,
      );
    case 'raftstore/applied':
      return of(
        t('{store} applied entry {index, number}', { store, index: event.index }),
        event.index,
      );
    case 'raftstore/proposed': {
      const { index, client } = event;
      return of(
        t('{store} proposed entry {index, number} for {client}', { store, index, client }),
        index,
      );
    }
    case 'raftstore/peer-started': {
      const { term, lastIndex: index } = event;
      return of(
        t('{store} started with term {term} and its log up to entry {index, number}', {
          store,
          term,
          index,
        }),
        index,
      );
    }
    case 'raftstore/hard-state-written':
      return of(
        t('{store} started to write term {term} and its vote to disk', { store, term: event.term }),
      );
    case 'raftstore/lease-changed':
      return of(LEASES[event.state](store));
    case 'raftstore/read-served': {
      const { client, readIndex: index } = event;
      return of(
        t("{store} answered {client}'s read at entry {index, number}", { store, client, index }),
      );
    }
    case 'raft/conf-changed':
      return of(
        t('{store} switched to {count, plural, one {# voter} other {# voters}}', {
          store,
          count: event.confState.voters.length,
        }),
      );
    case 'network/sent':
      return of(
        t('{from} sent to {to}: {label}', {
          from: nodeName(event.from),
          to: nodeName(event.to),
          label: messageLabel(event.message),
        }),
      );
    case 'node/killed':
      return of(t('{node} lost its power', { node: nodeName(event.node) }));
    case 'disk/durable':
      return of(t('{node} finished a disk write', { node: store }));
    default:
      // Any other event is named by its type, which is an identifier.
      return of(t('{node}: {label}', { node: store, label: event.type.replaceAll(/[/-]/g, ' ') }));
  }
}

const LEASES = {
  valid: (store: string) => t("{store}'s lease became valid", { store }),
  suspect: (store: string) => t("{store}'s lease became suspect", { store }),
  none: (store: string) => t("{store}'s lease ended", { store }),
};
