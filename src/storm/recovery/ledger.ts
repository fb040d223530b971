// Collects from the journal what is needed to check an unsafe recovery: what clients were told, what any replica applied,
// and which store each key was recovered from. All times are journal record numbers.

import type { Bytes } from '../../base/bytes.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ClientOutcome, ClientRequest } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { DescribedEntry, EntryContent } from '../../tikv/raftstore/event.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import { tracesIn, type MvccTrace } from './store-data.ts';

export type RawWrite = readonly [key: Bytes, value: Bytes | null];

export interface AppliedWrite {
  readonly value: Bytes | null;
  /** When the write was first appended to a log. */
  readonly logged: number;
  /** When a replica first applied the write. */
  readonly applied: number;
}

export interface ConfirmedWrite {
  readonly op: number;
  readonly key: Bytes;
  readonly value: Bytes | null;
  readonly started: number;
  readonly ended: number;
}

export interface LedgerTxn {
  readonly name: string;
  readonly client: NodeId;
  readonly startTs: number;
  readonly written: Set<Bytes>;
  primary: Bytes | null;
  /** When the client began to prewrite, or Infinity if it has not. */
  prewriting: number;
  /** When the client learned the outcome or died, or Infinity if the transaction is open. */
  ended: number;
  isConfirmed: boolean;
  /** Whether another client has seen the transaction as committed. */
  isSeenCommitted: boolean;
  /** The transaction's locks and records, each with the position at which a replica first applied it. */
  readonly traces: (MvccTrace & { readonly applied: number })[];
  /** When a replica first removed its lock from a key. */
  readonly unlocked: Map<Bytes, number>;
}

/** A key range that a recovery restored. */
export interface RestoredRange {
  readonly region: Region;
  /** The store that the range was recovered from, or null if it was recreated empty. */
  readonly from: NodeId | null;
}

export class RecoveryLedger {
  /** The writes of each raw key, in the order in which they took effect. */
  readonly applied = new Map<Bytes, AppliedWrite[]>();
  readonly confirmed: ConfirmedWrite[] = [];
  /** The journal record numbers at which operations ended. */
  readonly endings: number[] = [];
  readonly txns = new Map<number, LedgerTxn>();
  /** The key ranges that recoveries have restored, in order. */
  readonly restoredRanges: RestoredRange[] = [];
  /** The records that garbage collection has removed from some store, as `key commitTs`. */
  readonly collected = new Set<string>();
  /** Entries with raw writes, keyed by `region index digest`. `writes` is emptied when the first replica applies them. */
  readonly #entries = new Map<string, { writes: readonly RawWrite[]; readonly logged: number }>();
  /** The entry that each replica has at each log index, keyed by `store region index`. */
  readonly #entryIdsInLogs = new Map<string, string>();
  readonly #opStarts = new Map<number, number>();
  /** For each store and key, the transaction that locked it most recently. */
  readonly #lockHolders = new Map<string, LedgerTxn>();

  note({ event, id, n }: JournalRecord): void {
    switch (event.type) {
      case 'raftstore/entries-taken':
        return this.#log(id.node, event.region, event.entries, n);
      case 'raftstore/applied':
        if (event.refused !== true)
          this.#apply(`${event.region} ${event.index} ${event.digest}`, n);
        return;
      case 'raftstore/region-salvaged': {
        // Salvaging an outdated replica applies the rest of its log directly, so count those writes as applied.
        const { from, applied, tail, described: region } = event;
        for (let index = applied + 1; index <= applied + tail.length; index++)
          this.#apply(this.#entryIdsInLogs.get(`${id.node} ${from.id} ${index}`) ?? '', n, region);
        return void this.restoredRanges.push({ region, from: id.node });
      }
      case 'client/op-started':
        return void this.#opStarts.set(event.op, n);
      case 'client/op-ended': {
        const { op, request, outcome } = event;
        this.endings.push(n);
        const started = this.#opStarts.get(op) ?? 0;
        for (const [key, value] of writesConfirmed(request, outcome))
          this.confirmed.push({ op, key, value, started, ended: n });
        return;
      }
      case 'raftstore/leader-forced':
        return void this.restoredRanges.push({ region: event.described, from: id.node });
      case 'raftstore/region-recreated':
        return void this.restoredRanges.push({ region: event.described, from: null });
      case 'node/killed':
      case 'node/destroyed':
        for (const txn of this.txns.values())
          if (txn.client === event.node) txn.ended = Math.min(txn.ended, n);
        return;
      default:
        return this.#noteTxn({ event, id, n });
    }
  }

  #log(store: NodeId, region: number, entries: readonly DescribedEntry[], logged: number): void {
    for (const { index, digest, content } of entries) {
      const writes = writesLogged(content);
      const entryId = `${region} ${index} ${digest}`;
      this.#entryIdsInLogs.set(`${store} ${region} ${index}`, entryId);
      if (writes.length > 0 && !this.#entries.has(entryId))
        this.#entries.set(entryId, { writes, logged });
    }
  }

  #apply(entryId: string, applied: number, within?: Region): void {
    const entry = this.#entries.get(entryId);
    if (entry === undefined) return;
    const isInRange = ([key]: RawWrite) => !within || regionHolds(within, boundOf('raw', key));
    for (const [key, value] of entry.writes.filter(isInRange)) {
      const write = { value, logged: entry.logged, applied };
      this.applied.set(key, [...(this.applied.get(key) ?? []), write]);
    }
    entry.writes = entry.writes.filter((write) => !isInRange(write));
  }

  #noteTxn({ event, id, n }: Pick<JournalRecord, 'event' | 'id' | 'n'>): void {
    switch (event.type) {
      case 'client/txn-begun': {
        const { name, startTs } = event;
        this.txns.set(startTs, {
          name,
          client: id.node,
          startTs,
          written: new Set(),
          primary: null,
          prewriting: Infinity,
          ended: Infinity,
          isConfirmed: false,
          isSeenCommitted: false,
          traces: [],
          unlocked: new Map(),
        });
        return;
      }
      case 'client/txn-buffered':
        return void this.txns.get(event.startTs)?.written.add(event.key);
      case 'client/txn-prewriting':
        return this.#change(event.startTs, { primary: event.primary, prewriting: n });
      case 'client/txn-ended':
        return this.#change(event.startTs, { ended: n, isConfirmed: event.status === 'committed' });
      case 'mvcc/lock-written':
      case 'mvcc/write-written':
        for (const trace of tracesIn(event)) this.#noteTrace(trace, id.node, n);
        return;
      case 'mvcc/lock-removed': {
        const { unlocked } = this.#lockHolders.get(`${id.node} ${event.key}`) ?? {};
        if (unlocked?.has(event.key) === false) unlocked.set(event.key, n);
        return;
      }
      case 'mvcc/write-removed':
        return void this.collected.add(`${event.key} ${event.commitTs}`);
      case 'client/lock-settled':
        if (event.status === 'committed') this.#change(event.lockTs, { isSeenCommitted: true });
        return;
      default:
    }
  }

  #noteTrace(trace: MvccTrace, store: NodeId, applied: number): void {
    const txn = this.txns.get(trace.startTs);
    if (txn === undefined) return;
    if (trace.commitTs === 0) this.#lockHolders.set(`${store} ${trace.key}`, txn);
    const isSame = ({ key, kind, forUpdateTs }: MvccTrace): boolean =>
      key === trace.key && kind === trace.kind && forUpdateTs === trace.forUpdateTs;
    if (!txn.traces.some(isSame)) txn.traces.push({ ...trace, applied });
  }

  #change(startTs: number, changes: Partial<LedgerTxn>): void {
    const txn = this.txns.get(startTs);
    if (txn !== undefined) Object.assign(txn, changes);
  }
}

function writesLogged(content: EntryContent): readonly RawWrite[] {
  if (content.type === 'put') return [[content.key, content.value]];
  if (content.type === 'delete') return [[content.key, null]];
  return content.type === 'batch' ? content.writes : [];
}

function writesConfirmed(request: ClientRequest, outcome: ClientOutcome): readonly RawWrite[] {
  if (outcome.status !== 'ok') return [];
  if (outcome.result.type === 'cas' && !outcome.result.succeeded) return [];
  if (request.type === 'put' || request.type === 'cas') return [[request.key, request.value]];
  if (request.type === 'delete') return [[request.key, null]];
  return request.type === 'batch-put' ? request.pairs : [];
}
