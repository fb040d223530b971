// Describes a journal record as evidence for an invariant violation. Unlike the text in the event list, these sentences
// need no knowledge of the cluster's state before the record.

import { t } from '../../../language/translate.ts';
import { type EventOfType, type JournalRecord, type LoomEvent } from '../../../sim/record.ts';
import { entriesWord, nodeName, shown } from '../../state/format.ts';
import { messageLabel } from '../network/message-label.ts';
import type { World } from '../../state/world.ts';
import { requestWords } from '../clients/request-words.ts';
import { tsWord, txnLabel } from '../transactions/txn-words.ts';

export interface RecordEvidence {
  readonly words: string;
  /** The index of the log entry involved, if any. */
  readonly index: number | null;
}

/** Describes a record. `world` only names transactions and timestamps, so it may be newer than the record. */
export function evidenceOf(world: World, { id, event }: JournalRecord): RecordEvidence {
  const node = nodeName(id.node);
  const words =
    nodeWords(event, node) ??
    transactionWords(world, event, node) ??
    regionWords(event, node) ??
    // For any other event, fall back to its type name.
    t('{node}: {label}', { node, label: event.type.replaceAll(/[/-]/g, ' ') });
  return { words, index: entryIndexOf(event) };
}

function entryIndexOf(event: LoomEvent): number | null {
  switch (event.type) {
    case 'raft/appended':
    case 'raft/truncated':
      return event.from;
    case 'raft/committed':
    case 'raft/persisted':
    case 'raftstore/persisted':
    case 'raftstore/applied':
    case 'raftstore/proposed':
      return event.index;
    case 'raftstore/peer-started':
      return event.lastIndex;
    default:
      return null;
  }
}

function nodeWords(event: LoomEvent, store: string): string | null {
  switch (event.type) {
    case 'pd/became-leader':
    case 'raft/became-leader':
      return t('{store} became the leader of term {term}', { store, term: event.term });
    case 'raft/became-candidate':
      return t('{store} became a candidate for term {term}', { store, term: event.term });
    case 'raft/became-follower':
      return t('{store} became a follower in term {term}', { store, term: event.term });
    case 'raft/voted':
      return event.granted
        ? t('{store} voted in term {term}', { store, term: event.term })
        : t('{store} refused to vote in term {term}', { store, term: event.term });
    case 'raft/appended': {
      const entries = entriesWord(event.from, event.entries.at(-1)?.index ?? event.from);
      return t('{store} appended {entries} to its log', { store, entries });
    }
    case 'raft/truncated':
      return t('{store} deleted its log from entry {index, number} on', {
        store,
        index: event.from,
      });
    case 'raft/committed':
      return t('{store} committed up to entry {index, number}', { store, index: event.index });
    case 'raft/persisted':
    case 'raftstore/persisted':
      return t('{store} had entry {index, number} on disk', { store, index: event.index });
    case 'raftstore/applied':
      return t('{store} applied entry {index, number}', { store, index: event.index });
    case 'raftstore/proposed': {
      const { index, client } = event;
      return t('{store} proposed entry {index, number} for {client}', { store, index, client });
    }
    case 'raftstore/peer-started':
      return t('{store} started with term {term} and its log up to entry {index, number}', {
        store,
        term: event.term,
        index: event.lastIndex,
      });
    case 'raftstore/hard-state-written':
      return t('{store} started to write term {term} and its vote to disk', {
        store,
        term: event.term,
      });
    case 'raftstore/lease-changed':
      return LEASES[event.state](store);
    case 'raftstore/read-served': {
      const { client, readIndex: index } = event;
      return t("{store} answered {client}'s read at entry {index, number}", {
        store,
        client,
        index,
      });
    }
    case 'raft/conf-changed':
      return t('{store} switched to {count, plural, one {# voter} other {# voters}}', {
        store,
        count: event.confState.voters.length,
      });
    case 'network/sent':
      return t('{from} sent to {to}: {label}', {
        from: nodeName(event.from),
        to: nodeName(event.to),
        label: messageLabel(event.message),
      });
    case 'node/killed':
      return t('{node} lost its power', { node: nodeName(event.node) });
    case 'disk/durable':
      return t('{node} finished a disk write', { node: store });
    default:
      return null;
  }
}

function plainWriteWords(
  { key: bytes, writeType, shortValue }: EventOfType<'mvcc/write-written'>,
  node: string,
): string {
  const key = shown(bytes);
  if (writeType === 'Delete') return t('{node} deleted {key}', { node, key });
  return shortValue === null
    ? t('{node} wrote {key}', { node, key })
    : t('{node} wrote {key} = {value}', { node, key, value: shown(shortValue) });
}

function transactionWords(world: World, event: LoomEvent, node: string): string | null {
  const key = 'key' in event && typeof event.key === 'string' ? shown(event.key) : '';
  const txn = 'startTs' in event && event.startTs !== null ? txnLabel(world, event.startTs) : '';
  switch (event.type) {
    case 'mvcc/lock-written':
      return t('{node} locked {key} for transaction {txn}', { node, key, txn });
    case 'mvcc/lock-removed':
      return t('{node} removed the lock on {key}', { node, key });
    case 'mvcc/write-written':
      if (event.isAutocommit) return plainWriteWords(event, node);
      return event.writeType === 'Rollback'
        ? t('{node} rolled back {key} for transaction {txn}', { node, key, txn })
        : t('{node} committed {key} for transaction {txn}', { node, key, txn });
    case 'mvcc/write-removed':
      return t('{node} removed the version of {key} at timestamp {ts}', {
        node,
        key,
        ts: tsWord(world, event.commitTs),
      });
    case 'mvcc/key-read':
      return event.readTs === 'max'
        ? t('{store} read the latest value of {key}', { store: node, key })
        : t('{store} read {key} at timestamp {ts}', {
            store: node,
            key,
            ts: tsWord(world, event.readTs),
          });
    case 'client/op-started':
      return t('{node} began to {operation}', { node, operation: requestWords(event.request) });
    case 'client/txn-begun':
      return t('{node} began transaction {txn}', { node, txn });
    case 'client/txn-ended':
      return t(
        '{node} reported that transaction {txn} {status, select, committed {had committed} failed {had failed} undetermined {might have committed} other {had rolled back}}',
        { node, txn, status: event.status },
      );
    case 'client/lock-settled':
      return t('{node} dealt with the lock of transaction {txn} on {key}', {
        node,
        key,
        txn: txnLabel(world, event.lockTs),
      });
    case 'raftstore/safe-ts-changed':
      return t('{node} set its safe-ts to {ts}', { node, ts: tsWord(world, event.safeTs) });
    case 'pd/safe-point-moved':
      return t('{node} moved the safe point', { node });
    case 'pd/tso-given':
      return t('{node} gave {to} a timestamp', { node, to: nodeName(event.to) });
    default:
      return null;
  }
}

function regionWords(event: LoomEvent, node: string): string | null {
  if (!('region' in event) || event.region === null) return null;
  const region = typeof event.region === 'number' ? event.region : event.region.id;
  switch (event.type) {
    case 'raft/read-index-requested':
      return t('{node} began to check its leadership for a read', { node });
    case 'raft/read-index-confirmed':
      return t('{node} allowed a read at entry {index, number}', { node, index: event.index });
    case 'raft/snapshot-restored':
    case 'raftstore/snapshot-installed':
      return t('{node} accepted a snapshot of Region {region}', { node, region });
    case 'raftstore/peer-created':
      return t('{node} created a replica of Region {region}', { node, region });
    case 'raftstore/peer-destroyed':
      return t('{node} destroyed its replica of Region {region}', { node, region });
    case 'raftstore/region-changed':
      return t('{node} applied a change to Region {region}', { node, region });
    case 'raftstore/region-split':
      return t('{node} split Region {region}', { node, region });
    case 'raftstore/merge-prepared':
      return t('{node} froze Region {region} for a merge', { node, region });
    case 'raftstore/merge-rolled-back':
      return t('{node} rolled back the merge of Region {region}', { node, region });
    case 'raftstore/region-merged':
      return t('{node} merged Region {source} into Region {region}', {
        node,
        region,
        source: event.source.id,
      });
    case 'pd/region-learned':
    case 'client/region-cached':
      return t('{node} updated its route to Region {region}', { node, region });
    default:
      return null;
  }
}

const LEASES = {
  valid: (store: string) => t("{store}'s lease became valid", { store }),
  suspect: (store: string) => t("{store}'s lease became suspect", { store }),
  none: (store: string) => t("{store}'s lease ended", { store }),
};
