// One store's transaction layer without Raft, for tests, the model check and benchmarks. Each request is executed and
// applied immediately, and pessimistic locks go to disk. It is the smallest host that the engine can run on.

import { KvEngine } from '../../tikv/kv/engine.ts';
import { newConcurrencyManager } from '../../tikv/txn/concurrency.ts';
import { executeCommand } from '../../tikv/txn/execute-command.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import type { TxnResponse } from '../../tikv/txn/response.ts';
import type { CommandResult } from '../../tikv/txn/work.ts';

export class LocalStore {
  readonly engine: KvEngine;
  readonly concurrency = newConcurrencyManager();
  broken: readonly string[] = [];
  now = 0;
  isMaxTsSynced = true;

  constructor(engine = new KvEngine()) {
    this.engine = engine;
  }

  /** Returns what the command would do, without changing anything. */
  dryRun(request: TxnRequest): CommandResult {
    return executeCommand(this.engine.snapshot(), request, {
      concurrency: this.concurrency,
      range: { from: '', to: null },
      isMaxTsSynced: this.isMaxTsSynced,
      now: this.now,
      broken: this.broken,
    });
  }

  /** Executes the request to completion and applies its writes. If it takes several passes, returns the result of the last. */
  execute(request: TxnRequest): CommandResult {
    for (let step: TxnRequest = request; ;) {
      const result = this.dryRun(step);
      this.concurrency.maxTs = result.maxTs;
      this.engine.write(result.batch);
      if (result.next === null || result.response.type === 'refused') return result;
      step = result.next;
    }
  }

  ask<T extends TxnResponse['type']>(
    request: TxnRequest & { readonly type: T },
  ): Extract<TxnResponse, { type: T | 'refused' | 'wait' }> {
    return this.execute(request).response as Extract<TxnResponse, { type: T | 'refused' | 'wait' }>;
  }
}
