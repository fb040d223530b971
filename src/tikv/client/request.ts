// Defines the requests that a client accepts and the outcomes that it can report.

import type { Bytes } from '../../base/bytes.ts';
import type { StoreId } from '../ids.ts';
import type { KeySpace } from '../raftstore/key-space.ts';
import type { RawPair } from '../raftstore/message.ts';
import type { Doubt, Failure } from './failure.ts';

/**
 * Requests that need no transaction. Keys and values are the user's bytes. The keys are raw, unless `space` is `txn`.
 */
export type PlainRequest =
  | { readonly type: 'put'; readonly key: Bytes; readonly value: Bytes; readonly space?: 'txn' }
  | { readonly type: 'get'; readonly key: Bytes; readonly read?: ReadPath; readonly space?: 'txn' }
  | { readonly type: 'delete'; readonly key: Bytes; readonly space?: 'txn' }
  /** Scans `from` ≤ key < `to`. An empty `to` means no upper bound. */
  | {
      readonly type: 'scan';
      readonly from: Bytes;
      readonly to: Bytes;
      readonly limit: number;
      readonly read?: ReadPath;
      /** Scans the same range backward, from its end. */
      readonly reverse?: true;
      readonly keyOnly?: true;
      readonly space?: 'txn';
    }
  /** A batch becomes one request per Region. Each request is atomic, but the whole batch is not. */
  | { readonly type: 'batch-put'; readonly pairs: readonly RawPair[] }
  | { readonly type: 'batch-get'; readonly keys: readonly Bytes[] }
  | { readonly type: 'batch-delete'; readonly keys: readonly Bytes[] }
  /**
   * Deletes `from` ≤ key < `to`, one Region at a time. An empty `to` means no upper bound. With `space: 'txn'`, it
   * deletes transactional keys with all their versions.
   */
  | {
      readonly type: 'delete-range';
      readonly from: Bytes;
      readonly to: Bytes;
      readonly space?: 'txn';
    }
  | {
      readonly type: 'cas';
      readonly key: Bytes;
      readonly previous: Bytes | null;
      readonly value: Bytes;
    };

/** A transaction's options. By default, it is optimistic and commits in two phases. */
export interface TxnMode {
  /** Keys are locked before they are written. */
  readonly pessimistic?: true;
  /** Each statement reads at a fresh timestamp. Only a pessimistic transaction can ask for this. */
  readonly readCommitted?: true;
  /** Async commit: if the transaction is small enough, it commits as soon as every key is locked. */
  readonly asyncCommit?: true;
  /** One-phase commit: the transaction commits with a single request if it fits in one. */
  readonly onePc?: true;
  /** Makes the transaction read-only, reading at this timestamp. */
  readonly at?: number;
}

/** The protocol by which a transaction actually committed. */
export type CommitPath = '2pc' | 'async' | '1pc';

/**
 * A client is a session with at most one open transaction. While one is open, `put`, `get`, `delete` and `scan` belong to
 * it and are reported as `txn-…`. The `txn-…` forms can also be requested directly, but are refused if no transaction is
 * open.
 */
export type TxnClientRequest =
  /** If `name` is null, the client chooses one. */
  | ({ readonly type: 'begin'; readonly name: string | null } & TxnMode)
  /** `name` must be null or match the open transaction. A `stepwise` commit pauses at each step. */
  | { readonly type: 'commit'; readonly name: string | null; readonly stepwise?: true }
  | { readonly type: 'rollback'; readonly name: string | null }
  | { readonly type: 'txn-put'; readonly key: Bytes; readonly value: Bytes }
  | { readonly type: 'txn-get'; readonly key: Bytes; readonly read?: ReadPath }
  | { readonly type: 'txn-delete'; readonly key: Bytes }
  | {
      readonly type: 'txn-scan';
      readonly from: Bytes;
      readonly to: Bytes;
      readonly limit: number;
      readonly read?: ReadPath;
      /** Scans the newest data and locks the keys that it finds, like `SELECT … FOR UPDATE`. */
      readonly forUpdate?: true;
    }
  /** Writes a key that must not exist yet. A pessimistic transaction checks this at once, an optimistic one at commit. */
  | { readonly type: 'insert'; readonly key: Bytes; readonly value: Bytes }
  | {
      readonly type: 'lock';
      /** There must be at least one key. */
      readonly keys: readonly Bytes[];
      /** Milliseconds to wait for other transactions' locks. 0 means no wait, and null means no limit. */
      readonly wait: number | null;
      readonly onlyIfExists?: true;
    };

/** Requests that need no open transaction, but also work while one is open. */
export type SnapshotRequest =
  /** Reads several keys at one timestamp. If `at` is null, it uses the open transaction's timestamp, or else a fresh one. */
  | {
      readonly type: 'read';
      readonly keys: readonly Bytes[];
      readonly at: number | null;
      readonly read?: ReadPath | StalePath;
    }
  /**
   * Runs garbage collection. With a null `safePoint`, it collects versions that are older than the GC life time and
   * predate every open transaction.
   */
  | { readonly type: 'gc'; readonly safePoint: number | null };

/**
 * How a read is served: by the leader under a valid lease, by the leader after asking a majority, or by the replica on a
 * given store after getting a read index from the leader. A null store means the nearest one.
 */
export type ReadPath =
  | { readonly type: 'lease' | 'read-index' }
  | { readonly type: 'replica'; readonly store: StoreId | null };

/**
 * Options for a stale read, which a replica serves by itself if its safe-ts allows. Otherwise the leader serves it. A
 * stale read is never part of a transaction.
 */
export interface StalePath {
  readonly type: 'stale';
  /** Null means the nearest replica. */
  readonly store: StoreId | null;
  /** How far in the past to read, unless the request specifies a timestamp. */
  readonly agoMs: number;
  /** If true, the read is as fresh as the replica allows, and at most `agoMs` in the past. */
  readonly isBound: boolean;
}

/** A transfer that runs as its own transaction. It reads and writes both accounts, and retries after a conflict. */
export type MoveRequest = {
  readonly type: 'move';
  readonly amount: number;
  readonly from: Bytes;
  readonly to: Bytes;
  /** The transaction's name. Without one, the client chooses a name. Retries after a conflict get a number appended. */
  readonly name?: string;
} & Omit<TxnMode, 'at' | 'readCommitted'>;

export type ClientRequest = PlainRequest | TxnClientRequest | SnapshotRequest | MoveRequest;

/** A plain request on transactional keys, which runs as a transaction of its own. */
export type AutocommitRequest = BasicRequest & { readonly space: 'txn' };

const BASIC_TYPES = ['put', 'get', 'delete', 'scan'] as const;

/** The four requests that work on both kinds of keys, inside and outside a transaction. */
export type BasicRequest = Extract<PlainRequest, { type: (typeof BASIC_TYPES)[number] }>;

export const isBasic = (request: ClientRequest): request is BasicRequest =>
  (BASIC_TYPES as readonly string[]).includes(request.type);

export const isPlain = (request: ClientRequest): request is PlainRequest =>
  isBasic(request) || isRawOnly(request);

export const isAutocommit = (request: ClientRequest): request is AutocommitRequest =>
  isBasic(request) && request.space === 'txn';

/** Returns the request without its choice of transactional keys, if it has one. */
export function withoutSpace(request: ClientRequest): ClientRequest {
  if (!isPlain(request) || !('space' in request)) return request;
  const { space: _space, ...plain } = request;
  return plain;
}

export const isLockingScan = (request: ClientRequest): boolean =>
  request.type === 'txn-scan' && request.forUpdate === true;

/** The kind of the keys that a request reads or writes, once its client has placed it in or outside a transaction. */
export const spaceOfRequest = (request: ClientRequest): KeySpace =>
  isPlain(request) && !('space' in request) ? 'raw' : 'txn';

/** The keys that the request creates if they do not exist yet. */
export function keysCreatedBy(request: ClientRequest): readonly Bytes[] {
  if (request.type === 'batch-put') return request.pairs.map(([key]) => key);
  return 'value' in request ? [request.key] : [];
}

/** True for a raw request that has no meaning in a transaction, and is refused while one is open. */
export function isRawOnly(request: ClientRequest): boolean {
  if (request.type === 'scan') return request.reverse === true || request.keyOnly === true;
  return ['cas', 'batch-put', 'batch-get', 'batch-delete', 'delete-range'].includes(request.type);
}

/**
 * The outcome of an operation. `ok` means committed and applied, `failed` means that it definitely did not happen, and
 * `undetermined` means that the response was lost, so the client cannot know.
 */
export type ClientOutcome =
  | { readonly status: 'ok'; readonly result: ClientResult }
  | { readonly status: 'failed'; readonly why: Failure }
  | { readonly status: 'undetermined'; readonly why: Doubt };

export type ClientResult =
  | { readonly type: 'put' }
  | { readonly type: 'delete' }
  | { readonly type: 'get'; readonly value: Bytes | null }
  | { readonly type: 'scan'; readonly pairs: readonly (readonly [Bytes, Bytes])[] }
  /** The result of a key-only scan. */
  | { readonly type: 'keys'; readonly keys: readonly Bytes[] }
  | { readonly type: 'cas'; readonly succeeded: boolean; readonly previous: Bytes | null }
  | { readonly type: 'begin'; readonly name: string; readonly startTs: number }
  /** The write is buffered in the client until the commit, so no store knows of it yet. */
  | { readonly type: 'buffered' }
  /** `commitTs` is null if the transaction had nothing to write. */
  | {
      readonly type: 'commit';
      readonly startTs: number;
      readonly commitTs: number | null;
      readonly path: CommitPath;
    }
  /** The newest value of each locked key, or null if it has none. An optimistic transaction does not read the values. */
  | { readonly type: 'lock'; readonly values: readonly (readonly [Bytes, Bytes | null])[] }
  /** Only a stale read has `readTs`. */
  | {
      readonly type: 'read';
      readonly pairs: readonly (readonly [Bytes, Bytes])[];
      readonly readTs?: number;
    }
  | { readonly type: 'gc'; readonly safePoint: number; readonly deleted: number }
  | { readonly type: 'rollback'; readonly startTs: number }
  /** `balances` holds both accounts' balances after the transfer, in the order of the request. */
  | {
      readonly type: 'move';
      readonly startTs: number;
      readonly commitTs: number;
      readonly path: CommitPath;
      readonly balances: readonly (readonly [Bytes, Bytes])[];
    };
