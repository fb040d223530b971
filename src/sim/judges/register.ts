// Converts an operation history into operations on registers, one register per key, for the linearizability check. Each
// operation is reduced to the value that it expects and the value that it writes.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import type { Steps } from '../../base/steps.ts';
import type { OperationEntry } from './operation-history.ts';

/** Null means that the key does not exist. */
export type RegisterValue = Bytes | null;

/** An operation's precondition and effect. A missing field means no requirement or no change. */
export interface RegisterStep {
  /** The operation takes effect only while the register holds this value. */
  readonly needs?: RegisterValue;
  /** The operation takes effect only while the register holds any other value. */
  readonly refuses?: RegisterValue;
  readonly sets?: RegisterValue;
}

export interface RegisterOp {
  readonly entry: OperationEntry;
  readonly call: number;
  /** Null if the operation may take effect at any time after its call, or never. */
  readonly end: number | null;
  readonly step: RegisterStep;
}

/** Groups the operation history by key. Range operations are left out, but keys returned by a scan get an empty list. */
export function* entriesByKey(
  operationHistory: readonly OperationEntry[],
): Steps<Map<Bytes, OperationEntry[]>> {
  const byKey = new Map<Bytes, OperationEntry[]>();
  const entriesOf = (key: Bytes): OperationEntry[] => {
    const entries = byKey.get(key) ?? [];
    byKey.set(key, entries);
    return entries;
  };
  for (const entry of operationHistory) {
    if (entry.operation === 'scan') for (const [key] of entry.value ?? []) entriesOf(key);
    else if (entry.operation !== 'delete-range') entriesOf(entry.key).push(entry);
    yield 1;
  }
  return byKey;
}

/** Converts history entries to register operations on one key, sorted by start time. */
export function registerOps(key: Bytes, entries: readonly OperationEntry[]): RegisterOp[] {
  const ops: RegisterOp[] = [];
  for (const entry of entries) {
    const step = stepOf(key, entry);
    if (step === null) continue;
    const end = entry.status === 'ok' ? entry.return : null;
    ops.push({ entry, call: entry.call, end, step });
  }
  return withoutUnseen(ops.toSorted((a, b) => a.call - b.call));
}

/** Returns the operation's precondition and effect on the key, or null if it neither reads nor writes it. */
function stepOf(key: Bytes, entry: OperationEntry): RegisterStep | null {
  if (entry.status === 'fail') return null;
  const isOk = entry.status === 'ok';
  switch (entry.operation) {
    case 'put':
    case 'delete':
      return entry.key === key ? { sets: entry.value } : null;
    case 'delete-range':
      return isInRange(key, { from: entry.key, to: entry.to }) ? { sets: null } : null;
    case 'get':
      return isOk && entry.key === key ? { needs: entry.value } : null;
    case 'cas': {
      if (entry.key !== key) return null;
      const { expected, value, found } = entry;
      // An unanswered compare-and-swap matters only for its write, which happens only if the comparison succeeds.
      if (!isOk) return { needs: expected, sets: value };
      // A self-contradictory result gets a precondition that can never hold.
      if (entry.succeeded === (found !== expected)) return { needs: found, refuses: found };
      return entry.succeeded === true ? { needs: expected, sets: value } : { needs: found };
    }
    case 'scan':
      return isOk && scanCovers(entry, key) ? { needs: scannedValue(entry, key) } : null;
  }
}

type Scan = Extract<OperationEntry, { operation: 'scan' }>;

const scanned = new WeakMap<Scan, ReadonlyMap<Bytes, Bytes>>();

/** Returns the value that a scan found for the key. Uses a map, because a faulty scan's result may not be sorted. */
export function scannedValue(scan: Scan, key: Bytes): RegisterValue {
  if (!scanned.has(scan)) scanned.set(scan, new Map(scan.value?.toReversed()));
  return scanned.get(scan)?.get(key) ?? null;
}

/** Whether the scan reveals the key's value. A scan that reached its limit says nothing about later keys. */
function scanCovers(scan: Scan, key: Bytes): boolean {
  if (!isInRange(key, { from: scan.key, to: scan.to })) return false;
  const pairs = scan.value ?? [];
  const last = pairs.at(-1);
  return pairs.length < scan.limit || (last !== undefined && key <= last[0]);
}

/**
 * Drops unfinished operations whose value no client ever saw. This keeps the search small, and is safe because any order
 * that is valid with them is also valid without them.
 */
function withoutUnseen(ops: readonly RegisterOp[]): RegisterOp[] {
  const uses = lastUses(ops);
  return ops.filter(({ end, step }) => end !== null || isUsed(step, uses));
}

const isUsed = ({ sets }: RegisterStep, uses: ReadonlyMap<RegisterValue, number>): boolean =>
  sets !== undefined && uses.has(sets);

/**
 * Returns the last time at which each value is needed: by an operation that reads it, or by an unanswered
 * compare-and-swap whose own result is still needed.
 */
export function lastUses(ops: readonly RegisterOp[]): Map<RegisterValue, number> {
  const uses = new Map<RegisterValue, number>();
  const extend = (value: RegisterValue | undefined, until: number): boolean => {
    if (value === undefined || until <= (uses.get(value) ?? -1)) return false;
    uses.set(value, until);
    return true;
  };
  for (const { end, step } of ops) if (end !== null) extend(step.needs, end);
  const open = ops.filter(({ end }) => end === null);
  for (let changed = true; changed;) {
    changed = false;
    for (const { step } of open) {
      const until = step.sets === undefined ? undefined : uses.get(step.sets);
      if (until !== undefined && extend(step.needs, until)) changed = true;
    }
  }
  return uses;
}
