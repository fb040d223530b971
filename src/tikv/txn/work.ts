// Holds the working state of one command: its reader, its pending changes, and the verdicts of the rules that it
// evaluated. A command never changes the store directly. It returns its effects, and the scheduler applies them. (TiKV:
// src/storage/txn/commands/mod.rs WriteContext, WriteResult)

import type { Bytes } from '../../base/bytes.ts';
import type { KvSnapshot, WriteBatch } from '../kv/engine.ts';
import type { MvccEvent } from '../mvcc/event.ts';
import { MvccReader } from '../mvcc/reader.ts';
import type { EncodedRange } from '../mvcc/scanner.ts';
import { plainTs, type Ts } from '../mvcc/timestamp.ts';
import { MvccTxn, type KeyLock, type ReleasedLock } from '../mvcc/txn.ts';
import { decide } from '../rules/decide.ts';
import type { Broken, Rule, Verdict } from '../rules/rule.ts';
import { raisedMaxTs, type ConcurrencyManager } from './concurrency.ts';
import { plainOf, type TxnError } from './error.ts';
import type { TxnEvent } from './event.ts';
import type { TxnRequest } from './request.ts';
import type { TxnResponse } from './response.ts';

/** The state of the store that a command may read, in addition to its snapshot. */
export interface TxnContext {
  readonly concurrency: Readonly<ConcurrencyManager>;
  /** The Region's range of encoded keys. Scans stop at its boundaries. */
  readonly range: EncodedRange;
  /** This is false on a new leader until it has raised its max_ts to a fresh timestamp from PD. */
  readonly isMaxTsSynced: boolean;
  /** The node's clock in microseconds, which is used for lock wait deadlines. */
  readonly now: number;
  readonly broken: Broken;
}

/** The effects of a command, listed in the order in which the scheduler applies them. */
export interface CommandResult {
  /** The store's new max_ts. It takes effect even if the batch is never applied. */
  readonly maxTs: Ts;
  /** These locks stay in the in-memory lock table until the batch is applied or fails. */
  readonly memoryLocks: readonly KeyLock[];
  /** The changes to propose to Raft as one log entry. */
  readonly batch: WriteBatch;
  /** Requests that are waiting for these locks wake up when the batch is applied. */
  readonly released: readonly ReleasedLock[];
  /** The client gets this response after the batch is applied. */
  readonly response: TxnResponse;
  /** The events that record the command's decisions in the journal. */
  readonly events: readonly (TxnEvent | MvccEvent)[];
  /** The request that continues an unfinished command after its batch is applied. */
  readonly next: TxnRequest | null;
}

/** The return value of a command's function. The rest of the `CommandResult` comes from its `Work`. */
export interface CommandOutput {
  readonly response: TxnResponse;
  readonly events: readonly (TxnEvent | MvccEvent)[];
  readonly next?: TxnRequest;
}

type RejectionType = Extract<TxnEvent['type'], `${string}-rejected`>;

export class Work {
  readonly context: TxnContext;
  readonly reader: MvccReader;
  readonly txn: MvccTxn;
  readonly verdicts: Verdict[] = [];
  #maxTs: Ts;

  constructor(snapshot: KvSnapshot, context: TxnContext, startTs: Ts) {
    this.context = context;
    this.reader = new MvccReader(snapshot);
    this.txn = new MvccTxn(startTs);
    this.#maxTs = context.concurrency.maxTs;
  }

  get broken(): Broken {
    return this.context.broken;
  }

  get maxTs(): Ts {
    return this.#maxTs;
  }

  raiseMaxTs(ts: Ts): void {
    this.#maxTs = raisedMaxTs(this.#maxTs, ts);
  }

  /** Returns whether the rule holds. The verdict goes into the command's event, unless `isJournaled` is false. */
  decide<Facts>(rule: Rule<Facts>, facts: NoInfer<Facts>, { isJournaled = true } = {}): boolean {
    const verdict = decide(rule, facts, this.broken);
    if (isJournaled) this.verdicts.push(verdict);
    return verdict.holds;
  }

  /** Discards the command's changes, and returns a refusal along with an event of the given type. */
  reject(
    request: TxnRequest,
    type: RejectionType,
    keys: readonly Bytes[],
    errors: readonly TxnError[],
  ): CommandOutput {
    this.txn.clear();
    const startTs = plainTs(this.txn.startTs);
    return {
      response: { type: 'refused', request: request.type, errors },
      events: [{ type, startTs, keys, errors: plainOf(errors), verdicts: this.verdicts }],
    };
  }
}
