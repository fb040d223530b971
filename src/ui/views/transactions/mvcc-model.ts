// What the inspector of a key shows: rows of LOCK, WRITE and DEFAULT, the marks of the slider, the answer of a read. Plain
// data, made from a world; what a read finds is asked of the engine's own rules.

import type { Bytes } from '../../../base/bytes.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import {
  isBare,
  newestValue,
  timestampNear,
  versionsOn,
  type KeyVersions,
  type LockRow,
  type WriteRow,
  placeOf,
} from '../../../projections/state/mvcc.ts';
import {
  leaderOfKey,
  storeOfKey,
  versionsNow,
} from '../../../projections/transactions/key-home.ts';
import {
  lifeLeft,
  noVersionsWords,
  readWords,
} from '../../../projections/clients/versions-text.ts';
import { tsWord } from '../../../projections/transactions/txn-words.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { tsOf, type PlainTs } from '../../../tikv/mvcc/timestamp.ts';

export interface BoxModel {
  readonly head: string;
  readonly lines: readonly string[];
  /** All of it, for the tooltip. */
  readonly whole: string;
  readonly state: 'plain' | 'lock' | 'hidden' | 'picked' | 'rollback';
}

export interface RowModel {
  readonly key: string;
  readonly lock: BoxModel | null;
  readonly write: BoxModel | null;
  readonly value: BoxModel | null;
}

export interface MarkModel {
  readonly n: number;
  readonly word: string;
  readonly kind: 'commit' | 'rollback' | 'lock';
}

export type MvccModel = ReturnType<typeof mvccModel>;

/** Rows drawn; older versions are counted. */
const ROWS_SHOWN = 12;

// Untranslated: this is TiKV’s identifier.
const ROLLBACK = 'Rollback';

/** What is chosen in the inspector: null is what it chooses itself. */
export interface Chosen {
  readonly key: Bytes;
  readonly store: NodeId | null;
  readonly n: number | null;
}

export function mvccModel(world: World, chosen: Chosen) {
  const { key } = chosen;
  const store = chosen.store ?? storeOfKey(world, key);
  const versions = store === null ? null : versionsOn(world.transactions, store, key);
  const holders = Object.keys(world.transactions.versions);
  const leader = leaderOfKey(world, key);
  const stores = holders.toSorted().map((each) => ({ store: each, leads: each === leader }));
  const base = { title: shown(key), stores, store };
  if (store === null || versions === null || isBare(versions)) {
    return { ...base, ...NOTHING, under: noVersionsWords(world, key) };
  }
  const marks = marksOf(world, versions);
  const { from, to } = rangeOf(world, marks);
  const n = Math.min(to, Math.max(from, chosen.n ?? placeToBegin(marks, to)));
  const read = readWords(world, versions, {
    ts: timestampNear(world.transactions, n),
    label: `${n}`,
  });
  const applied = world.replicas[store]?.[versions.region]?.applied ?? 0;
  const rows = rowsOf(world, versions, read.picked);
  const { lock } = versions;
  return {
    ...base,
    under:
      store === leader
        ? t('in Region {region}, on its leader {store}, applied up to entry {applied}', {
            region: versions.region,
            store: nodeName(store),
            applied,
          })
        : t('in Region {region}, on {store}, applied up to entry {applied}', {
            region: versions.region,
            store: nodeName(store),
            applied,
          }),
    /** The primary key of the lock, if that is another key. */
    primary: lock === null || lock.primary === key ? null : lock.primary,
    rows: rows.slice(0, ROWS_SHOWN),
    more: rows.length - Math.min(rows.length, ROWS_SHOWN) + versions.dropped,
    marks,
    from,
    to,
    /** The place of the slider: the n-th timestamp of PD. */
    n,
    read,
  };
}

const NOTHING = { primary: null, rows: [], more: 0, marks: [], from: 0, to: 1, n: 0, read: null };

/** Rows by start, the newest on top: the lock's, then the versions. */
function rowsOf(world: World, versions: KeyVersions, picked: number | null): RowModel[] {
  const { lock, writes } = versions;
  const rows = writes.map((write) => versionRow(world, versions, { write, picked }));
  return lock === null ? rows : [lockRow(world, versions, lock), ...rows];
}

function lockRow(world: World, versions: KeyVersions, lock: LockRow): RowModel {
  const start = tsWord(world, lock.startTs);
  const life = lifeLeft(world, lock);
  return {
    // Untranslated: this is an id.
    key: `lock ${lock.startTs}`,
    lock: {
      head: headOf(lock.lockType, lock.shortValue),
      lines: [
        t('start {start}', { start }),
        life === null ? t('expired') : t('{life} to live', { life }),
      ],
      whole: t(
        'Lock of the transaction that started at {start}, {record}; its primary is {primary}; start_ts {startTs}, ttl {ttl} ms',
        {
          start,
          record: recordWords(lock.lockType, lock.shortValue),
          primary: printable(lock.primary),
          startTs: lock.startTs,
          ttl: lock.ttl,
        },
      ),
      state: 'lock',
    },
    write: null,
    value: valueBox(world, versions, { startTs: lock.startTs, state: 'hidden' }),
  };
}

function versionRow(
  world: World,
  versions: KeyVersions,
  { write, picked }: { readonly write: WriteRow; readonly picked: number | null },
): RowModel {
  const { commitTs, startTs, writeType, shortValue } = write;
  const at = tsWord(world, commitTs);
  const start = tsWord(world, startTs);
  // Untranslated: this is an id.
  const key = `write ${commitTs}`;
  if (writeType === ROLLBACK) {
    const whole = write.protected
      ? t('Rollback of the transaction that started at {start}, protected; start_ts {startTs}', {
          start,
          startTs,
        })
      : t(
          'Rollback of the transaction that started at {start}, can be removed; start_ts {startTs}',
          { start, startTs },
        );
    const box: BoxModel = {
      head: ROLLBACK,
      lines: [t('start {start}', { start })],
      whole,
      state: 'rollback',
    };
    return { key, lock: null, write: box, value: null };
  }
  const state = picked === tsOf(commitTs) ? 'picked' : 'plain';
  return {
    key,
    lock: null,
    write: {
      head: headOf(writeType, shortValue),
      lines: [t('commit {at}', { at }), t('start {start}', { start })],
      whole: t(
        'Committed at {at} by the transaction that started at {start}, {record}; commit_ts {commitTs}, start_ts {startTs}',
        { at, start, record: recordWords(writeType, shortValue), commitTs, startTs },
      ),
      state,
    },
    value: valueBox(world, versions, { startTs, state }),
  };
}

/** `Put 40`: a short value is part of the record. */
const headOf = (type: string, shortValue: Bytes | null): string =>
  shortValue === null ? type : `${type} ${shown(shortValue)}`;

const recordWords = (type: string, shortValue: Bytes | null): string =>
  shortValue === null
    ? type
    : t('{type} {value} (short, so it is kept in this record)', {
        type,
        value: printable(shortValue),
      });

/** Null where DEFAULT has no record of this transaction. */
function valueBox(
  world: World,
  { values }: KeyVersions,
  { startTs, state }: { readonly startTs: PlainTs; readonly state: BoxModel['state'] },
): BoxModel | null {
  const value = values.find((each) => each.startTs === startTs)?.value;
  if (value === undefined) return null;
  return {
    head: shown(value),
    lines: [
      t('start {ts}', { ts: tsWord(world, startTs) }),
      ...(state === 'hidden' ? [t('not visible')] : []),
    ],
    whole: t('{value} (long, so it is kept in DEFAULT)', { value: printable(value) }),
    state,
  };
}

function marksOf(world: World, { lock, writes }: KeyVersions): MarkModel[] {
  const mark = (ts: PlainTs, kind: MarkModel['kind']): MarkModel[] => {
    const n = numberOf(world, ts);
    return n === null ? [] : [{ n, word: tsWord(world, ts), kind }];
  };
  return [
    ...writes.flatMap(({ commitTs, writeType }) =>
      mark(commitTs, writeType === ROLLBACK ? 'rollback' : 'commit'),
    ),
    ...(lock === null ? [] : mark(lock.startTs, 'lock')),
  ].toSorted((a, b) => a.n - b.n);
}

/** A timestamp's position among those that PD has issued, or a half for one in between. */
function numberOf(world: World, ts: PlainTs): number | null {
  const place = placeOf(world.transactions, ts);
  return place === null || Number.isInteger(place) ? place : Math.floor(place) + 0.5;
}

/** A little before the first mark, a little after the last. */
function rangeOf(world: World, marks: readonly MarkModel[]): { from: number; to: number } {
  const newest = world.transactions.given.at(-1)?.n ?? 1;
  const first = marks[0]?.n ?? newest;
  const last = marks.at(-1)?.n ?? newest;
  return { from: Math.max(0, Math.floor(first) - 2), to: Math.ceil(last) + 2 };
}

/** The newest moment that no lock stands before. */
function placeToBegin(marks: readonly MarkModel[], to: number): number {
  const lock = marks.find(({ kind }) => kind === 'lock');
  return lock === undefined ? to : Math.ceil(lock.n) - 1;
}

/** The keys that have versions, of one Region or of all, for a list to choose from. */
export function txnKeys(
  world: World,
  region: RegionId | null = null,
): { key: Bytes; locked: boolean; value: string | null }[] {
  return versionsNow(world, region)
    .filter((versions) => !isBare(versions))
    .map((versions) => {
      const value = newestValue(versions);
      return {
        key: versions.key,
        locked: versions.lock !== null,
        value: value === null ? null : shown(value),
      };
    });
}
