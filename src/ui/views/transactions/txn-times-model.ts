// Transactions by time: what each of them did when, who holds up whom. Plain data, made from a
// world; time itself is added frame by frame.

import { t } from '../../../language/translate.ts';
import {
  besideBlockers,
  expiryOf,
  transactionsInSight,
  txnState,
  type TxnState,
} from '../../../projections/transactions/transaction.ts';
import { txnSpans, type TxnSpan } from '../../../projections/transactions/txn-spans.ts';
import { versionsNow } from '../../../projections/transactions/key-home.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import { txnSpanWords } from '../../../projections/transactions/txn-span-words.ts';
import { tsWord, txnStateWords } from '../../../projections/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { toneOf, type TxnTone } from './txn-tone.ts';

export interface TxnRow {
  readonly startTs: number;
  readonly name: string;
  /** `c1, start 23`. */
  readonly who: string;
  readonly kind: 'optimistic' | 'pessimistic';
  readonly state: TxnState;
  readonly tone: TxnTone;
  readonly says: string;
  /** `again`: an earlier bar of the row has the same words. */
  readonly spans: readonly (Omit<TxnSpan, 'keys'> & {
    readonly words: string;
    readonly again: boolean;
  })[];
  /** Timestamps of PD: when they came, and their positions. */
  readonly stamps: readonly { readonly at: Micros; readonly word: string }[];
  readonly committedAt: Micros | null;
  /** Of a dead client: when the last of its locks may be removed. */
  readonly expiresAt: Micros | null;
  readonly waits: { readonly lockTs: number; readonly key: string; readonly since: Micros } | null;
  /** Its wait would have closed a circle. */
  readonly refused: boolean;
}

const SECOND: Micros = 1_000_000;
/** How much time can be before now: steps that are small enough to follow. */
const STRETCHES: readonly Micros[] = [0.5, 0.7, 1, 1.4, 2, 2.8, 4].map((each) => each * SECOND);

export function txnTimes(world: World, now: Micros, most: number) {
  const under = transactionsInSight(world, now).slice(0, most);
  const oldest = Math.min(now, ...under.map(({ begunAt }) => begunAt));
  const longest = STRETCHES.at(-1) ?? SECOND;
  const stretch =
    under.length === 0
      ? longest
      : (STRETCHES.find((each) => now - oldest <= each * 0.9) ?? longest);
  /** Those that were over within this time find the places that are left. */
  const others = world.transactions.list
    .filter((txn) => !under.includes(txn) && txn.keys.length > 0)
    .filter(({ endedAt }) => (endedAt ?? 0) > now - stretch)
    .slice(under.length - most);
  const rows = [...under, ...(under.length < most ? others : [])].map((txn) => rowOf(world, txn));
  return {
    rows: besideBlockers(rows),
    more: Math.max(0, transactionsInSight(world, now).length - most),
    stretch,
  };
}

function rowOf(world: World, txn: Transaction): TxnRow {
  const { startTs, client, begunAt, commitTs, committingAt, committedAt } = txn;
  const state = txnState(txn);
  const refused = state === 'deadlocked' ? txn.deadlock : null;
  const met = txn.waits ?? (refused === null ? null : { ...refused, since: refused.at });
  const committed = committingAt ?? committedAt;
  return {
    startTs,
    name: txn.name,
    who: t('{store}, start {ts}', { store: nodeName(client), ts: tsWord(world, startTs) }),
    kind: txn.pessimistic ? 'pessimistic' : 'optimistic',
    state,
    tone: toneOf(state),
    says: txnStateWords(world, txn),
    spans: txnSpans(txn).map((span, i, all) => {
      const { keys: _keys, ...rest } = span;
      const words = txnSpanWords(world, span);
      return {
        ...rest,
        words,
        again: all.slice(0, i).some((each) => txnSpanWords(world, each) === words),
      };
    }),
    stamps: [
      { at: begunAt, word: tsWord(world, startTs) },
      ...(commitTs === null || committed === null
        ? []
        : [{ at: committed, word: tsWord(world, commitTs) }]),
    ],
    committedAt,
    expiresAt: state === 'abandoned' ? expiryIn(world, startTs) : null,
    waits: met === null ? null : { lockTs: met.lockTs, key: shown(met.key), since: met.since },
    refused: state === 'deadlocked',
  };
}

function expiryIn(world: World, startTs: number): Micros | null {
  const ends = versionsNow(world).flatMap(({ lock }) =>
    lock?.startTs === startTs ? [expiryOf(lock)] : [],
  );
  return ends.length === 0 ? null : Math.max(...ends);
}

/** Who waits for whom: transactions that hang together, in a row, each waiting for one further on or back. */
export function waitChains(rows: readonly TxnRow[]): TxnRow[][] {
  const byStart = new Map(rows.map((row) => [row.startTs, row]));
  const left = new Set(rows.filter(({ waits }) => waits !== null));
  const chains: TxnRow[][] = [];
  // Those that nobody waits for begin; in a circle, anybody does.
  const awaited = new Set(rows.map(({ waits }) => waits?.lockTs));
  const first = [...left].toSorted(
    (a, b) =>
      Number(awaited.has(a.startTs)) - Number(awaited.has(b.startTs)) ||
      Number(a.refused) - Number(b.refused),
  );
  for (const start of first) {
    const chain: TxnRow[] = [];
    let at: TxnRow | undefined = start;
    while (at !== undefined && left.has(at)) {
      chain.push(at);
      left.delete(at);
      at = byStart.get(at.waits?.lockTs ?? 0);
    }
    if (chain.length === 0) continue;
    const known = chains.find((each) => at !== undefined && each.includes(at));
    if (known !== undefined && !chain.includes(at as TxnRow)) known.unshift(...chain);
    else chains.push(at === undefined || chain.includes(at) ? chain : [...chain, at]);
  }
  return chains;
}
