// What Versions shows: the versions of each key in the order of timestamps, and what one read finds. Plain data, made from a
// world; the engine's own rules read.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { endsOf, rangeName } from '../../../projections/pictures/cluster/rows.ts';

import { versionsNow, versionsOfKey } from '../../../projections/topics/transactions/key-home.ts';
import {
  isVersion,
  placeOf,
  timestampAt,
  type KeyVersions,
} from '../../../projections/state/mvcc.ts';
import { settledRead } from '../../../projections/topics/transactions/read-at.ts';
import { shown } from '../../../projections/state/format.ts';
import { tsWord, txnName } from '../../../projections/topics/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { tsOf, type PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { hasBar, positionOf, rowsOf, type VersionRow } from '../keys/rows-on-disk-model.ts';
import type { Range } from '../../state/selection/versions-store.ts';

export interface VersionsShape {
  /** In their order. */
  readonly keys: readonly { readonly key: Bytes; readonly region: RegionId }[];
  /** The names of their Regions. */
  readonly regions: Readonly<Record<RegionId, string>>;
  /** From the first commit that is known to the newest timestamp. */
  readonly all: Range;
  /** Reads before this place are refused; null: garbage was never collected. */
  readonly safePoint: number | null;
}

const isShown = ({ lock, writes }: KeyVersions): boolean => lock !== null || writes.some(isVersion);

export function versionsShape(world: World): VersionsShape {
  const { transactions, pd } = world;
  const rows = versionsNow(world).filter(isShown);
  const first = transactions.given[0]?.n ?? 0;
  const last = transactions.given.at(-1)?.n ?? 0;
  const begins = rows.map(({ lock, writes }) => {
    const oldest = writes.findLast(isVersion)?.commitTs ?? lock?.startTs ?? 0;
    return placeOf(transactions, oldest) ?? first;
  });
  return {
    keys: rows.map(({ key, region }) => ({ key, region })),
    regions: Object.fromEntries(
      mapRegions(world).map(({ id, region }) => [id, rangeName(endsOf(world, region))]),
    ),
    all: { from: Math.floor(Math.min(last, ...begins)), to: last },
    safePoint: pd.safePoint === 0 ? null : (placeOf(transactions, pd.safePoint) ?? first),
  };
}

/** One version of a key, with the words of its tooltip. */
interface BarModel extends VersionRow {
  readonly says: string;
}

interface LockModel {
  readonly from: number;
  readonly by: string;
  readonly startTs: number;
}

/** What the read finds in this key. */
interface PlateModel {
  /** `ask`: a lock is in the way, and its primary knows more. */
  readonly kind: 'value' | 'ask' | 'nothing' | 'forgotten';
  readonly word: string;
  readonly says: string;
}

interface Found {
  /** The `commitTs` of the version that the read picks. */
  readonly picked: number | null;
  readonly plate: PlateModel;
}

export interface RowModel extends Found {
  readonly bars: readonly BarModel[];
  /** From the start of the next writer to its commit. */
  readonly locked: readonly Range[];
  readonly lock: LockModel | null;
}

const nothing = (): PlateModel => ({ kind: 'nothing', word: '–', says: t('not found') });

/** The row of a key, as far as `range` shows it, with what a read at place `at` finds. */
export function rowModel(world: World, key: Bytes, range: Range, at: number): RowModel {
  const versions = versionsOfKey(world, key);
  if (versions === null)
    return { bars: [], locked: [], lock: null, picked: null, plate: nothing() };
  const place = (ts: PlainTs): number => positionOf(world, ts);
  const isInSight = ({ from, to }: { from: number; to: number | null }) =>
    from <= range.to && (to ?? Infinity) >= range.from;
  const { lock } = versions;
  // Untranslated: this is TiKV’s identifier.
  const blocks = lock?.lockType !== 'Pessimistic';
  return {
    bars: rowsOf(world, versions)
      .filter((row) => hasBar(row) && isInSight(row))
      .map((row) => ({ ...row, says: barWords(world, row) }))
      .toReversed(),
    locked: versions.writes
      .filter(isVersion)
      .map(({ startTs, commitTs }) => ({ from: place(startTs), to: place(commitTs) }))
      .filter(isInSight),
    lock:
      lock && blocks
        ? {
            from: place(lock.startTs),
            by: txnName(world, lock.startTs),
            startTs: Number(lock.startTs),
          }
        : null,
    ...readOf(world, versions, at),
  };
}

function barWords(world: World, { value: word, removed, startTs, commitTs }: VersionRow): string {
  if (removed) return t('{word}, deleted by garbage collection', { word });
  const by = txnName(world, startTs);
  return t('{word}, committed at {ts} by {by}', { word, ts: tsWord(world, commitTs), by });
}

function readOf(world: World, versions: KeyVersions, at: number): Found {
  const ts = timestampAt(world.transactions, at) ?? 0;
  const { value, commitTs, asked } = settledRead(world, versions, ts);
  if (asked !== null) {
    const found = value === null ? t('not found') : shown(value);
    const key = shown(asked);
    const says = t('locked: the read asks {asked}, and then finds {found}', { asked: key, found });
    return {
      picked: commitTs,
      plate: { kind: 'ask', word: t('ask {asked}', { asked: key }), says },
    };
  }
  if (value !== null)
    return { picked: commitTs, plate: { kind: 'value', word: shown(value), says: shown(value) } };
  const oldest = versions.writes.findLast(isVersion);
  if (versions.dropped > 0 && (oldest === undefined || tsOf(oldest.commitTs) > ts)) {
    const says = t('Loom no longer keeps this version');
    return { picked: null, plate: { kind: 'forgotten', word: '?', says } };
  }
  return { picked: null, plate: nothing() };
}

/** A commit as the head of its column, and the row down to which its keys are tied. */
export interface CommitModel {
  readonly at: number;
  readonly name: string;
  readonly startTs: number;
  /** The last of its keys. */
  readonly down: Bytes;
}

export function commitsIn(world: World, range: Range): CommitModel[] {
  return world.transactions.list
    .flatMap((txn): CommitModel[] => {
      const { name, startTs, commitTs, committedAt } = txn;
      const down = txn.keys
        .flatMap(({ key, end }) => (end === 'committed' ? key : []))
        .toSorted()
        .at(-1);
      if (commitTs === null || committedAt === null || down === undefined) return [];
      const at = placeOf(world.transactions, commitTs);
      if (at === null || at < range.from || at > range.to) return [];
      return [{ at, name, startTs, down }];
    })
    .toSorted((a, b) => a.at - b.at);
}
