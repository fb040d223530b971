// Builds the model for the “Rows on disk” view: the MVCC versions of all transactional keys as rows, newest first, and
// where a read's Seek lands among them. The rows reflect what the stores have applied and removed, and a read's result
// comes from the engine's own reader.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { versionsNow, versionsOfKey } from '../../../projections/topics/transactions/key-lookup.ts';
import { endedOperations, versionsGap } from '../../../projections/topics/pd/ordered-map.ts';
import { commitOfLock } from '../../../projections/topics/transactions/lock-commit.ts';
import { readAt, settledRead } from '../../../projections/topics/transactions/read-at.ts';
import { shown } from '../../../projections/state/format.ts';
import {
  isVersion,
  tsPosition,
  timestampNear,
  valueOf,
  type KeyVersions,
} from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import { tsWord, txnName } from '../../../projections/topics/transactions/txn-words.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';

export interface VersionRow {
  readonly id: string;
  readonly key: Bytes;
  /** A `marker` is a record that reads skip, `sought` is a Seek target that is not stored, and `more` is omitted rows. */
  readonly kind: 'value' | 'deleted' | 'marker' | 'lock' | 'sought' | 'more';
  /** The text after the key, such as ` @7`. */
  readonly suffix: string;
  readonly value: string;
  /** The range of timestamp positions at which a read sees this version. `to` is null for the newest version. */
  readonly from: number;
  readonly to: number | null;
  readonly removed: boolean;
}

/** A read of a key. `at` is its timestamp's position in the sequence that PD has issued. */
export interface VersionRead {
  readonly key: Bytes;
  readonly at: number;
}

export interface RowsOnDiskModel {
  readonly rows: readonly VersionRow[];
  /** The positions of the safe point (null before the first garbage collection) and of the newest timestamp. */
  readonly safePoint: number | null;
  readonly newest: number;
  /** A warning that some keys are missing, because the page tracks only so many. */
  readonly gap: string | null;
}

/** Returns a timestamp's position in the sequence that PD has issued, or 0 if it is too old to be tracked. */
export const positionOf = (world: World, ts: PlainTs): number =>
  tsPosition(world.transactions, ts) ?? 0;

export function rowsOnDiskModel(world: World): RowsOnDiskModel {
  const { pd, transactions } = world;
  return {
    rows: versionsNow(world).flatMap((versions) => rowsOf(world, versions)),
    safePoint: pd.safePoint === 0 ? null : Math.ceil(positionOf(world, pd.safePoint)),
    newest: transactions.given.at(-1)?.n ?? 0,
    gap: versionsGap(world),
  };
}

const rowId = (kind: VersionRow['kind'], ts: PlainTs | null, key: Bytes): string =>
  `${kind} ${ts} ${key}`;

/** Creates a row with a placeholder timestamp range, which the caller fills in. */
function newRow(kind: VersionRow['kind'], key: Bytes, ts: PlainTs, value: string): VersionRow {
  const id = rowId(kind, ts, key);
  return { id, key, kind, value, suffix: '', from: 0, to: null, removed: false };
}

/** Returns a key's rows: its lock, followed by its write records, newest first. */
function rowsOf(world: World, versions: KeyVersions): VersionRow[] {
  const { key, lock, writes, collected, dropped } = versions;
  const row = (kind: VersionRow['kind'], ts: PlainTs, value: string): VersionRow => ({
    ...newRow(kind, key, ts, value),
    suffix: kind === 'lock' ? '' : ` @${tsWord(world, ts)}`,
    from: positionOf(world, ts),
  });
  const version = (ts: PlainTs, value: Bytes | null) =>
    value === null ? row('deleted', ts, t('deleted')) : row('value', ts, shown(value));
  // Untranslated: this is TiKV’s identifier.
  const put = 'Put';
  // Untranslated: This is TiKV's identifier.
  const rollback = 'Rollback';
  const rows = [
    ...writes.map((write) =>
      isVersion(write)
        ? version(write.commitTs, write.writeType === put ? valueOf(versions, write) : null)
        : row(
            'marker',
            write.commitTs,
            write.writeType === rollback ? t('rollback') : t('was locked'),
          ),
    ),
    ...collected.map((removed) => ({ ...version(removed.commitTs, removed.value), removed: true })),
  ].toSorted((a, b) => b.from - a.from);
  return [
    ...(lock === null
      ? []
      : [row('lock', lock.startTs, t('{txn}’s lock', { txn: txnName(world, lock.startTs) }))]),
    ...rows.map((each, i) => ({ ...each, to: rows.slice(0, i).findLast(hasBar)?.from ?? null })),
    ...(dropped === 0 ? [] : [newRow('more', key, 0, t('older: not shown'))]),
  ];
}

export const hasBar = ({ kind }: VersionRow): boolean => kind === 'value' || kind === 'deleted';

/** The newest read of a transactional key by any client, if its timestamp is known. */
export function newestRead(world: World): (VersionRead & { readonly op: number }) | null {
  for (const { op, client, request, endedAt, readTs } of endedOperations(world).toReversed()) {
    if (request.type !== 'read' && request.type !== 'txn-get') continue;
    const key = request.type === 'read' ? request.keys[0] : request.key;
    const at = endedAt ?? 0;
    const txn = world.transactions.list.find(
      (each) => each.client === client && each.begunAt <= at && at <= (each.endedAt ?? Infinity),
    );
    const ts = readTs ?? (request.type === 'read' ? request.at : null) ?? txn?.startTs;
    if (key !== undefined && ts !== undefined)
      return { op, key, at: Math.floor(positionOf(world, ts)) };
  }
  return null;
}

export interface SeekResult {
  readonly outcome: 'found' | 'nothing' | 'locked' | 'rejected';
  /** The id of the row that answers the read, if one does. */
  readonly row?: string;
  /** The label beside the arrow, such as `lands on ann @7`. */
  readonly label: string;
  readonly sentence: string;
}

export function seekResultOf(world: World, { key, at }: VersionRead): SeekResult {
  const ts = timestampNear(world.transactions, at);
  const keyText = shown(key);
  if (ts < world.pd.safePoint) {
    const sentence = t('A read of {key} at {at} is rejected: it is older than the safe point.', {
      key: keyText,
      at,
    });
    return { outcome: 'rejected', label: t('Rejected: older than the safe point.'), sentence };
  }
  const versions = versionsNow(world).find((each) => each.key === key);
  const result = versions && readAt(versions, ts, { broken: world.broken }).result;
  if (result?.type === 'locked') {
    const sentence = t('A read of {key} at {at} must resolve the lock first.', {
      key: keyText,
      at,
    });
    return { outcome: 'locked', label: t('must resolve the lock first'), sentence };
  }
  const seen = versions?.writes.filter(({ commitTs }) => Number(commitTs) <= ts) ?? [];
  const write = seen.find(isVersion);
  if (write === undefined && (versions?.dropped ?? 0) > 0) {
    const sentence = t('A read of {key} at {at} needs a version that is not shown.', {
      key: keyText,
      at,
    });
    return { outcome: 'nothing', label: t('older than the rows shown'), sentence };
  }
  if (write === undefined) {
    const sentence = t('A read of {key} at {at} finds no version.', { key: keyText, at });
    return { outcome: 'nothing', label: t('finds no version'), sentence };
  }
  const name = `${shown(key)} @${tsWord(world, write.commitTs)}`;
  const lands = String(write === seen[0]);
  const label = t('{lands, select, true {lands on} other {walks on to}} {name}', { lands, name });
  if (result?.type !== 'found') {
    const sentence = t(
      'A read of {key} at {at} {lands, select, true {lands on} other {walks on to}} {name}, a delete, and finds nothing.',
      { key: keyText, at, lands, name },
    );
    return { outcome: 'nothing', label, sentence, row: rowId('deleted', write.commitTs, key) };
  }
  const sentence = t(
    'A read of {key} at {at} {lands, select, true {lands on} other {walks on to}} {name} and returns {value}.',
    { key: keyText, at, lands, name, value: shown(result.value) },
  );
  return { outcome: 'found', label, sentence, row: rowId('value', result.commitTs, key) };
}

/** Describes what the key's lock means for this read, or returns null if the key has no lock. */
export function lockWords(world: World, { key, at }: VersionRead): string | null {
  const ts = timestampNear(world.transactions, at);
  const versions = versionsOfKey(world, key);
  if (!versions?.lock || ts < world.pd.safePoint) return null;
  const { lock } = versions;
  const name = txnName(world, lock.startTs);
  if (readAt(versions, Number.MAX_SAFE_INTEGER, {}).result.type !== 'locked')
    return t('{name}’s lock holds no new value, so it does not block this read.', { name });
  if (readAt(versions, ts, {}).result.type !== 'locked')
    return t('It ignores the lock, because {name} cannot commit at or before {at}.', { name, at });

  const { asked } = settledRead(world, versions, ts);
  if (asked === null)
    return t('A rule is off, so it does not ask whether {name} committed.', { name });
  const primary = shown(asked);
  const commitTs = commitOfLock(world, lock);
  if (commitTs === null)
    return t('It asks the primary, {primary}, and learns that {name} has not committed.', {
      primary,
      name,
    });
  return t(
    'It asks the primary, {primary}. {name} committed at {commit}, so the read {sees, select, true {sees} other {skips}} its change.',
    { primary, name, commit: tsWord(world, commitTs), sees: String(commitTs <= ts) },
  );
}

/** Inserts a row for the read's Seek target, unless a version has exactly that timestamp. `place` is the row's index. */
export function withSought(
  rows: readonly VersionRow[],
  { key, at }: VersionRead,
): { readonly rows: readonly VersionRow[]; readonly place: number } {
  const after = rows.findIndex(
    (row) => row.key > key || (row.key === key && row.kind !== 'lock' && row.from <= at),
  );
  const place = after < 0 ? rows.length : after;
  const existing = rows[place];
  if (existing?.key === key && existing.from === at && !existing.removed) return { rows, place };
  const sought = newRow('sought', key, 0, t('not stored'));
  return { rows: rows.toSpliced(place, 0, { ...sought, suffix: ` @${at}`, from: at }), place };
}

/** Explains why an overwritten version from before the safe point is still needed. Returns null for all other rows. */
export function stayWords(row: VersionRow, safePoint: number | null): string | null {
  const { kind, removed, from, to } = row;
  if (safePoint === null || kind !== 'value' || removed || from > safePoint || to === null)
    return null;
  const last = Math.ceil(to) - 1;
  if (last < safePoint) return null;
  return last === safePoint
    ? t('a read at {last} needs it', { last })
    : t('reads at {safePoint} to {last} need it', { safePoint, last });
}

/** If the versions span more timestamps than this, the axis covers only those of the key being read. */
const SPAN_MAX = 40;

/** The first and last positions on the axis. */
export function axisRangeOf(
  { rows, newest }: RowsOnDiskModel,
  key: Bytes | null,
): [number, number] {
  const firstOf = (some: readonly VersionRow[]) =>
    Math.floor(some.reduce((least, { from }) => Math.min(least, from), newest));
  const bars = rows.filter(hasBar);
  const keyBars = bars.filter((row) => row.key === key);
  const first = firstOf(newest - firstOf(bars) > SPAN_MAX && keyBars.length > 0 ? keyBars : bars);
  return [Math.max(1, first - 1), Math.max(newest + 1, first + 8)];
}

export function versionsVerdict({ rows }: RowsOnDiskModel): string {
  const kept = rows.filter((row) => hasBar(row) && !row.removed);
  const keys = new Set(kept.map(({ key }) => key)).size;
  if (keys > 0 && keys === rows.length) return t('Each key has one row.');
  return t(
    'The map holds {versions, plural, one {# version} other {# versions}} of {keys, plural, one {# key} other {# keys}}.',
    { keys, versions: kept.length },
  );
}
