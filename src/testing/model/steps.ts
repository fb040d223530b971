// Applies one move of the model check. It calls the engine as a client would, and compares the result with the Percolator
// paper's model.

import type { TxnError } from '../../tikv/txn/error.ts';
import type { TxnResponse } from '../../tikv/txn/response.ts';
import { planOf, safePointOf, without, type ModelMove } from './moves.ts';
import { getRequest, lockRequest, mutation, prewriteRequest, statusRequest } from './must-store.ts';
import { naiveCommit, naiveGet, naivePrewrite } from './naive.ts';
import { naiveResolve, naiveRollback, naiveStatus } from './naive.ts';
import type { Naive } from './naive.ts';
import { lettersOf, type ModelProfile, type TxnPlan } from './plan.ts';
import { locksUpTo, asyncCommitTsOf, settleLock } from './settle.ts';
import { runRequest, type ModelClient, type ModelBlocker, type ModelState } from './state.ts';

/** Returns the state after a move. */
export function applyMove(state: ModelState, profile: ModelProfile, move: ModelMove): ModelState {
  if (move.client < 0) return collectorStep(state, profile, move);
  const step = new ClientStep(state, profile, move);
  step.run();
  return step.state;
}

function collectorStep(state: ModelState, profile: ModelProfile, { verb }: ModelMove): ModelState {
  if (verb === 'choose-safe-point') {
    const safePoint = safePointOf(state, profile.broken ?? []);
    const gc = { safePoint, done: false };
    return { ...state, gc, past: { ...state.past, safePoint } };
  }
  const gc = state.gc as { safePoint: number; done: boolean };
  if (verb === 'collect') {
    const request = { type: 'gc', safePoint: gc.safePoint, keys: null, scanKey: null } as const;
    return { ...runRequest(state, profile, request).state, gc: { ...gc, done: true } };
  }
  const [lock] = locksUpTo(state, profile, gc.safePoint);
  return lock === undefined ? state : settleLock(state, profile, lock);
}

/** One step by a single client. */
class ClientStep {
  state: ModelState;
  readonly #profile: ModelProfile;
  readonly #move: ModelMove;
  readonly #plan: TxnPlan;

  constructor(state: ModelState, profile: ModelProfile, move: ModelMove) {
    this.state = state;
    this.#profile = profile;
    this.#move = move;
    this.#plan = planOf(profile, move.client);
  }

  get #client(): ModelClient {
    return this.state.clients[this.#move.client] as ModelClient;
  }

  #set(changes: Partial<ModelClient>): void {
    const clients = this.state.clients.map((client, i) =>
      i === this.#move.client ? { ...client, ...changes } : client,
    );
    this.state = { ...this.state, clients };
  }

  #nextTs(): number {
    const tso = this.state.tso + 1;
    this.state = { ...this.state, tso };
    return tso;
  }

  #execute(request: Parameters<typeof runRequest>[2]): TxnResponse {
    const { state, response } = runRequest(this.state, this.#profile, request);
    this.state = state;
    return response;
  }

  /** Compares the engine's response with the Percolator paper's model. */
  #compare(engine: string, paper: (naive: Naive) => string): void {
    if (this.state.naive === null) return;
    const naive = JSON.parse(JSON.stringify(this.state.naive)) as Naive;
    const expected = paper(naive);
    const mismatch = expected === engine ? null : `engine: ${engine}, paper: ${expected}`;
    this.state = { ...this.state, naive, mismatch: this.state.mismatch ?? mismatch };
  }

  run(): void {
    const { key, verb } = this.#move;
    switch (verb) {
      case 'begin':
        return this.#set({ startTs: this.#nextTs(), forUpdateTs: this.state.tso });
      case 'read':
        return this.#read(key);
      case 'lock':
        return this.#lock(key);
      case 'prewrite':
        return this.#prewrite(key);
      case 'fetch-commit-ts':
        return this.#fetchCommitTs();
      case 'commit':
        return this.#commit(key);
      case 'roll-back':
        return this.#rollBack();
      case 'die':
        return this.#set({ phase: 'dead', met: null });
      case 'resolve':
        return this.#resolve(key);
      default:
        return this.#settle(verb);
    }
  }

  #read(key: string): void {
    const { startTs, bypass } = this.#client;
    const response = this.#execute(getRequest(key, startTs, { resolvedLocks: bypass }));
    const locked = lockedIn(response);
    const value = response.type === 'get' ? response.value : null;
    const outcome = locked
      ? `locked by ${locked.lockVersion}`
      : value === null
        ? 'none'
        : `value ${value}`;
    this.#compare(outcome, (naive) => naiveGet(naive, key, startTs));
    if (locked !== null) return this.#blockOn(locked);
    const read = { client: this.#move.client, key, ts: startTs, value };
    const { past } = this.state;
    this.state = { ...this.state, past: { ...past, reads: [...past.reads, read] } };
    const reads = { ...this.#client.reads, [key]: value };
    const isDone = this.#plan.writes === '' && this.#plan.reads.endsWith(key);
    this.#set({ reads, phase: isDone ? 'over' : 'active' });
  }

  #lock(key: string): void {
    const { startTs, forUpdateTs } = this.#client;
    const more = { primary: this.#plan.writes.slice(0, 1), forUpdateTs, returnValues: true };
    const response = this.#execute(lockRequest([key], startTs, more));
    const locked = lockedIn(response);
    if (locked !== null) return this.#blockOn(locked);
    if (response.type === 'acquire-pessimistic-lock') {
      const value = response.results[0]?.value ?? null;
      const reads = { ...this.#client.reads, [key]: value };
      return this.#set({ locked: this.#client.locked + key, reads });
    }
    const isConflict = errorIn(response)?.kind === 'WriteConflict';
    this.#set(isConflict ? { forUpdateTs: this.#nextTs() } : { phase: 'failed' });
  }

  /** A client writes the value that it read, followed by its own number. */
  #valueOf(key: string): string {
    return `${this.#client.reads[key] ?? ''}${this.#move.client + 1}`;
  }

  #prewrite(keys: string): void {
    const { kind, writes } = this.#plan;
    const { startTs, forUpdateTs } = this.#client;
    const primary = writes.slice(0, 1);
    const isPessimistic = kind === 'pessimistic';
    const mutations = lettersOf(keys).map((key) =>
      mutation('Put', key, {
        value: this.#valueOf(key),
        pessimisticAction: isPessimistic ? 'DoPessimisticCheck' : 'SkipPessimisticCheck',
      }),
    );
    const response = this.#execute(
      prewriteRequest({
        primary,
        startTs,
        mutations,
        forUpdateTs: isPessimistic ? forUpdateTs : 0,
        minCommitTs: this.#profile.pushable === true ? startTs + 1 : 0,
        useAsyncCommit: kind === 'async',
        secondaries: kind === 'async' ? lettersOf(writes.slice(1)) : [],
        tryOnePc: kind === 'one-phase',
      }),
    );
    const locked = lockedIn(response);
    const outcome = locked
      ? `locked by ${locked.lockVersion}`
      : response.type === 'prewrite'
        ? 'ok'
        : 'conflict';
    const value = this.#valueOf(keys);
    this.#compare(outcome, (naive) => naivePrewrite(naive, keys, { startTs, primary, value }));
    const isLate = this.#client.phase === 'over';
    this.#set({ sent: this.#client.sent + without(keys, this.#client.sent) });
    if (isLate) return;
    if (locked !== null) return this.#blockOn(locked);
    if (response.type !== 'prewrite') return this.#set({ phase: 'failed' });
    const minCommitTs = Math.max(this.#client.minCommitTs, response.minCommitTs);
    this.#set({ prewritten: this.#client.prewritten + keys, minCommitTs });
    if (response.onePcCommitTs > 0) {
      this.#set({ commitTs: response.onePcCommitTs, committed: keys, told: true, phase: 'over' });
    }
  }

  #fetchCommitTs(): void {
    // An async commit counts as committed as soon as all its keys are prewritten.
    if (this.#plan.kind === 'async') this.#set({ commitTs: this.#client.minCommitTs, told: true });
    else this.#set({ commitTs: this.#nextTs() });
  }

  #commit(key: string): void {
    const { startTs, commitTs } = this.#client;
    const response = this.#execute({ type: 'commit', keys: [key], startTs, commitTs });
    const isDone = response.type === 'commit';
    const error = errorIn(response)?.kind;
    const outcome = isDone ? 'ok' : 'no lock';
    if (error !== 'CommitTsExpired') {
      this.#compare(outcome, (naive) => naiveCommit(naive, key, startTs, commitTs));
    }
    if (isDone) {
      const committed = this.#client.committed + key;
      const told = this.#client.told || key === this.#plan.writes[0];
      const phase = committed.length === this.#plan.writes.length ? 'over' : 'active';
      return this.#set({ committed, told, phase });
    }
    if (error === 'CommitTsExpired') return this.#set({ commitTs: this.#nextTs() });
    this.#set({ phase: this.#client.told ? 'over' : 'failed' });
  }

  #rollBack(): void {
    const { startTs } = this.#client;
    if (this.#plan.kind === 'pessimistic') {
      const keys = lettersOf(this.#client.locked);
      this.#execute({ type: 'pessimistic-rollback', keys, startTs, forUpdateTs: this.state.tso });
    }
    for (const key of lettersOf(this.#plan.writes)) {
      const response = this.#execute({ type: 'rollback', keys: [key], startTs });
      const outcome = response.type === 'rollback' ? 'ok' : 'committed';
      this.#compare(outcome, (naive) => naiveRollback(naive, key, startTs));
    }
    this.#set({ phase: 'over' });
  }

  #blockOn(lock: Extract<TxnError, { kind: 'KeyIsLocked' }>): void {
    const isPessimistic = lock.lockType === 'PessimisticLock';
    const { key, primary, lockVersion: startTs } = lock;
    const met = { key, primary, startTs, isPessimistic, secondaries: null, primaryMinCommitTs: 0 };
    this.#set({ met: { ...met, decided: null, toResolve: '' } });
  }

  #settle(verb: ModelMove['verb']): void {
    const met = this.#client.met as ModelBlocker;
    if (verb === 'decide-alone') return this.#decide(met, { commitTs: 0, unlock: false });
    if (verb === 'check-secondaries') {
      const keys = met.secondaries ?? [];
      const response = this.#execute({ type: 'check-secondary-locks', keys, startTs: met.startTs });
      return this.#decide(met, {
        commitTs: asyncCommitTsOf(response, met.primaryMinCommitTs),
        unlock: false,
      });
    }
    this.#checkPrimary(met, verb === 'check-expired');
  }

  /** Asks the primary key for the blocking transaction's status. `isExpired` treats its lock as timed out. */
  #checkPrimary(met: ModelBlocker, isExpired: boolean): void {
    const response = this.#execute(
      statusRequest(met.primary, met.startTs, {
        callerStartTs: this.#client.startTs,
        currentTs: isExpired ? 'max' : this.state.tso,
        rollbackIfNotExist: isExpired,
        resolvingPessimisticLock: met.isPessimistic,
      }),
    );
    const outcome = statusInWords(response);
    this.#compare(outcome, (naive) => {
      const paper = naiveStatus(naive, met.primary, met.startTs, isExpired);
      // Accept “not found” for a rolled-back transaction, because TiKV may collapse an unprotected rollback record.
      return paper === 'rolled back' && outcome === 'not found' ? outcome : paper;
    });
    // The outcome is not known yet, so the blocked client tries again.
    if (response.type !== 'check-txn-status') return this.#set({ met: null });
    if (response.status === 'Uncommitted') {
      const lock = response.lock;
      if (isExpired && lock?.useAsyncCommit === true) {
        const { secondaries, minCommitTs } = lock;
        return this.#set({ met: { ...met, secondaries, primaryMinCommitTs: minCommitTs } });
      }
      const passed = response.minCommitTsPushed ? [met.startTs] : [];
      const bypass = [...new Set([...this.#client.bypass, ...passed])];
      return this.#set({ met: null, bypass });
    }
    const onlyUnlocks =
      response.status === 'PessimisticRollBack' || response.status === 'LockNotExistDoNothing';
    this.#decide(met, { commitTs: response.commitTs, unlock: onlyUnlocks });
  }

  #decide(met: ModelBlocker, decided: NonNullable<ModelBlocker['decided']>): void {
    const all = met.secondaries === null ? met.key : `${met.primary}${met.secondaries.join('')}`;
    this.#set({ met: { ...met, decided, toResolve: [...new Set(all)].join('') } });
  }

  #resolve(key: string): void {
    const met = this.#client.met as ModelBlocker;
    const { startTs } = met;
    const { commitTs, unlock } = met.decided as NonNullable<ModelBlocker['decided']>;
    const forUpdateTs = this.state.tso;
    const response = this.#execute(
      unlock
        ? { type: 'pessimistic-rollback', keys: [key], startTs, forUpdateTs }
        : { type: 'resolve-lock-lite', startTs, commitTs, keys: [key] },
    );
    const error = errorIn(response)?.kind;
    const outcome = error === undefined ? 'ok' : error === 'Committed' ? 'committed' : 'no lock';
    this.#compare(outcome, (naive) => naiveResolve(naive, key, startTs, commitTs));
    const toResolve = without(met.toResolve, key);
    this.#set({ met: toResolve === '' ? null : { ...met, toResolve } });
  }
}

function statusInWords(response: TxnResponse): string {
  if (response.type !== 'check-txn-status') return 'not found';
  if (response.status === 'Uncommitted') return 'alive';
  return response.status === 'Committed' ? `committed ${response.commitTs}` : 'rolled back';
}

const errorIn = (response: TxnResponse): TxnError | undefined =>
  response.type === 'refused' ? response.errors[0] : undefined;

function lockedIn(response: TxnResponse): Extract<TxnError, { kind: 'KeyIsLocked' }> | null {
  const error = errorIn(response);
  return error?.kind === 'KeyIsLocked' ? error : null;
}
