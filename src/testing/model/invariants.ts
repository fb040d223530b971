// Invariants M1 to M14 of the transaction model checker. They look only at stored data and responses, and remember
// records that garbage collection has removed.
//
// These numbers are unrelated to those of mutations such as `mut:M19`.

import { MvccReader, type WriteAt } from '../../tikv/mvcc/reader.ts';
import type { Lock } from '../../tikv/mvcc/lock.ts';
import { isProtected } from '../../tikv/mvcc/write.ts';
import type { ModelMove } from './moves.ts';
import { lettersOf, type ModelProfile, type TxnPlan } from './plan.ts';
import { locksUpTo, settleLock } from './settle.ts';
import { KEYS, oncePerPart, type ModelHistory, type ModelState } from './state.ts';

const ALL_KEYS = lettersOf(KEYS);

/** A violated invariant, with a description. */
export interface ModelViolation {
  readonly invariant: string;
  readonly what: string;
}

interface Stored {
  readonly key: string;
  readonly lock: Lock | null;
  readonly writes: readonly WriteAt[];
}

const storedIn = (state: ModelState): readonly Stored[] => decoded(state.engine);

const decoded = oncePerPart((engine: ModelState['engine']): readonly Stored[] => {
  const reader = new MvccReader(engine);
  return ALL_KEYS.map((key) => ({
    key,
    lock: reader.loadLock(key),
    writes: [...reader.writes(key)],
  }));
});

/** Returns the state with its history brought up to date. */
export function remember(state: ModelState): ModelState {
  const commits = [...state.past.commits];
  const rollbacks = [...state.past.rollbacks];
  let { asyncMin } = state.past;
  const reader = new MvccReader(state.engine);
  for (const { key, lock, writes } of storedIn(state)) {
    for (const { commitTs, write } of writes) {
      const { startTs, type, hasOverlappedRollback } = write;
      if (type === 'Rollback' || hasOverlappedRollback) {
        const ts = type === 'Rollback' ? startTs : commitTs;
        if (!rollbacks.some((one) => one.key === key && one.startTs === ts)) {
          rollbacks.push({ key, startTs: ts });
        }
      }
      if (type === 'Rollback') continue;
      if (commits.some((one) => one.key === key && one.commitTs === commitTs)) continue;
      const value = type === 'Put' ? reader.loadValue(key, write) : null;
      commits.push({ key, commitTs, startTs, type, value });
    }
    if (lock?.useAsyncCommit === true) {
      const known = asyncMin[lock.startTs] ?? {};
      if (known[key] === undefined) {
        asyncMin = { ...asyncMin, [lock.startTs]: { ...known, [key]: lock.minCommitTs } };
      }
    }
  }
  commits.sort((a, b) => a.commitTs - b.commitTs || (a.key < b.key ? -1 : 1));
  rollbacks.sort((a, b) => a.startTs - b.startTs || (a.key < b.key ? -1 : 1));
  return { ...state, past: { ...state.past, commits, rollbacks, asyncMin } };
}

/** Returns the first invariant that a step violates, or null if all hold. */
export function violationOf(
  before: ModelState,
  now: ModelState,
  at: { readonly profile: ModelProfile; readonly move: ModelMove },
): ModelViolation | null {
  if (now.mismatch !== null) return { invariant: 'paper', what: now.mismatch };
  return (
    checkStep(storedIn(before), storedIn(now), at) ??
    checkOutcomes(now, at.profile) ??
    checkReads(now, at.move.verb === 'read' ? 'M9' : 'M10') ??
    checkEnd(now, at.profile)
  );
}

/**
 * Compares the stored data before and after a move. M2: a prewritten lock leaves a record when it goes. M7: only
 * garbage collection removes a record, and none is overwritten, unless it is collapsible. M11: no other transaction
 * commits a change under a pessimistic lock.
 */
function checkStep(
  before: readonly Stored[],
  now: readonly Stored[],
  { move }: { readonly move: ModelMove },
): ModelViolation | null {
  for (const [i, old] of before.entries()) {
    const { key, lock, writes } = now[i] as Stored;
    if (old.lock !== null && old.lock.startTs !== lock?.startTs) {
      const { startTs } = old.lock;
      const hasOutcomeRecord = writes.some(
        (one) =>
          one.write.startTs === startTs ||
          // A commit at this timestamp counts too, because it may have overwritten the lock's unprotected rollback
          // record.
          one.commitTs === startTs,
      );
      if (old.lock.type !== 'Pessimistic' && !hasOutcomeRecord) {
        return {
          invariant: 'M2',
          what: `the lock of ${startTs} on ${key} is gone without a record`,
        };
      }
    }
    for (const found of old.writes) {
      const still = writes.find(({ commitTs }) => commitTs === found.commitTs);
      if (still === undefined) {
        if (move.verb === 'collect' || isCollapsible(found)) continue;
        return { invariant: 'M7', what: `the record at ${found.commitTs} on ${key} is gone` };
      }
      if (still.write.startTs !== found.write.startTs && !isCollapsible(found)) {
        return {
          invariant: 'M7',
          what: `the record at ${found.commitTs} on ${key} is overwritten`,
        };
      }
    }
    if (old.lock?.type === 'Pessimistic') {
      const known = new Set(old.writes.map(({ commitTs }) => commitTs));
      const intruder = writes.find(
        ({ commitTs, write }) =>
          !known.has(commitTs) &&
          write.startTs !== old.lock?.startTs &&
          (write.type === 'Put' || write.type === 'Delete'),
      );
      if (intruder !== undefined) {
        return {
          invariant: 'M11',
          what: `a commit at ${intruder.commitTs} under the lock of ${key}`,
        };
      }
    }
  }
  return null;
}

/** Whether this is an unprotected rollback record, which the engine may remove or overwrite. */
const isCollapsible = ({ write }: WriteAt): boolean =>
  write.type === 'Rollback' && !isProtected(write);

/** M3 to M6, M8 and M12: a transaction has the same outcome and commit timestamp on every key. */
function checkOutcomes(state: ModelState, profile: ModelProfile): ModelViolation | null {
  const { commits, rollbacks, asyncMin } = state.past;
  for (const commit of commits) {
    const { key, startTs, commitTs } = commit;
    const plan = planOfTxn(state, profile, startTs);
    const primary = plan?.writes[0] ?? key;
    if (rollbacks.some((one) => one.key === key && one.startTs === startTs)) {
      return { invariant: 'M3', what: `${startTs} is committed and rolled back on ${key}` };
    }
    const decision = commits.find((one) => one.key === primary && one.startTs === startTs);
    const isAsync = plan?.kind === 'async';
    if (decision === undefined && !isAsync) {
      return { invariant: 'M4', what: `${startTs} is committed on ${key}, not on its primary` };
    }
    const rollback = rollbacks.find((one) => one.startTs === startTs);
    if (decision !== undefined && rollback !== undefined) {
      return {
        invariant: 'M5',
        what: `${startTs} is committed, and rolled back on ${rollback.key}`,
      };
    }
    if (decision !== undefined && decision.commitTs !== commitTs) {
      return {
        invariant: 'M6',
        what: `${startTs} has commits at ${decision.commitTs}, ${commitTs}`,
      };
    }
    if (commitTs <= startTs) return { invariant: 'M8', what: `commit ${commitTs} of ${startTs}` };
    if (isAsync && plan !== undefined) {
      const least = lettersOf(plan.writes).map((one) => asyncMin[startTs]?.[one]);
      if (least.includes(undefined) || Math.max(...(least as number[])) !== commitTs) {
        return {
          invariant: 'M12',
          what: `${startTs} commits at ${commitTs}, its keys say ${least.join(', ')}`,
        };
      }
    }
  }
  return checkOrder(state, profile);
}

/** M8: a transaction may overwrite a version only if it has seen it or, if pessimistic, has locked the key. */
function checkOrder(state: ModelState, profile: ModelProfile): ModelViolation | null {
  for (const key of ALL_KEYS) {
    const versions = state.past.commits.filter((one) => one.key === key && one.type !== 'Lock');
    for (const [i, version] of versions.entries()) {
      const older = versions[i - 1];
      if (older === undefined || older.commitTs <= version.startTs) continue;
      if (planOfTxn(state, profile, version.startTs)?.kind === 'pessimistic') {
        // The new value starts with the old one, so no update was lost.
        if (version.value?.startsWith(older.value ?? '') === true) continue;
      }
      const what = `${version.startTs} wrote ${key} over the commit at ${older.commitTs}`;
      return { invariant: 'M8', what };
    }
  }
  return null;
}

function planOfTxn(state: ModelState, profile: ModelProfile, startTs: number): TxnPlan | undefined {
  return profile.plans[state.clients.findIndex((client) => client.startTs === startTs)];
}

function visibleAt(past: ModelHistory, key: string, ts: number) {
  const data = past.commits.filter((one) => one.key === key && one.type !== 'Lock');
  return data.findLast(({ commitTs }) => commitTs <= ts) ?? null;
}

/** Every read result is correct (M9), and remains correct (M10). */
function checkReads(state: ModelState, invariant: 'M9' | 'M10'): ModelViolation | null {
  for (const { client, key, ts, value } of state.past.reads) {
    const visible = visibleAt(state.past, key, ts);
    if ((visible?.value ?? null) === value) continue;
    const what = `t${client + 1} read ${value} of ${key} at ${ts}; now it is ${visible?.value}`;
    return { invariant, what };
  }
  return null;
}

/** M13, M14 and recoverability: if every client died now, a new client could resolve all their locks. */
function checkEnd(state: ModelState, profile: ModelProfile): ModelViolation | null {
  let settled = state;
  for (let rounds = 0; ; rounds++) {
    const [lock] = locksUpTo(settled, profile, Number.MAX_SAFE_INTEGER);
    if (lock === undefined) break;
    if (rounds > 2 * ALL_KEYS.length) {
      return { invariant: 'M13', what: `the lock of ${lock.lockVersion} on ${lock.key} stays` };
    }
    settled = settleLock(settled, profile, lock);
  }
  settled = remember(settled);
  const outcome = checkOutcomes(settled, profile) ?? checkReads(settled, 'M10');
  if (outcome !== null) return outcome;
  for (const [i, client] of settled.clients.entries()) {
    const plan = profile.plans[i] as TxnPlan;
    const written = lettersOf(plan.writes).filter((key) =>
      settled.past.commits.some((one) => one.key === key && one.startTs === client.startTs),
    );
    if (client.told && written.length < plan.writes.length) {
      return {
        invariant: 'atomicity',
        what: `t${i + 1} was told "committed", on ${written.join('')} only`,
      };
    }
    if (written.length > 0 && written.length < plan.writes.length) {
      return { invariant: 'atomicity', what: `t${i + 1} is committed on ${written.join('')} only` };
    }
  }
  return checkCollection(settled);
}

/** M14: garbage collection does not change the result of reads at or above the safe point. */
function checkCollection(state: ModelState): ModelViolation | null {
  const { safePoint } = state.past;
  if (safePoint === 0) return null;
  const reader = new MvccReader(state.engine);
  for (const key of ALL_KEYS) {
    for (let ts = safePoint; ts <= state.tso + 1; ts++) {
      const value = reader.getValue(key, ts);
      const visible = visibleAt(state.past, key, ts)?.value ?? null;
      if (value !== visible) {
        return { invariant: 'M14', what: `${key} at ${ts} is ${value}, and was ${visible}` };
      }
    }
  }
  return null;
}

/**
 * Whether two committed transactions each read what the other overwrote. Snapshot isolation allows this, so it is only
 * counted.
 */
export function isWriteSkew(state: ModelState, profile: ModelProfile): boolean {
  const done = profile.plans.flatMap((plan, i) => {
    const client = state.clients[i];
    return client?.told === true ? [{ plan, client }] : [];
  });
  return done.some((a) =>
    done.some(
      (b) =>
        a !== b &&
        b.client.startTs < a.client.commitTs &&
        a.client.startTs < b.client.commitTs &&
        reads(a.plan, b.plan) &&
        reads(b.plan, a.plan) &&
        !overlap(a.plan.writes, b.plan.writes),
    ),
  );
}

const overlap = (a: string, b: string) => lettersOf(a).some((key) => b.includes(key));
const reads = (a: TxnPlan, b: TxnPlan) => overlap(a.reads, b.writes);
