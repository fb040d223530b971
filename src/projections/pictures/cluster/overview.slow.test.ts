// Tests the cluster picture's model on real journals: locks, who waits for whom, and what is reused between updates.

// @ci
import { expect, test } from 'vitest';
import { equalPlain } from '../../../base/plain.ts';
import {
  deadlockFixture,
  deadStoreFixture,
  txnFixture,
} from '../../../testing/fixtures/cluster-fixtures.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';
import { foldRecord } from '../../fold/fold.ts';
import { keepWorld } from '../../state/copy-on-write.ts';
import { newWorld, type World } from '../../state/world.ts';
import { cardsOf } from './cards.ts';
import { overviewOf } from './overview.ts';

function pictureOf(world: World) {
  const overview = overviewOf(world, world.at);
  const options = {
    capacityOf: () => ({ tiles: 8, cells: 3 }),
    chosen: [],
    inUse: [],
    detail: 'numbers' as const,
  };
  return { ...overview, ...cardsOf(world, world.at, options) };
}

const waitsIn = (world: World): string[] =>
  pictureOf(world).clients.flatMap(({ node, waits }) =>
    waits.map(({ kind, lock }) => `${node} ${kind} ${lock?.key}`),
  );

test('one transaction is committed, one is about to commit, and one waits for it', async () => {
  const { records } = await txnFixture();
  const world = worldOf({ records });
  expect(waitsIn(world)).toEqual(['c2 holds max', 'c3 waits max']);
  // The lock on ann remains only on the replicas that have not applied its commit.
  const locked = pictureOf(world)
    .cards.flatMap(({ parts }) => parts.flatMap(({ tiles }) => tiles))
    .flatMap(({ key, owner }) => (owner === null ? [] : `${owner} ${key}`));
  expect(new Set(locked)).toEqual(new Set(['A ann', 'A joe', 'B max', 'B pam', 'B tom', 'C dan']));
  expect(locked.filter((lock) => lock === 'A joe')).toHaveLength(3);
});

test('a deadlock shows both waits', async () => {
  const { records } = await deadlockFixture();
  const world = worldOf({ records });
  expect(waitsIn(world).filter((wait) => wait.includes('waits'))).toEqual([
    expect.stringMatching(/^c1/),
    expect.stringMatching(/^c2/),
  ]);
});

test('cached parts stay correct through splits, moves, a kill and an election', async () => {
  const world = newWorld();
  for (const record of (await deadStoreFixture()).records) {
    foldRecord(world, record);
    if (record.n % 97 !== 0) continue;
    expect(equalPlain(pictureOf(world), pictureOf(keepWorld(world))), `${record.n}`).toBe(true);
  }
});
