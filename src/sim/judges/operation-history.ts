// Builds the history of client operations for the linearizability checker, each with its start, end and result. An
// operation without a response may or may not have taken effect. Operations on transactional keys are included
// unless something else writes their key, because the history has no entries for transactions.

import { isInRange, type Bytes, type BytesRange } from '../../base/bytes.ts';
import {
  isAutocommit,
  isPlain,
  type ClientResult,
  type PlainRequest,
} from '../../tikv/client/request.ts';
import type { OutsideEvent, OutsideMessage } from '../../tikv/client/outside.ts';
import type { JournalRecord } from '../record.ts';
import type { OperationEntry, OpTiming } from './operation-entry.ts';
import { withoutLost } from './lost-operations.ts';
import { newAppliedOrder, noteApplied, noteLosses, type DataLoss } from './losses.ts';
import type { RecordOf } from './record-of.ts';
import { operationOf, clientResultOf } from './outside-operations.ts';

export type { OperationEntry } from './operation-entry.ts';

interface OpenOperation {
  readonly timed: Pick<OpTiming, 'op' | 'client' | 'call' | 'calledAt'>;
  readonly request: PlainRequest;
  /** Set for a request from an external program. */
  readonly message?: OutsideMessage;
}

/** Builds an operation history incrementally from journal records. */
export class OperationHistory {
  readonly #entries: OperationEntry[] = [];
  /** The open operations, keyed by client and operation number. */
  readonly #open = new Map<string, OpenOperation>();
  readonly #order = newAppliedOrder();
  readonly #losses: DataLoss[] = [];
  /** The transactional keys that transactions write, and the ranges that are deleted without one. */
  readonly #sharedKeys = new Set<Bytes>();
  readonly #sharedRanges: BytesRange[] = [];

  observe(records: readonly JournalRecord[]): void {
    for (const record of records) this.#take(record);
  }

  #take(record: JournalRecord): void {
    const { event, id, n, at } = record;
    switch (event.type) {
      case 'raftstore/applied':
        return noteApplied(this.#order, record as RecordOf<typeof event.type>);
      case 'client/txn-buffered':
        return void this.#sharedKeys.add(event.key);
      case 'raftstore/range-destroyed':
        return void this.#sharedRanges.push(event);
      case 'client/op-started': {
        const { op, request } = event;
        if (!isPlain(request)) return;
        if (request.type === 'delete-range' && request.space) this.#sharedRanges.push(request);
        const timed = { op, client: id.node, call: n, calledAt: at };
        this.#open.set(`${id.node} ${op}`, { timed, request });
        return;
      }
      case 'client/op-ended': {
        const key = `${id.node} ${event.op}`;
        const open = this.#open.get(key);
        if (open === undefined) return;
        this.#open.delete(key);
        const end = { return: n, returnedAt: at };
        const { outcome } = event;
        if (outcome.status === 'ok')
          return this.#add(entriesOf(open, { status: 'ok', ...end }, outcome.result));
        const status = outcome.status === 'failed' ? 'fail' : 'unknown';
        return this.#add(entriesOf(open, { status, ...end }, null));
      }
      case 'client/outside-sent': {
        const { op, message } = event;
        this.#noteOutsideWrites(message);
        const request = operationOf(message);
        const timed = { op, client: id.node, call: n, calledAt: at };
        if (request !== null) this.#open.set(`${id.node} ${op}`, { timed, request, message });
        return;
      }
      case 'client/outside-answered':
      case 'client/outside-unanswered':
        return this.#endOutside(`${id.node} ${event.op}`, event, { return: n, returnedAt: at });
      case 'node/killed':
      case 'node/destroyed':
      case 'node/panicked':
        for (const [key, open] of this.#open) {
          if (open.timed.client !== event.node) continue;
          this.#open.delete(key);
          this.#add(entriesOf(open, NO_END, null));
        }
        return;
      default:
        for (const loss of noteLosses(this.#order, record)) this.#losses.push(loss);
    }
  }

  #noteOutsideWrites(message: OutsideMessage): void {
    if (message.type === 'txn-request' && message.request.type === 'prewrite')
      for (const { key } of message.request.mutations) this.#sharedKeys.add(key);
  }

  #add(entries: readonly OperationEntry[]): void {
    for (const entry of entries) this.#entries.push(entry);
  }

  #endOutside(
    key: string,
    event: OutsideEvent,
    end: Pick<OpTiming, 'return' | 'returnedAt'>,
  ): void {
    const open = this.#open.get(key);
    if (open?.message === undefined) return;
    this.#open.delete(key);
    const result =
      'answer' in event && event.answer.type === 'kv-response' ? event.answer.result : null;
    if (result?.ok === true) {
      const request = operationOf(open.message, result.response) ?? open.request;
      const entries = entriesOf(
        { ...open, request },
        { status: 'ok', ...end },
        clientResultOf(result.response),
      );
      return this.#add(entries);
    }
    const isUnknown =
      'why' in event ? event.why === 'timed-out' : result?.error.type === 'UndeterminedResult';
    this.#add(entriesOf(open, { status: isUnknown ? 'unknown' : 'fail', ...end }, null));
  }

  /** Returns the entries in call order, without those lost in an unsafe recovery. Open operations count as unknown. */
  entries(): OperationEntry[] {
    const checked = this.#all().filter((entry) => !this.#isShared(entry));
    return this.#losses.reduce(withoutLost, checked);
  }

  /** Returns the entries that `entries` leaves out, because something else writes their transactional keys. */
  skipped(): OperationEntry[] {
    return this.#all().filter((entry) => this.#isShared(entry));
  }

  #all(): OperationEntry[] {
    const open = [...this.#open.values()].flatMap((each) => entriesOf(each, NO_END, null));
    return [...this.#entries, ...open].toSorted((a, b) => a.call - b.call);
  }

  #isShared(entry: OperationEntry): boolean {
    if (entry.space !== 'txn') return false;
    const { key } = entry;
    if (!('to' in entry))
      return this.#sharedKeys.has(key) || this.#sharedRanges.some((each) => isInRange(key, each));
    const range = { from: key, to: entry.to };
    return (
      this.#sharedRanges.some((each) => isInRange(key, each) || isInRange(each.from, range)) ||
      [...this.#sharedKeys].some((each) => isInRange(each, range))
    );
  }
}

const NO_END = { return: null, returnedAt: null, status: 'unknown' } as const;

export function operationHistoryOf(records: readonly JournalRecord[]): OperationEntry[] {
  const operationHistory = new OperationHistory();
  operationHistory.observe(records);
  return operationHistory.entries();
}

/** Converts a request to history entries, one per key for a batch. A key-only scan reveals no values, so it yields no entries. */
function entriesOf(
  { timed, request }: OpenOperation,
  end: Pick<OpTiming, 'return' | 'returnedAt' | 'status'>,
  result: ClientResult | null,
): OperationEntry[] {
  const { op, client, call, calledAt } = timed;
  const { returnedAt, status } = end;
  const entry = <const Fields>(fields: Fields): OpTiming & Fields => ({
    op,
    client,
    call,
    calledAt,
    return: end.return,
    returnedAt,
    status,
    ...(isAutocommit(request) && { space: request.space }),
    ...fields,
  });
  switch (request.type) {
    case 'put':
      return [entry({ operation: 'put', key: request.key, value: request.value })];
    case 'batch-put':
      return [...new Map(request.pairs)].map(([key, value]) =>
        entry({ operation: 'put', key, value }),
      );
    case 'delete':
      return [entry({ operation: 'delete', key: request.key, value: null })];
    case 'batch-delete':
      return request.keys.map((key) => entry({ operation: 'delete', key, value: null }));
    case 'delete-range': {
      const { from: key, to, space } = request;
      return space === 'txn' ? [] : [entry({ operation: 'delete-range', key, to, value: null })];
    }
    case 'get': {
      const value = result?.type === 'get' ? result.value : null;
      return [entry({ operation: 'get', key: request.key, value })];
    }
    case 'batch-get': {
      const found = new Map(result?.type === 'read' ? result.pairs : []);
      return request.keys.map((key) =>
        entry({ operation: 'get', key, value: found.get(key) ?? null }),
      );
    }
    case 'cas': {
      const { key, value, previous: expected } = request;
      const answer = result?.type === 'cas' ? result : null;
      const succeeded = answer?.succeeded ?? null;
      const found = answer?.previous ?? null;
      return [entry({ operation: 'cas', key, value, expected, succeeded, found })];
    }
    case 'scan': {
      const { from, to, limit, reverse, keyOnly } = request;
      if (keyOnly === true) return [];
      const found = result?.type === 'scan' ? result.pairs : null;
      // A backward scan that reached its limit is equivalent to a forward scan from its last key.
      const value = reverse === true ? (found?.toReversed() ?? null) : found;
      const key = reverse === true && value?.length === limit ? (value[0]?.[0] ?? from) : from;
      return [entry({ operation: 'scan', key, to, limit, value })];
    }
  }
}

/** The format id in saved operation histories. Changing it would break existing files. */
export const OPERATION_HISTORY_FORMAT = 'loom-history/1';

/** Serializes the history as a JSON object with the format and the entries, one per line. */
export function operationHistoryText(entries: readonly OperationEntry[]): string {
  const lines = entries.map((entry) => `  ${JSON.stringify(entry)}`).join(',\n');
  return `{ "format": "${OPERATION_HISTORY_FORMAT}", "entries": [\n${lines}\n] }\n`;
}
