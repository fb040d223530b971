// The transaction and snapshot classes of the client API for user programs. (client-go: txnkv/transaction/txn.go,
// txnkv/txnsnapshot)
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import { bytesOf, textOf } from '../../base/bytes.ts';
import type { ClientRequest, CommitPath } from '../../tikv/client/request.ts';
import { answerOf, type Answer, type RequestResult } from './answer.ts';
import { checkArguments, optionsRefusal } from './options.ts';
import { pairsOf, textOfValue, type Pair } from './raw-client.ts';

export interface Committed {
  /** Null if there was nothing to write. */
  readonly commitTs: number | null;
  readonly path: CommitPath;
}

export interface LockOptions {
  /** Milliseconds to wait for other transactions' locks. 0 means no waiting, and the default is no limit. */
  readonly wait?: number;
  readonly onlyIfExists?: boolean;
}

export class Transaction {
  static {
    checkArguments(this.prototype, {
      get: ['key'],
      batchGet: ['keys'],
      scan: ['from', 'to', 'limit'],
      set: ['key', 'value'],
      insert: ['key', 'value'],
      delete: ['key'],
      lockKeys: ['keys', 'options'],
      commit: [],
      rollback: [],
    });
  }

  readonly #client: (request: ClientRequest) => Promise<RequestResult>;
  /** Set after commit or rollback, so that later calls cannot reach a newer transaction on the same client node. */
  #isOver = false;
  /** The start timestamp from PD. All reads use it, except under read committed. */
  readonly startTs: number;

  /** `client` sends a request through the client node on which the transaction is open. */
  constructor(client: (request: ClientRequest) => Promise<RequestResult>, startTs: number) {
    this.#client = client;
    this.startTs = startTs;
  }

  async #send(request: ClientRequest): Promise<RequestResult> {
    return this.#isOver
      ? { ok: false, reason: 'This transaction is over. Begin another one.' }
      : this.#client(request);
  }

  async #end(type: 'commit' | 'rollback'): Promise<RequestResult> {
    const response = this.#send({ type, name: null });
    this.#isOver = true;
    return response;
  }

  /** The value is null if the key does not exist in this transaction's view. */
  async get(key: string): Promise<Answer<string | null>> {
    const response = await this.#send({ type: 'txn-get', key: bytesOf(key) });
    return answerOf(response, 'get', ({ value }) => textOfValue(value));
  }

  async batchGet(keys: readonly string[]): Promise<Answer<Pair[]>> {
    const response = await this.#send({ type: 'read', keys: keys.map(bytesOf), at: null });
    return answerOf(response, 'read', ({ pairs }) => pairsOf(pairs));
  }

  /** Scans from `from` up to, but not including, `to`. An empty `to` means no upper bound. */
  async scan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const range = { from: bytesOf(from), to: bytesOf(to), limit };
    const response = await this.#send({ type: 'txn-scan', ...range });
    return answerOf(response, 'scan', ({ pairs }) => pairsOf(pairs));
  }

  /** Buffers a write until the transaction commits. */
  async set(key: string, value: string): Promise<Answer<void>> {
    const response = await this.#send({
      type: 'txn-put',
      key: bytesOf(key),
      value: bytesOf(value),
    });
    return answerOf(response, 'buffered', () => undefined);
  }

  /** Like `set`, but the key must not already exist. */
  async insert(key: string, value: string): Promise<Answer<void>> {
    const response = await this.#send({ type: 'insert', key: bytesOf(key), value: bytesOf(value) });
    return answerOf(response, 'buffered', () => undefined);
  }

  async delete(key: string): Promise<Answer<void>> {
    const response = await this.#send({ type: 'txn-delete', key: bytesOf(key) });
    return answerOf(response, 'buffered', () => undefined);
  }

  /**
   * Locks the keys now, in a pessimistic transaction. Returns their newest values, with null for a key that does not
   * exist.
   */
  async lockKeys(
    keys: readonly string[],
    options: LockOptions = {},
  ): Promise<Answer<(readonly [key: string, value: string | null])[]>> {
    const problem = optionsRefusal('lockKeys', options, {
      wait: 'number',
      onlyIfExists: 'boolean',
    });
    if (problem !== null) return problem;
    const { wait, onlyIfExists = false } = options;
    const response = await this.#send({
      type: 'lock',
      keys: keys.map(bytesOf),
      wait: wait ?? null,
      ...(onlyIfExists && { onlyIfExists }),
    });
    return answerOf(response, 'lock', ({ values }) =>
      values.map(([key, value]) => [textOf(key), textOfValue(value)] as const),
    );
  }

  async commit(): Promise<Answer<Committed>> {
    const response = await this.#end('commit');
    return answerOf(response, 'commit', ({ commitTs, path }) => ({ commitTs, path }));
  }

  async rollback(): Promise<Answer<void>> {
    const response = await this.#end('rollback');
    return answerOf(response, 'rollback', () => undefined);
  }
}

/** Reads at a fixed timestamp. A snapshot does not need to be closed. */
export class Snapshot {
  static {
    checkArguments(this.prototype, {
      get: ['key'],
      batchGet: ['keys'],
      scan: ['from', 'to', 'limit'],
    });
  }

  readonly #read: (keys: readonly string[]) => Promise<RequestResult>;
  readonly #begin: () => Promise<Answer<Transaction>>;

  /** `begin` starts a read-only transaction at the same timestamp. */
  constructor(
    read: (keys: readonly string[]) => Promise<RequestResult>,
    begin: () => Promise<Answer<Transaction>>,
  ) {
    this.#read = read;
    this.#begin = begin;
  }

  /** Reads a key. The value is null if the key did not exist at the snapshot's timestamp. */
  async get(key: string): Promise<Answer<string | null>> {
    const found = await this.batchGet([key]);
    return found.ok ? { ok: true, value: found.value[0]?.[1] ?? null } : found;
  }

  /** Returns the key-value pairs for the keys that existed at the snapshot's timestamp. */
  async batchGet(keys: readonly string[]): Promise<Answer<Pair[]>> {
    return answerOf(await this.#read(keys), 'read', ({ pairs }) => pairsOf(pairs));
  }

  async scan(from: string, to: string, limit: number): Promise<Answer<Pair[]>> {
    const begun = await this.#begin();
    if (!begun.ok) return begun;
    const found = await begun.value.scan(from, to, limit);
    await begun.value.rollback();
    return found;
  }
}
