// Lays out each key in the steps table as a stack of versions with its locks on top. Positions are row indexes.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { duration, shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import type {
  KeyHistory,
  HistoryLock,
  HistoryVersion,
} from '../../topics/attempts/key-histories.ts';
import { valueIn } from '../../topics/clients/other-key-space.ts';
import { leaderOfKey, versionsOfKey } from '../../topics/transactions/key-lookup.ts';
import { expiryOf, txnOf } from '../../topics/transactions/transaction.ts';
import { tsWord, txnName } from '../../topics/transactions/txn-words.ts';
import { newRow, type StepsRow } from './row.ts';

export interface StackedVersion {
  /** The version's commit timestamp, or 0 for the period before the key's first version. */
  readonly commitTs: number;
  readonly value: Bytes | null;
  /** The commit timestamp as a label, such as `@12`. */
  readonly stamp: string;
  /** The row at which the version starts. It extends down to the next version's row. */
  readonly from: number;
  /** Whether one of the table's rows wrote this version. */
  readonly isNew: boolean;
}

export interface StackedLock {
  readonly startTs: number;
  readonly from: number;
  /** The row that removed the lock, or null while it is held. */
  readonly to: number | null;
  readonly holder: string;
  readonly label: string;
  /** How long until the lock expires, unless a heartbeat renews it. */
  readonly timeLeft: string | null;
}

export interface KeyStack {
  readonly key: Bytes;
  readonly leader: NodeId | null;
  /** Whether a row shows the key's leader changing, so that `leader` is not true of the rows above it. */
  readonly hasNewLeader: boolean;
  readonly versions: readonly StackedVersion[];
  readonly locks: readonly StackedLock[];
}

const NO_VERSION: HistoryVersion = { n: -1, startTs: 0, commitTs: 0, value: null };

/** Returns the index of the row that made the change in journal record `n`, or else of the first row after it. */
function rowAt(rows: readonly StepsRow[], n: number): number {
  const exactRow = rows.findIndex(({ changes }) => changes.includes(n));
  const next = exactRow >= 0 ? exactRow : rows.findIndex((row) => row.n > n);
  return next < 0 ? rows.length : next;
}

/** Builds each key's stack of versions and locks, and adds a spacer row for each version that no listed step wrote. */
export function stackKeys(
  world: World,
  now: Micros,
  histories: ReadonlyMap<Bytes, KeyHistory>,
  steps: readonly StepsRow[],
): { readonly rows: StepsRow[]; readonly stacks: KeyStack[] } {
  // `spacersBefore[i]` holds the spacer rows above `steps[i]`. A version's `place` is such an index.
  const spacersBefore: StepsRow[][] = Array.from({ length: steps.length + 1 }, () => []);
  const placedKeys = [...histories].map(([key, { versions, locks }]) => {
    const allVersions = [NO_VERSION, ...versions].map((version) => {
      const place = rowAt(steps, version.n);
      return { ...version, place, isNew: steps[place]?.changes.includes(version.n) === true };
    });
    const readLinks = steps.flatMap(({ links }) => links.filter((link) => link.key === key));
    // Of consecutive versions that no table row wrote, keep only the last one and any that were read.
    const kept = allVersions.filter(({ place, isNew, commitTs }, i) => {
      const next = allVersions[i + 1];
      const isRead = readLinks.some((link) => link.commitTs === commitTs);
      return isNew || next?.place !== place || next.isNew || isRead;
    });
    const rowOf = ({ place, isNew }: (typeof kept)[number], i: number): StepsRow | undefined => {
      const spacers = spacersBefore[place];
      if (isNew || spacers === undefined) return steps[place];
      const depth = i - kept.findIndex((each) => each.place === place);
      return (spacers[depth] ??= newRow({
        id: `gap/${place}/${depth}`,
        type: 'gap',
        n: (steps[place]?.n ?? Number.MAX_SAFE_INTEGER) - 0.5,
      }));
    };
    const withRows = kept.map((version, i) => ({ ...version, row: rowOf(version, i) }));
    return { key, locks, versions: withRows };
  });
  const rows = spacersBefore.flatMap((gap, place) => [...gap, ...steps.slice(place, place + 1)]);
  const stacks = placedKeys.map(({ key, versions, locks }) => ({
    key,
    leader: leaderOfKey(world, key),
    hasNewLeader: steps.some(({ leads }) => leads?.includes(key)),
    versions: versions.map(({ commitTs, value, isNew, row }) => ({
      commitTs,
      // Show a sample key's raw value as its initial value, because it only becomes transactional at the first step.
      value: commitTs === 0 && world.samples.raw.includes(key) ? valueIn(world, 'raw', key) : value,
      stamp: commitTs === 0 ? '' : `@${tsWord(world, commitTs)}`,
      from: rows.findIndex((each) => each === row),
      isNew,
    })),
    locks: locks.flatMap((lock): StackedLock | [] => {
      const from = rowAt(rows, lock.n);
      const to = lock.endN === null ? null : rowAt(rows, lock.endN);
      // Skip a lock that starts and ends within one row, as when a hidden transaction removes it in a collapsed step.
      if (to !== null && to <= from) return [];
      const holder = txnName(world, lock.startTs);
      const timeLeft = to === null ? timeLeftOf(world, now, key, lock) : null;
      return {
        startTs: lock.startTs,
        from,
        to,
        holder,
        label: lockLabel(key, lock, holder),
        timeLeft,
      };
    }),
  }));
  return { rows, stacks };
}

function lockLabel(
  key: Bytes,
  { value, primary, isPrewritten, isPessimistic, endN }: HistoryLock,
  holder: string,
): string {
  // Show no value for a pessimistic lock, because its label appears in rows where it did not have a value yet.
  if (!isPrewritten || (isPessimistic && endN !== null)) return t('{holder}’s lock', { holder });
  const role = primary === key ? t('primary') : t('ask {key}', { key: shown(primary) });
  return value === undefined ? role : `${value === null ? t('deleted') : shown(value)} · ${role}`;
}

/**
 * Returns when others may roll back the lock, as determined by its primary. Returns null if the transaction is committed
 * or heartbeats renew the lock.
 */
export function lockExpiry(world: World, key: Bytes): Micros | null {
  const lock = versionsOfKey(world, key)?.lock;
  if (!lock) return null;
  const txn = txnOf(world, lock.startTs);
  if (txn?.pessimistic && txn.endedAt === null) return null;
  const primary = versionsOfKey(world, lock.primary);
  if (primary?.lock?.startTs === lock.startTs) return expiryOf(world, primary.lock);
  const isDecided = primary?.writes.some(({ startTs }) => startTs === lock.startTs);
  return isDecided ? null : expiryOf(world, lock);
}

const TENTH: Micros = 100_000;

function timeLeftOf(
  world: World,
  now: Micros,
  key: Bytes,
  { startTs }: HistoryLock,
): string | null {
  const txn = txnOf(world, startTs);
  const expiry = txn?.endedAt === null && !txn.heldAt ? null : lockExpiry(world, key);
  if (expiry === null) return null;
  return expiry <= now
    ? t('expired')
    : t('{time} left', { time: duration(Math.ceil((expiry - now) / TENTH) * TENTH) });
}
