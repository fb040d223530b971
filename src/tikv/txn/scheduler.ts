// Schedules the commands of one store. A command takes its latches, runs on a snapshot, and is answered when Raft has
// applied its batch. It keeps the latches until then, so no other command can change a key between its check and its
// write. The scheduler does no I/O: each function returns a step that tells the caller what to do next.
// (TiKV: src/storage/txn/scheduler.rs)

import { must } from '../../base/assert.ts';
import { clonePlain } from '../../base/plain.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { KvSnapshot, WriteBatch } from '../kv/engine.ts';
import type { MvccEvent } from '../mvcc/event.ts';
import { plainTs, type Ts } from '../mvcc/timestamp.ts';
import type { ReleasedLock } from '../mvcc/txn.ts';
import { publishLocks, withdrawLocks, type ConcurrencyManager } from './concurrency.ts';
import { plainOf, type Deadlock, type TxnError } from './error.ts';
import type { TxnEvent } from './event.ts';
import { executeCommand } from './execute-command.ts';
import { acquire, holderAhead, newLatch, newLatches, release } from './latch.ts';
import type { Latch, SlotLatches } from './latch.ts';
import {
  enqueue,
  newLockWaitQueues,
  nextDue,
  takeTimedOut,
  takeWaiters,
  waitersOf,
  wakeDelayed,
  wakeUp,
  type LockWaitQueues,
  type Waiter,
  type Woken,
} from './lock-waiting-queue.ts';
import { isReadOnly, keysOf, type TxnRequest } from './request.ts';
import type { TxnResponse, WaitResponse } from './response.ts';
import type { TxnContext } from './work.ts';

export interface SchedulerConfig {
  readonly latchSlots: number;
  /** A new write is rejected with ServerIsBusy if this many commands, including reads, are already queued or running. */
  readonly pendingWritesMax: number;
  /** The maximum time that a request may wait for a lock. Like `wakeUpDelay`, it is in microseconds. */
  readonly waitForLockTimeout: number;
  readonly wakeUpDelay: number;
}

interface Task {
  readonly id: number;
  readonly request: TxnRequest;
  /** The caller uses this number to match the response to the client's request. */
  readonly cookie: number;
  readonly latch: Latch;
  /** True if another command held one of its latches when it arrived. */
  hasWaited: boolean;
  /** Holds the command's result while Raft replicates its batch. */
  writing: Writing | null;
}

interface Writing {
  readonly response: TxnResponse;
  readonly released: readonly ReleasedLock[];
  readonly published: readonly { readonly key: Bytes; readonly startTs: Ts }[];
  readonly next: TxnRequest | null;
}

export interface Scheduler {
  readonly config: SchedulerConfig;
  nextId: number;
  readonly latches: SlotLatches;
  readonly tasks: Task[];
  readonly waits: LockWaitQueues;
}

/** Tells the deadlock detector that a wait has started or ended. */
export type DetectRequest = {
  readonly type: 'detect' | 'clean-up-wait-for';
  readonly token: number;
  readonly waiter: Ts;
  readonly holder: Ts;
  readonly key: Bytes;
};

/** Lists what the caller must do after a call to the scheduler. */
export interface SchedulerStep {
  /** These commands now hold their latches. The caller takes a snapshot for each and calls `runCommand`. */
  readonly run: number[];
  /** The caller proposes each batch to Raft, and calls `finishCommand` when it knows the result. */
  readonly propose: { readonly id: number; readonly batch: WriteBatch }[];
  readonly answers: { readonly cookie: number; readonly response: TxnResponse }[];
  readonly detect: DetectRequest[];
  readonly events: (TxnEvent | MvccEvent)[];
}

export function newScheduler(config: SchedulerConfig): Scheduler {
  const latches = newLatches(config.latchSlots);
  return { config, nextId: 1, latches, tasks: [], waits: newLockWaitQueues() };
}

export const saveScheduler = (scheduler: Scheduler): Scheduler => clonePlain(scheduler);
export const loadScheduler = (saved: Scheduler): Scheduler => clonePlain(saved);

const newStep = (): SchedulerStep => ({
  run: [],
  propose: [],
  answers: [],
  detect: [],
  events: [],
});

/** Accepts a new command, or returns null if the scheduler is too busy. */
export function submit(
  scheduler: Scheduler,
  request: TxnRequest,
  cookie: number,
): SchedulerStep | null {
  const { pendingWritesMax } = scheduler.config;
  if (!isReadOnly(request) && scheduler.tasks.length >= pendingWritesMax) return null;
  const step = newStep();
  begin(scheduler, { request, cookie }, step);
  return step;
}

function begin(
  scheduler: Scheduler,
  { request, cookie }: { readonly request: TxnRequest; readonly cookie: number },
  step: SchedulerStep,
): void {
  // Reads need no latches, because they only look at a snapshot.
  const keys = isReadOnly(request) ? [] : keysOf(request);
  const latch = newLatch(scheduler.latches, keys);
  const task: Task = {
    id: scheduler.nextId++,
    request,
    cookie,
    latch,
    hasWaited: false,
    writing: null,
  };
  scheduler.tasks.push(task);
  if (acquire(scheduler.latches, latch, task.id)) step.run.push(task.id);
  else {
    task.hasWaited = true;
    const behind = must(holderAhead(scheduler.latches, latch), 'the command ahead');
    step.events.push({ type: 'txn/latch-awaited', command: task.id, behind });
  }
}

/** The Region snapshot that a command reads, and the store's in-memory state, which the scheduler updates on its behalf. */
export interface StoreMemory {
  readonly snapshot: KvSnapshot;
  readonly concurrency: ConcurrencyManager;
  readonly context: Omit<TxnContext, 'concurrency'>;
}

/** Executes a command that has its latches and a snapshot. If it writes nothing, it is answered without a proposal. */
export function runCommand(scheduler: Scheduler, id: number, memory: StoreMemory): SchedulerStep {
  const step = newStep();
  const task = taskOf(scheduler, id);
  const { concurrency } = memory;
  const result = executeCommand(memory.snapshot, task.request, { concurrency, ...memory.context });
  for (const event of result.events) step.events.push(event);
  concurrency.maxTs = result.maxTs;
  publishLocks(concurrency, result.memoryLocks);
  const { batch } = result;
  if (result.response.type === 'wait') {
    startWaiting(scheduler, { wait: result.response, task, now: memory.context.now }, step);
  } else {
    task.writing = {
      response: result.response,
      released: result.released,
      published: result.memoryLocks.map(({ key, lock }) => ({ key, startTs: lock.startTs })),
      next: result.response.type === 'refused' ? null : result.next,
    };
    if (batch.length > 0) step.propose.push({ id, batch });
    else completeTask(scheduler, { task, isApplied: true }, { memory, step });
  }
  return step;
}

/** Ends a command whose write was applied or has failed. After a failure, the caller must answer the client. */
export function finishCommand(
  scheduler: Scheduler,
  id: number,
  at: { readonly isApplied: boolean; readonly memory: Omit<StoreMemory, 'snapshot'> },
): SchedulerStep {
  const step = newStep();
  const task = taskOf(scheduler, id);
  completeTask(scheduler, { task, isApplied: at.isApplied }, { memory: at.memory, step });
  return step;
}

/** Drops a command that cannot run, for example because its Region has moved. The caller must answer the client. */
export function giveUpCommand(scheduler: Scheduler, id: number): SchedulerStep {
  const step = newStep();
  dropTask(scheduler, taskOf(scheduler, id), step);
  return step;
}

/** Returns a command's request and cookie. A follow-up command has a new id, but keeps the cookie. */
export function commandOf(
  scheduler: Scheduler,
  id: number,
): Readonly<Pick<Task, 'cookie' | 'request' | 'hasWaited'>> {
  return taskOf(scheduler, id);
}

/**
 * Releases the command's latches. If the batch was applied, this also answers the client or starts the follow-up
 * command, and wakes the requests that were waiting for the released locks.
 */
function completeTask(
  scheduler: Scheduler,
  { task, isApplied }: { readonly task: Task; readonly isApplied: boolean },
  at: { readonly memory: Omit<StoreMemory, 'snapshot'>; readonly step: SchedulerStep },
): void {
  const { step, memory } = at;
  const writing = must(task.writing, `the result of command ${task.id}`);
  withdrawLocks(memory.concurrency, writing.published);
  dropTask(scheduler, task, step);
  if (!isApplied) return;
  if (writing.next === null) step.answers.push({ cookie: task.cookie, response: writing.response });
  else begin(scheduler, { request: writing.next, cookie: task.cookie }, step);
  for (const released of writing.released) {
    const timing = { now: memory.context.now, delay: scheduler.config.wakeUpDelay };
    handleWoken(scheduler, wakeUp(scheduler.waits, released, timing), step);
  }
  if (writing.response.type === 'acquire-pessimistic-lock') followNewOwner(scheduler, task, step);
}

function dropTask(scheduler: Scheduler, task: Task, step: SchedulerStep): void {
  scheduler.tasks.splice(scheduler.tasks.indexOf(task), 1);
  for (const id of release(scheduler.latches, task.latch, task.id)) {
    if (acquire(scheduler.latches, taskOf(scheduler, id).latch, id)) step.run.push(id);
  }
}

function taskOf(scheduler: Scheduler, id: number): Task {
  const found = scheduler.tasks.find((task) => task.id === id);
  return must(found, `command ${id}`);
}

function startWaiting(
  scheduler: Scheduler,
  at: { readonly wait: WaitResponse; readonly task: Task; readonly now: number },
  step: SchedulerStep,
): void {
  const { request, lock } = at.wait;
  const requested = (request.waitTimeoutMs ?? 0) * 1000;
  const bound = scheduler.config.waitForLockTimeout;
  const timeout = requested === 0 ? bound : Math.min(requested, bound);
  const waiter = enqueue(scheduler.waits, {
    key: lock.key,
    startTs: request.startTs,
    lock,
    request,
    cookie: at.task.cookie,
    deadline: at.now + timeout,
  });
  dropTask(scheduler, at.task, step);
  step.detect.push(detectionOf('detect', waiter));
  step.events.push({
    type: 'txn/lock-wait-started',
    startTs: plainTs(waiter.startTs),
    key: waiter.key,
    lockTs: plainTs(lock.lockVersion),
    token: waiter.token,
  });
}

function detectionOf(type: DetectRequest['type'], waiter: Waiter): DetectRequest {
  const { token, startTs, lock, key } = waiter;
  return { type, token, waiter: startTs, holder: lock.lockVersion, key };
}

/** When a key's lock gets a new owner, tells the deadlock detector that the other waiters now wait for that owner. */
function followNewOwner(scheduler: Scheduler, task: Task, step: SchedulerStep): void {
  if (task.request.type !== 'acquire-pessimistic-lock') return;
  const { startTs, keys, primary } = task.request;
  for (const { key } of keys) {
    for (const waiter of waitersOf(scheduler.waits, key)) {
      if (waiter.lock.lockVersion === startTs || waiter.startTs === startTs) continue;
      step.detect.push(detectionOf('clean-up-wait-for', waiter));
      waiter.lock = { ...waiter.lock, lockVersion: startTs, primary };
      step.detect.push(detectionOf('detect', waiter));
    }
  }
}

type EndOfWait = Extract<TxnEvent, { type: 'txn/lock-wait-ended' }>['reason'];

function endWait(waiter: Waiter, reason: EndOfWait, step: SchedulerStep): void {
  const { startTs, key, token } = waiter;
  const ended = { startTs: plainTs(startTs), key, token, reason };
  step.events.push({ type: 'txn/lock-wait-ended', ...ended });
  step.detect.push(detectionOf('clean-up-wait-for', waiter));
}

function refuseWaiter(
  waiter: Waiter,
  reason: EndOfWait,
  error: TxnError,
  step: SchedulerStep,
): void {
  endWait(waiter, reason, step);
  const response = { type: 'refused', request: waiter.request.type, errors: [error] } as const;
  step.answers.push({ cookie: waiter.cookie, response });
}

function handleWoken(scheduler: Scheduler, woken: Woken, step: SchedulerStep): void {
  for (const { waiter, conflict } of woken.answered)
    refuseWaiter(waiter, 'released', conflict, step);
  for (const waiter of woken.resumed) {
    endWait(waiter, 'resumed', step);
    begin(scheduler, { request: waiter.request, cookie: waiter.cookie }, step);
  }
}

/** Wakes the waiters whose wake-up delay is over, and refuses those that have timed out. */
export function passTime(scheduler: Scheduler, now: number): SchedulerStep {
  const step = newStep();
  handleWoken(scheduler, wakeDelayed(scheduler.waits, now), step);
  for (const waiter of takeTimedOut(scheduler.waits, now)) {
    refuseWaiter(waiter, 'timeout', { kind: 'KeyIsLocked', ...waiter.lock }, step);
  }
  return step;
}

/** Returns when `passTime` must next be called, or null if nothing is waiting. */
export const schedulerDue = (scheduler: Scheduler): number | null => nextDue(scheduler.waits);

/** Ends a wait with a deadlock error, after the detector has found that it closes a cycle. */
export function refuseWait(scheduler: Scheduler, token: number, deadlock: Deadlock): SchedulerStep {
  const step = newStep();
  for (const waiter of takeWaiters(scheduler.waits, (one) => one.token === token)) {
    const { startTs, lockTs, lockKey: key } = plainOf(deadlock);
    step.events.push({
      type: 'txn/deadlock-found',
      startTs,
      lockTs,
      key,
      waitChain: deadlock.waitChain,
    });
    refuseWaiter(waiter, 'deadlock', deadlock, step);
  }
  return step;
}

/** Cancels the lock waits in a Region that this store no longer leads. The caller must answer their clients. */
export function cancelWaits(
  scheduler: Scheduler,
  isOfRegion: (key: Bytes) => boolean,
): { readonly cookies: readonly number[]; readonly step: SchedulerStep } {
  const step = newStep();
  const cancelled = takeWaiters(scheduler.waits, ({ key }) => isOfRegion(key));
  for (const waiter of cancelled) endWait(waiter, 'cancelled', step);
  return { cookies: cancelled.map(({ cookie }) => cookie), step };
}
