// Tests the states that a key's tile goes through on each replica.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { leaderOf } from '../../topics/cluster/selectors.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import { replicaKey, isListComplete, keysIn, keySpacesOf, lockedRegions } from './replica-keys.ts';

type Lab = Awaited<ReturnType<typeof labOf>>;

const ALL = { startKey: '', endKey: '' };
const RAW: MapKey = { space: 'raw', key: 'ann' };
const TXN: MapKey = { space: 'txn', key: 'ann' };
const ACCOUNTS = ['begin', 'put ann 100', 'put zoe 100', 'commit'];

async function start(
  lines: readonly string[],
): Promise<{ lab: Lab; leader: string; follower: string }> {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', ...lines, 'wait 4s']);
  const leader = leaderOf(lab.world, 1)!.store;
  return { lab, leader, follower: leader === 's1' ? 's2' : 's1' };
}

/** Runs a console line, and lists the states that a key's tile on this store goes through over the next few seconds. */
async function tilesAfter(lab: Lab, line: string, store: string, name: MapKey): Promise<string[]> {
  const { world, conductor } = lab;
  const tiles: string[] = [];
  await runAll(lab, [line]);
  await conductor.advance(conductor.now + 8_000_000, () => {
    const replicaTiles = Object.values(world.replicas[store]!).map((each) =>
      replicaKey(world, each, name, world.at),
    );
    const { state, value, next } =
      replicaTiles.find((each) => each.state !== 'absent') ?? replicaTiles[0]!;
    const tile = `${state} ${value}${next === undefined ? '' : `→${next}`}`;
    if (tiles.at(-1) !== tile) tiles.push(tile);
    return false;
  });
  return tiles;
}

test('a raw write goes through memory and disk, and is green for a while', async () => {
  const { lab, follower } = await start(['put ann 100']);
  expect(await tilesAfter(lab, 'put ann 70', follower, RAW)).toEqual([
    'applied 100',
    'memory 100→70',
    'disk 100→70',
    'committed 70',
    'applied 70',
  ]);
  expect(keySpacesOf(lab.world)).toEqual({ raw: true, txn: false });
  await runAll(lab, ['delete ann', 'wait 1s']);
  expect(keysIn(lab.world, ALL)).toEqual([]);
  expect(keySpacesOf(lab.world).raw).toBe(false);
});

test('a store that catches up keeps its old value until then, and is not green', async () => {
  const { lab, follower } = await start(['put ann 100']);
  await runAll(lab, [`isolate ${follower}`, 'put ann 70', 'put bob 1', 'wait 3s']);
  expect(keysIn(lab.world, ALL)[0]).toMatchObject({ key: 'ann', isChanging: true });
  expect(await tilesAfter(lab, 'heal', follower, RAW)).toEqual([
    'applied 100',
    'memory 100→70',
    'applied 70',
  ]);
  expect(isListComplete(lab.world, ALL)).toBe(true);
});

test('a write that is truncated from the log is undone', async () => {
  const { lab, leader } = await start(['put ann 100']);
  const others = ['s1', 's2', 's3'].filter((store) => store !== leader);
  await runAll(lab, [
    `partition ${leader}|${others.join(',')}`,
    'put ann 5',
    'wait 200ms',
    'kill c1',
    'wait 5s',
  ]);
  expect(await tilesAfter(lab, 'heal', leader, RAW)).toEqual([
    'disk 100→5',
    'undone 100→5',
    'applied 100',
  ]);
});

test('a transfer locks its key and then commits it', async () => {
  const { lab, follower } = await start(ACCOUNTS);
  expect(await tilesAfter(lab, 'move 30 ann zoe', follower, TXN)).toEqual([
    'applied 100',
    'memory 100→70',
    'disk 100→70',
    'locked 100→70',
    'committed 70',
    'applied 70',
  ]);
});

test('the primary stays green while its transaction has a lock, but not on a store that is down', async () => {
  const { lab, follower } = await start([
    ...ACCOUNTS,
    'wait 1s',
    'split m --txn',
    'kill c1 at before-answer',
  ]);
  expect((await tilesAfter(lab, 'move 30 ann zoe', follower, TXN)).at(-1)).toBe('committed 70');
  expect(lockedRegions(lab.world).get(follower)).toEqual(new Set([1]));
  expect(await tilesAfter(lab, `kill ${follower}`, follower, TXN)).toEqual(['applied 70']);
});

test('a prewrite that a reader rolls back is undone', async () => {
  const { lab, follower } = await start([
    ...ACCOUNTS,
    'wait 1s',
    'kill c1 at before-primary-commit',
    'move 30 ann zoe',
  ]);
  await runAll(lab, ['restart c1', 'begin']);
  expect(await tilesAfter(lab, 'get ann', follower, TXN)).toEqual([
    'locked 100→70',
    'undone 100→70',
    'applied 100',
  ]);
});
