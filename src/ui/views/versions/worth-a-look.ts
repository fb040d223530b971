// What a reader of Versions may overlook: write conflicts, write skews, locks that nobody holds any more, collected
// versions. Each with its place, and with what the picture draws of it.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import {
  writeConflicts,
  writeSkews,
  type SkewHalf,
} from '../../../projections/topics/transactions/isolation.ts';
import {
  heldLocks,
  txnState,
  type HeldKey,
} from '../../../projections/topics/transactions/transaction.ts';
import { placeOf, type Transaction } from '../../../projections/state/mvcc.ts';
import { shown } from '../../../projections/state/format.ts';
import { keysWord, tsWord, txnName } from '../../../projections/topics/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';

export interface Finding {
  readonly id: string;
  readonly kind: 'conflict' | 'skew' | 'lock' | 'collected';
  readonly title: string;
  readonly text: string;
  /** Where it is: the place of a timestamp, and a key where it has one. */
  readonly at: number;
  readonly key: Bytes | null;
}

/** Of each kind; the newest. */
const MOST = 3;
const newest = <T>(all: readonly T[]): T[] => all.slice(-MOST).toReversed();

export function worthALook(world: World): Finding[] {
  const { list } = world.transactions;
  return [
    ...newest(writeConflicts(list)).map((conflict) => conflictFinding(world, conflict)),
    ...newest(writeSkews(list)).map((skew) => skewFinding(world, skew)),
    ...heldLocks(world)
      .filter(({ txn, isExpired }) => txn?.phase === 'abandoned' || isExpired)
      .slice(0, MOST)
      .map((held) => lockFinding(world, held)),
    ...collected(world),
  ];
}

function conflictFinding(
  world: World,
  { loser, over }: ReturnType<typeof writeConflicts>[number],
): Finding {
  const at = tsWord(world, loser.startTs);
  const again = retryOf(world.transactions.list, loser);
  const { name } = loser;
  const winner = txnName(world, over.startTs);
  const key = shown(over.key);
  const ts = over.commitTs === null ? null : tsWord(world, over.commitTs);
  return {
    id: `conflict:${loser.startTs}`,
    kind: 'conflict',
    title: t('Write conflict on {key}', { key }),
    text: paragraph([
      ts === null
        ? t('{name} began at {at}, and {winner} changed {key}.', { name, at, winner, key })
        : t('{name} began at {at}, and {winner} changed {key} at {ts}.', {
            name,
            at,
            winner,
            key,
            ts,
          }),
      again === null
        ? t('{name} would have overwritten that change unseen, so it failed.', { name })
        : t(
            '{name} would have overwritten that change unseen, so it failed and started over as {retry}.',
            { name, retry: again.name },
          ),
    ]),
    at: placeOf(world.transactions, loser.startTs) ?? 0,
    key: over.key,
  };
}

function skewFinding(world: World, [one, other]: readonly [SkewHalf, SkewHalf]): Finding {
  const half = ({ txn, read, wrote }: SkewHalf) =>
    t('{name} read {read} and changed {wrote}', {
      name: txn.name,
      read: shown(read),
      wrote: shown(wrote),
    });
  return {
    id: `skew:${one.txn.startTs}:${other.txn.startTs}`,
    kind: 'skew',
    title: t('Write skew on {keys}', { keys: keysWord([one.wrote, other.wrote].toSorted()) }),
    text: t('{one}; {other}. Neither saw the other’s change. Snapshot isolation allows this.', {
      one: half(one),
      other: half(other),
    }),
    at: placeOf(world.transactions, one.txn.startTs) ?? 0,
    key: one.wrote,
  };
}

/** A transfer that starts over gives its next attempt a number: `A`, `A-2`. */
function retryOf(list: readonly Transaction[], { name, client }: Transaction): Transaction | null {
  const [, base = name, round = '1'] = /^(.+)-(\d+)$/.exec(name) ?? [];
  const next = `${base}-${Number(round) + 1}`;
  return list.find((txn) => txn.name === next && txn.client === client) ?? null;
}

function lockFinding(world: World, { key, lock, txn }: HeldKey): Finding {
  const by = txnName(world, lock.startTs);
  const isCommitted = txn !== null && txnState(txn) === 'committed';
  const died = txn?.phase === 'abandoned';
  const primary = shown(lock.primary);
  const ts = isCommitted ? tsWord(world, txn.commitTs ?? 0) : '';
  const before = isCommitted
    ? died
      ? t('{by} committed {primary} at {ts}, then its client died.', { by, primary, ts })
      : t('{by} committed {primary} at {ts}.', { by, primary, ts })
    : died
      ? t('The client of {by} died before the commit.', { by })
      : t('{by} has not committed in time.', { by });
  const then = isCommitted
    ? t('The next read of {key} asks {primary} and finishes {by}.', {
        key: shown(key),
        primary,
        by,
      })
    : t('A client that meets the lock after it expires rolls {by} back.', { by });
  return {
    id: `lock:${key}`,
    kind: 'lock',
    title: t('{key} is still locked by {by}', { key: shown(key), by }),
    text: paragraph([before, then]),
    at: placeOf(world.transactions, lock.startTs) ?? 0,
    key,
  };
}

function collected(world: World): Finding[] {
  const { safePoint } = world.pd;
  if (safePoint === 0) return [];
  const at = tsWord(world, safePoint);
  return [
    {
      id: 'collected',
      kind: 'collected',
      title: t('Garbage collection up to {at}', { at }),
      text: t('Each key keeps one version from before that. Older reads are refused.'),
      at: placeOf(world.transactions, safePoint) ?? 0,
      key: null,
    },
  ];
}

/** From the start of a transaction to the change that made it fail. */
export interface ConflictMark {
  readonly name: string;
  readonly startTs: number;
  readonly key: Bytes;
  readonly from: number;
  readonly to: number;
}

/** From what a transaction read to what it wrote. */
export interface SkewMark {
  readonly id: string;
  readonly from: { readonly at: number; readonly key: Bytes };
  readonly to: { readonly at: number; readonly key: Bytes };
}

export interface Marks {
  readonly conflicts: readonly ConflictMark[];
  readonly skews: readonly (readonly [SkewMark, SkewMark])[];
}

export function marksOf(world: World): Marks {
  const { transactions } = world;
  const place = (ts: number) => placeOf(transactions, ts) ?? -Infinity;
  const arrow = ({ txn, commitTs, read, wrote }: SkewHalf): SkewMark => ({
    id: txn.name,
    from: { at: place(txn.startTs), key: read },
    to: { at: place(commitTs), key: wrote },
  });
  return {
    conflicts: writeConflicts(transactions.list).map(({ loser, over }) => ({
      name: loser.name,
      startTs: loser.startTs,
      key: over.key,
      from: place(loser.startTs),
      to: place(Number(over.commitTs ?? over.startTs)),
    })),
    skews: writeSkews(transactions.list).map(([one, other]) => [arrow(one), arrow(other)] as const),
  };
}
