// Threads of transactions, from what the real engine lives: one that is committed, one about to commit, one that waits; and
// two that wait for each other.

import { expect, test } from 'vitest';
import { txnSpans } from '../../../projections/transactions/txn-spans.ts';
import { txnSpanWords } from '../../../projections/transactions/txn-span-words.ts';
import type { World } from '../../../projections/state/world.ts';
import { deadlockFixture, txnFixture } from '../../../testing/fixtures/weave-fixtures.ts';
import { txnTimes, waitChains } from '../transactions/txn-times-model.ts';
import { threadFlights } from './thread-flights.ts';
import { placeThreads } from './thread-layout.ts';
import { rowsOf, threadSays } from './thread-model.ts';
import { lockShape, weaveShape } from './weave-shape.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const PLACES: Readonly<Record<string, number>> = {
  ann: 100,
  dan: 300,
  joe: 400,
  max: 500,
  pam: 600,
  tom: 700,
};

const placed = (world: World, at: number) => {
  const rows = rowsOf(lockShape(world, at).threads, 3);
  return placeThreads(rows, [149, 181, 213], (key) => PLACES[key], 90);
};

test('three transactions: what ties their keys, who waits for whom, and the message that commits', async () => {
  const { records, at } = await txnFixture();
  const world = worldOf({ records });
  const shape = weaveShape(world, at);
  expect(shape.sentence).toBe('A is committed. C waits for B, which is about to commit.');
  const threads = placed(world, at);
  expect(threads.map(({ thread }) => threadSays(thread))).toEqual([
    'Transaction A of c1: committed, joe follows',
    'Transaction B of c2: committing max',
    'Transaction C of c3: waits for B. B holds the lock on max',
  ]);
  const [a, b, c] = threads;
  expect(a?.knots.map(({ key, end }) => `${key} ${end}`)).toEqual(['ann committed', 'joe locked']);
  expect(b?.lines.map(({ look }) => look)).toEqual(['held', 'held']);
  // The key that it waits for has the holder's knot, not one of its own.
  expect(c?.knots.map(({ key }) => key)).toEqual(['dan']);
  expect(c?.wait).toMatchObject({ from: 300, to: 500, holderY: 181, words: 'held by B' });

  const starts = threads.map(({ thread }) => thread.startTs);
  const flights = threadFlights(world, at, starts);
  expect(flights.map(({ does, tone }) => `${does} ${tone}`)).toEqual(['commit joe commit']);
  // Replicas that have applied a lock have its holder's letter; of ann, those that have not applied the commit.
  const locked = lockShape(world, at).locks.map(({ key, holder }) => `${holder} ${key}`);
  expect(locked.toSorted()).toEqual(['A ann', 'A joe', 'B max', 'B pam', 'B tom', 'C dan']);
  expect(lockShape(world, at).locks.find(({ key }) => key === 'joe')?.stores).toHaveLength(3);

  const spans = world.transactions.list
    .slice(-3)
    .map((txn) => txnSpans(txn).map((span) => txnSpanWords(world, span)));
  expect(spans).toEqual([
    ['reads ann', 'locks ann and joe', 'holds ann and joe', 'commits ann', 'joe follows'],
    ['locks max, pam and tom', 'holds max, pam and tom', 'commits max'],
    ['locks dan and max', 'waits for B'],
  ]);
});

test('a deadlock: both waits are shown, and who closed the circle has to give way', async () => {
  const { records, at } = await deadlockFixture();
  const world = worldOf({ records });
  expect(weaveShape(world, at).sentence).toBe(
    'A and B wait for each other, which is a deadlock. B closed the circle, so B has to give way.',
  );
  const [a, b] = placed(world, at);
  expect(a?.wait).toMatchObject({ refused: false, holderY: 181, words: 'held by B' });
  expect(b?.wait).toMatchObject({ refused: true, holderY: 149, words: 'refused: held by A' });
  const { rows } = txnTimes(world, at, 6);
  expect(rows.map(({ name }) => name)).toEqual(['A', 'B']);
  expect(waitChains(rows).map((chain) => chain.map(({ name }) => name))).toEqual([['A', 'B']]);
});
