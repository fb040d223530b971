// Transactions as threads over the cloth: who is under way, which keys they tie together, what became of each key. Plain
// data, made from a world.

import { t } from '../../../language/translate.ts';
import {
  besideBlockers,
  lockedKeys,
  transactionsInSight,
  txnState,
  type TxnState,
} from '../../../projections/transactions/transaction.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import { regionAt, type MappedRegion } from '../../../projections/cluster/region-map.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import { txnName, txnStateWords } from '../../../projections/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { encodeKey } from '../../../tikv/mvcc/key.ts';
import { toneOf, type TxnTone } from '../transactions/txn-tone.ts';

export interface Thread {
  readonly startTs: number;
  readonly name: string;
  readonly client: NodeId;
  readonly state: TxnState;
  readonly tone: TxnTone;
  /** `committed, joe follows`. */
  readonly says: string;
  /** In the order of keys. */
  readonly knots: readonly Knot[];
  readonly waits: ThreadWait | null;
}

export interface Knot {
  readonly key: string;
  readonly region: RegionId;
  /** `open`: its lock is still to come. */
  readonly end: 'open' | 'locked' | 'committed' | 'undone';
  readonly primary: boolean;
}

/** A lock in its way. */
export interface ThreadWait {
  readonly key: string;
  readonly region: RegionId;
  readonly lockTs: number;
  readonly holder: string;
  /** It was refused: the wait would have closed a circle. */
  readonly refused: boolean;
}

/** Threads on one picture; the rest are counted. */
export const MOST_THREADS = 3;

export function threadsOf(world: World, now: Micros, regions: readonly MappedRegion[]) {
  const all = transactionsInSight(world, now);
  const threads = all.slice(0, MOST_THREADS).map((txn) => threadOf(world, txn, regions));
  return { threads, moreThreads: all.length - threads.length };
}

/** The most urgent ones that find room, in the order in which they stand. */
export const rowsOf = (threads: readonly Thread[], room: number): Thread[] =>
  besideBlockers(threads.slice(0, room));

function threadOf(world: World, txn: Transaction, regions: readonly MappedRegion[]): Thread {
  const state = txnState(txn);
  const home = (key: Bytes): RegionId => regionAt(regions, encodeKey(key)) ?? 0;
  const keys = new Set([
    ...txn.buffer.map(([key]) => key),
    ...txn.keys.map(({ key }) => key),
    ...(txn.asked.at(-1)?.keys ?? []),
  ]);
  const knots = [...keys].toSorted().map((key): Knot => {
    return {
      key: shown(key),
      region: home(key),
      end: endOf(txn, key),
      primary: key === txn.primary,
    };
  });
  const met = txn.waits ?? (state === 'deadlocked' ? txn.deadlock : null);
  return {
    startTs: txn.startTs,
    name: txn.name,
    client: txn.client,
    state,
    tone: toneOf(state),
    says: txnStateWords(world, txn),
    knots,
    waits:
      met === null
        ? null
        : {
            key: shown(met.key),
            region: home(met.key),
            lockTs: met.lockTs,
            holder: txnName(world, met.lockTs),
            refused: txn.waits === null,
          },
  };
}

function endOf(txn: Transaction, key: Bytes): Knot['end'] {
  const row = txn.keys.find((each) => each.key === key);
  if (row === undefined) return 'open';
  if (row.end === 'committed' || (row.end === 'unlocked' && txn.committedAt !== null))
    return 'committed';
  if (lockedKeys(txn).includes(key)) return 'locked';
  return row.end === null ? 'open' : 'undone';
}

/** What a thread says to those who listen: `Transaction A of c1: committed, joe follows. It holds joe`. */
export function threadSays({ name, client, says, waits }: Thread): string {
  return waits === null
    ? t('Transaction {name} of {store}: {says}', { name, store: nodeName(client), says })
    : t('Transaction {name} of {store}: {says}. {holder} holds the lock on {key}', {
        name,
        store: nodeName(client),
        says,
        holder: waits.holder,
        key: waits.key,
      });
}
