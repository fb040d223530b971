// The history that clients saw, in the form that a linearizability checker needs: each operation with its call, its end
// and its answer. An operation without an answer may or may not have happened.

import type { Bytes } from '../../base/bytes.ts';
import { isRaw, type ClientResult, type RawClientRequest } from '../../tikv/client/request.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { JournalRecord } from '../record.ts';

/**
 * How it ended. `ok`: as `answer` says. `fail`: it certainly did not happen. `unknown`: it may take effect at any moment
 * after its call, even after the client gave up, or never.
 */
export type Status = 'ok' | 'fail' | 'unknown';

interface Timed {
  /** The recording's number of the operation. */
  readonly op: number;
  readonly client: NodeId;
  /** Positions in the journal. An operation that ended before another was called precedes it. */
  readonly call: number;
  /** Null: it has not ended. */
  readonly return: number | null;
  readonly calledAt: Micros;
  readonly returnedAt: Micros | null;
  readonly status: Status;
}

/** Keys and values are byte strings; null is no value. Answers are null unless the status is `ok`. */
export type HistoryEntry = Timed &
  (
    | { readonly operation: 'put'; readonly key: Bytes; readonly value: Bytes }
    | { readonly operation: 'delete'; readonly key: Bytes; readonly value: null }
    /** `value` is the answer: null for no such key, and if there was no answer. */
    | { readonly operation: 'get'; readonly key: Bytes; readonly value: Bytes | null }
    /** Writes `value` where the key holds `expected`; `found` is what it held. */
    | {
        readonly operation: 'cas';
        readonly key: Bytes;
        readonly value: Bytes;
        readonly expected: Bytes | null;
        readonly succeeded: boolean | null;
        readonly found: Bytes | null;
      }
    /** From `key` up to `to` (empty: no end). */
    | {
        readonly operation: 'delete-range';
        readonly key: Bytes;
        readonly to: Bytes;
        readonly value: null;
      }
    /** From `key` up to `to` (empty: no end), at most `limit` pairs. */
    | {
        readonly operation: 'scan';
        readonly key: Bytes;
        readonly to: Bytes;
        readonly limit: number;
        readonly value: readonly (readonly [Bytes, Bytes])[] | null;
      }
  );

interface Open {
  readonly timed: Pick<Timed, 'op' | 'client' | 'call' | 'calledAt'>;
  readonly request: RawClientRequest;
}

/** Collects a history from the records as they come. */
export class ClientHistory {
  readonly #entries: HistoryEntry[] = [];
  /** By client and operation. */
  readonly #open = new Map<string, Open>();

  observe(records: readonly JournalRecord[]): void {
    for (const record of records) this.#take(record);
  }

  #take({ event, id, n, at }: JournalRecord): void {
    switch (event.type) {
      case 'client/op-started': {
        const { op, request } = event;
        if (!isRaw(request)) return;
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
          this.#entries.push(...entriesOf(open, { ...end, status: 'ok' }, outcome.result));
        else {
          const status = outcome.status === 'failed' ? 'fail' : 'unknown';
          this.#entries.push(...entriesOf(open, { ...end, status }, null));
        }
        return;
      }
      case 'node/killed':
      case 'node/destroyed':
      case 'node/panicked':
        for (const [key, open] of this.#open) {
          if (open.timed.client !== event.node) continue;
          this.#open.delete(key);
          this.#entries.push(...entriesOf(open, NO_END, null));
        }
        return;
      default:
    }
  }

  /** In the order of their calls; what is still open is unknown so far. */
  entries(): HistoryEntry[] {
    const open = [...this.#open.values()].flatMap((each) => entriesOf(each, NO_END, null));
    return [...this.#entries, ...open].toSorted((a, b) => a.call - b.call);
  }
}

const NO_END = { return: null, returnedAt: null, status: 'unknown' } as const;

export function historyOf(records: readonly JournalRecord[]): HistoryEntry[] {
  const history = new ClientHistory();
  history.observe(records);
  return history.entries();
}

/** A batch has an entry for each key. A scan for keys only has none, because it does not say what a key holds. */
function entriesOf(
  { timed, request }: Open,
  end: Pick<Timed, 'return' | 'returnedAt' | 'status'>,
  result: ClientResult | null,
): HistoryEntry[] {
  const common = { ...timed, ...end };
  switch (request.type) {
    case 'put':
      return [{ ...common, operation: 'put', key: request.key, value: request.value }];
    case 'batch-put':
      return [...new Map(request.pairs)].map(([key, value]) => ({
        ...common,
        operation: 'put',
        key,
        value,
      }));
    case 'delete':
      return [{ ...common, operation: 'delete', key: request.key, value: null }];
    case 'batch-delete':
      return request.keys.map((key) => ({ ...common, operation: 'delete', key, value: null }));
    case 'delete-range': {
      const { from: key, to, space } = request;
      return space === 'txn'
        ? []
        : [{ ...common, operation: 'delete-range', key, to, value: null }];
    }
    case 'get': {
      const value = result?.type === 'get' ? result.value : null;
      return [{ ...common, operation: 'get', key: request.key, value }];
    }
    case 'batch-get': {
      const found = new Map(result?.type === 'read' ? result.pairs : []);
      return request.keys.map((key) => ({
        ...common,
        operation: 'get',
        key,
        value: found.get(key) ?? null,
      }));
    }
    case 'cas': {
      const { key, value, previous: expected } = request;
      const answer = result?.type === 'cas' ? result : null;
      const [succeeded, found] = [answer?.succeeded ?? null, answer?.previous ?? null];
      return [{ ...common, operation: 'cas', key, value, expected, succeeded, found }];
    }
    case 'scan': {
      const { from, to, limit, reverse, keyOnly } = request;
      if (keyOnly === true) return [];
      const found = result?.type === 'scan' ? result.pairs : null;
      // A backward scan that reached its limit says what a forward scan from its last key would have said.
      const value = reverse === true ? (found?.toReversed() ?? null) : found;
      const key = reverse === true && value?.length === limit ? (value[0]?.[0] ?? from) : from;
      return [{ ...common, operation: 'scan', key, to, limit, value }];
    }
  }
}

export const HISTORY_FORMAT = 'loom-history/1';

/** As a file: an object with the format and the entries, one a line. */
export function historyText(entries: readonly HistoryEntry[]): string {
  const lines = entries.map((entry) => `  ${JSON.stringify(entry)}`).join(',\n');
  return `{ "format": "${HISTORY_FORMAT}", "entries": [\n${lines}\n] }\n`;
}
