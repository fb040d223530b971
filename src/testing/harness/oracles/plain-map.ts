// Predicts a script's reads with a plain map that holds both kinds of keys as one. It sees only what clients ask and
// what they are told. A write that is under way, or whose outcome is unknown, adds a value that a read may return.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import {
  spaceOfRequest,
  type ClientOutcome,
  type ClientRequest,
} from '../../../tikv/client/request.ts';

type Value = Bytes | null;
type Writes = Map<Bytes, Value>;
type Possible = Map<Bytes, Set<Value>>;

interface Transaction {
  readonly snapshot: Possible;
  readonly writes: Writes;
}

export class PlainMap {
  readonly problems: string[] = [];
  readCount = 0;
  readonly #values: Writes = new Map();
  /** The writes that may take effect at any time, by operation. */
  readonly #doubtful = new Map<number, Writes>();
  /** Every value that each key could have had since an open operation began. */
  readonly #windows = new Map<number, Possible>();
  readonly #transactions = new Map<string, Transaction>();

  take({ id: { node }, event }: JournalRecord): void {
    if (event.type === 'client/op-started') {
      this.#windows.set(event.op, new Map());
      this.#doubtful.set(event.op, writesOf(event.request));
    } else if (event.type === 'client/txn-begun')
      this.#transactions.set(node, {
        snapshot: structuredClone(this.#windows.get(event.op) ?? new Map()),
        writes: new Map(),
      });
    else if (event.type === 'client/txn-buffered')
      this.#transactions.get(node)?.writes.set(event.key, event.value);
    else if (event.type === 'client/txn-prewriting')
      this.#doubtful.set(event.op, this.#transactions.get(node)?.writes ?? new Map());
    else if (event.type === 'client/txn-ended' && event.status === 'failed')
      this.#doubtful.delete(event.op);
    else if (event.type === 'client/op-ended')
      this.#end(node, event.op, event.request, event.outcome);
    else return;
    for (const window of this.#windows.values())
      for (const writes of [this.#values, ...this.#doubtful.values()])
        for (const [key, value] of writes) {
          const known = window.get(key) ?? new Set<Value>([this.#values.get(key) ?? null]);
          window.set(key, known.add(value));
        }
  }

  #end(client: string, op: number, request: ClientRequest, outcome: ClientOutcome): void {
    const window = this.#windows.get(op) ?? new Map();
    this.#windows.delete(op);
    if (outcome.status === 'undetermined') return;
    const writes = this.#doubtful.get(op) ?? new Map();
    this.#doubtful.delete(op);
    if (outcome.status === 'failed') return;
    for (const [key, value] of writes) {
      // A write that overlaps with another of the same key may have taken effect first.
      const earlier = this.#values.get(key) ?? null;
      if ((window.get(key)?.size ?? 0) > 2) this.#doubtful.set(-op, new Map([[key, earlier]]));
      this.#values.set(key, value);
    }
    // A raw key has no versions, so once it is deleted, earlier snapshots lack it too.
    if (request.type === 'delete' && spaceOfRequest(request) === 'raw')
      for (const { snapshot } of this.#transactions.values()) snapshot.get(request.key)?.add(null);
    const txn = request.type.startsWith('txn-') ? this.#transactions.get(client) : undefined;
    const possible = txn?.snapshot ?? window;
    for (const [key, value] of readsOf(request, outcome.result, [...possible.keys()])) {
      this.readCount += 1;
      const own = txn?.writes.get(key);
      const expected = own === undefined ? [...(possible.get(key) ?? [null])] : [own];
      if (!expected.includes(value))
        this.problems.push(`Operation ${op} read ${key} = ${value}, not ${expected.join(' or ')}.`);
    }
  }
}

function writesOf(request: ClientRequest): Writes {
  if (request.type === 'put') return new Map([[request.key, request.value]]);
  if (request.type === 'delete') return new Map([[request.key, null]]);
  return new Map(request.type === 'batch-put' ? request.pairs : []);
}

/** Returns the value that the request found for each key that it covers. */
function readsOf(
  request: ClientRequest,
  result: (ClientOutcome & { status: 'ok' })['result'],
  known: readonly Bytes[],
): Writes {
  if (result.type === 'get' && 'key' in request) return new Map([[request.key, result.value]]);
  if (!('pairs' in result)) return new Map();
  const asked =
    'limit' in request
      ? known.filter((key) => isInRange(key, request))
      : 'keys' in request
        ? request.keys
        : [];
  return new Map<Bytes, Value>([...asked.map((key) => [key, null] as const), ...result.pairs]);
}
