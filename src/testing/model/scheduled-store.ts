// One store with its scheduler, lock waits and deadlock detector, without Raft: batches are held until `apply` is called.

import { must } from '../../base/assert.ts';
import { KvEngine, type WriteBatch } from '../../tikv/kv/engine.ts';
import { cleanUpWaitFor, detect, newDeadlockDetector } from '../../tikv/txn/deadlock.ts';
import { newConcurrencyManager } from '../../tikv/txn/concurrency.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import type { TxnResponse } from '../../tikv/txn/response.ts';
import {
  finishCommand,
  newScheduler,
  passTime,
  refuseWait,
  runCommand,
  submit,
  type SchedulerConfig,
  type SchedulerStep,
} from '../../tikv/txn/scheduler.ts';

export class ScheduledStore {
  readonly engine = new KvEngine();
  concurrency = newConcurrencyManager();
  scheduler;
  detector;
  now = 0;
  broken: readonly string[] = [];
  /** The proposed batches that are not applied yet, in order. */
  readonly proposed: { readonly id: number; readonly batch: WriteBatch }[] = [];
  readonly answers = new Map<number, TxnResponse>();
  readonly events: SchedulerStep['events'] = [];
  #cookie = 0;

  constructor(config: Partial<SchedulerConfig> = {}) {
    this.scheduler = newScheduler({
      latchSlots: 64,
      pendingWritesMax: 32,
      waitForLockTimeout: 800_000,
      wakeUpDelay: 20_000,
      ...config,
    });
    this.detector = newDeadlockDetector(800_000);
  }

  /** Submits a request. Returns the key under which its response will appear in `answers`, or null if the store is too busy. */
  submit(request: TxnRequest): number | null {
    const cookie = ++this.#cookie;
    const step = submit(this.scheduler, request, cookie);
    if (step === null) return null;
    this.#carryOut(step);
    return cookie;
  }

  /** Applies the batch with this id, or by default the oldest one. */
  apply(id: number = must(this.proposed[0], 'a proposed batch').id): void {
    const at = this.proposed.findIndex((one) => one.id === id);
    const [taken] = this.proposed.splice(at, 1);
    this.engine.write(must(taken, `batch ${id}`).batch);
    this.#finish(id, true);
  }

  /** Discards a batch without applying it. */
  giveUp(id: number): void {
    const at = this.proposed.findIndex((one) => one.id === id);
    this.proposed.splice(at, 1);
    this.#finish(id, false);
  }

  applyAll(): void {
    while (this.proposed.length > 0) this.apply();
  }

  passTime(micros: number): void {
    this.now += micros;
    this.#carryOut(passTime(this.scheduler, this.now));
  }

  /** Submits a request, applies all proposed batches, and returns the response. */
  ask(request: TxnRequest): TxnResponse {
    const cookie = must(this.submit(request), 'room for the command');
    this.applyAll();
    return must(this.answers.get(cookie), `the answer to ${request.type}`);
  }

  /** Returns `ok`, the kind of error, or `waits`. */
  outcome(cookie: number | null): string {
    const response = cookie === null ? undefined : this.answers.get(cookie);
    if (response === undefined) return 'waits';
    return response.type === 'refused' ? must(response.errors[0], 'an error').kind : 'ok';
  }

  get #memory() {
    const { concurrency, now, broken } = this;
    const range = { from: '', to: null };
    const context = { range, isMaxTsSynced: true, now, broken };
    return { concurrency, context };
  }

  #finish(id: number, isApplied: boolean): void {
    this.#carryOut(finishCommand(this.scheduler, id, { isApplied, memory: this.#memory }));
  }

  #carryOut(step: SchedulerStep): void {
    this.events.push(...step.events);
    this.proposed.push(...step.propose);
    for (const { cookie, response } of step.answers) this.answers.set(cookie, response);
    for (const { type, token, waiter, holder, key } of step.detect) {
      if (type === 'clean-up-wait-for') {
        cleanUpWaitFor(this.detector, { waiter, holder, key });
        continue;
      }
      const deadlock = detect(this.detector, { waiter, holder, key }, this.now);
      if (deadlock !== null) this.#carryOut(refuseWait(this.scheduler, token, deadlock));
    }
    for (const id of step.run) {
      const memory = { snapshot: this.engine.snapshot(), ...this.#memory };
      this.#carryOut(runCommand(this.scheduler, id, memory));
    }
  }
}
