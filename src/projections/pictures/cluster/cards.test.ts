// Tests the replica cards of the cluster picture: their ranges, key tiles, logs and timers.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import type { World } from '../../state/world.ts';
import { cardsOf, timeLeft } from './cards.ts';
import { storeGroupsOf } from './store-groups.ts';
import { overviewOf } from './overview.ts';
import { rangeNames, shortKey } from './ranges.ts';

/** The picture's ranges and cards with every range open. */
function openAllRows(world: World, overrides = {}) {
  const options = {
    capacityOf: () => ({ tiles: 2, cells: 3 }),
    chosen: [],
    inUse: [],
    detail: 'usual' as const,
  };
  return cardsOf(world, world.at, { ...options, ...overrides });
}

test('range names match their keys, and chosen and locked keys get tiles first', async () => {
  const lab = await labOf();
  const puts = ['ann', 'bob', 'joe', 'zoe'].map((key) => `put ${key} 1`);
  await runAll(lab, ['wait 4s', 'begin', ...puts, 'commit', 'wait 1s', 'split r', 'wait 2s']);
  await runAll(lab, ['begin pessimistic as A', 'lock zoe', 'wait 1s']);
  const { ranges, cards } = openAllRows(lab.world, { chosen: [boundOf('txn', 'joe')] });
  expect(ranges.map((range) => [range.space, rangeNames(range)[0], range.more])).toEqual([
    ['raw', 'before r', 0],
    ['raw', 'from r on', 0],
    ['txn', 'all keys', 2],
  ]);
  const tiles = [
    { key: 'joe', owner: null },
    { key: 'zoe', owner: 'A' },
  ];
  expect(cards.filter(({ region }) => region === 1)).toMatchObject(
    ['s1', 's2', 's3'].map((store) => ({ store, parts: [{ tiles: [] }, { tiles }] })),
  );
  expect(shortKey('customer-000123', 7)).toBe('cu…0123');
});

test('a partition shows its sides, the running timers, and then an entry that will be lost', async () => {
  const lab = await labOf();
  const { world } = lab;
  const timer = () => timeLeft(world, world.replicas['s1']![1]!, world.at, false);
  const doomed = () =>
    openAllRows(world).cards.flatMap(({ store, log }) =>
      log.filter((cell) => cell.isDoomed).map(({ label }) => `${store} ${label}`),
    );
  await runAll(lab, ['wait 4s', 'put ann 1', 'wait 1s']);
  expect(timer()).toBeNull();
  await runAll(lab, ['partition s3,c1|s1,s2,c2,pd1', 'put ann 2', 'wait 600ms']);
  expect(timer()?.left).toBeGreaterThan(0);
  expect(doomed()).toEqual([]);
  expect(storeGroupsOf(world, world.at)).toMatchObject({
    faults: [],
    groups: [
      { company: expect.stringContaining('c2'), captions: expect.arrayContaining(['a majority']) },
      { company: 'with c1', captions: expect.arrayContaining(['no majority']) },
    ],
  });
  await runAll(lab, ['wait 4s']);
  expect(doomed()).toEqual(['s3 ann = 2']);
  // S3's log is as long as the new leader's, but it lacks the entry that began the new term.
  expect(openAllRows(world).cards.map(({ behind }) => behind)).toEqual([0, 0, 1]);
  const cardWithoutSpoilers = openAllRows(world, { detail: 'logs', hidesDoom: true }).cards[2]!;
  expect(cardWithoutSpoilers.notes).toContain('was the leader');
  expect(JSON.stringify(cardWithoutSpoilers)).not.toMatch(/"doomed"|"isDoomed":true|lost/);
});

test('each side of a partition says what it can do', async () => {
  const lab = await labOf();
  const { world } = lab;
  const abilities = () =>
    storeGroupsOf(world, world.at).groups.flatMap(({ ability }) => ability?.wordings[1] ?? []);
  await runAll(lab, ['wait 4s', 'put ann 1', 'wait 400ms', 'isolate s3']);
  // One read can ask for the lease although the setting is off, so the label must not deny it.
  expect(abilities()[1]).toBe('Can’t write');
  await lab.run('config set client.lease-reads true');
  expect(abilities()).toEqual(['Can go on', 'Can read for now']);
  await runAll(lab, ['wait 4s', 'kill s1', 'wait 4s']);
  expect(abilities()).toEqual(['Can only wait', 'Can only wait']);
  // A replica answers a stale read alone, so the label must not deny every read.
  await lab.run('config set resolved-ts.enable true');
  expect(abilities()).toEqual(['Can’t write', 'Can’t write']);
});

test('a lesson that hides PD shows every client with its cut links, and PD only while it is down', async () => {
  const lab = await labOf();
  const overview = () => overviewOf(lab.world, lab.world.at, 'clients');
  await runAll(lab, ['wait 4s', 'isolate c1', 'cut s2 c2']);
  expect(overview().clients.map(({ doing }) => doing)).toEqual(['cut off', 'no link to S2']);
  expect(overview().faults.flatMap(({ from, to }) => [from, to])).toContain('c2');
  expect(overview().pd).toBeNull();
  await runAll(lab, ['kill pd1', 'load uniform 5/s', 'wait 2500ms']);
  expect(overview().pd?.status).toBe('down');
  expect(overview().clients[0]?.steps).toMatchObject([{ words: 'A request has waited 2 s' }]);
});

test('a write that was acknowledged without a sync is not said to be on disk', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'mutate M06 on', 'kill s1', 'disk s2 slow 2s', 'put joe 30']);
  await runAll(lab, ["wait until {key('joe').value == '30'}"]);
  const tiles = openAllRows(lab.world).cards.flatMap(({ parts }) => parts[0]!.tiles);
  expect(tiles.map(({ state, instead }) => instead ?? state)).toEqual([
    'missing',
    'memory',
    'committed',
  ]);
});

test('a follower’s lock is decided only once the leader has applied its commit', async () => {
  const lab = await labOf();
  const ann = () =>
    openAllRows(lab.world).cards.map(({ parts }) => {
      const { state, outcome, value } = parts[0]!.tiles[0]!;
      return `${value} ${outcome ?? state}`;
    });
  await runAll(lab, ['wait 4s', 'begin', 'put ann 100', 'put bob 100', 'commit', 'wait 3s']);
  await runAll(lab, ['move 30 ann bob as A', "wait until {txn('A').phase == 'committing'}"]);
  await runAll(lab, ['hold MsgAppendResponse', 'wait 200ms']);
  expect(ann()).toEqual(['100 locked', '100 locked', '100 locked']);
  await runAll(lab, [
    'hold MsgAppend',
    'hold MsgHeartbeat',
    'release MsgAppendResponse',
    'wait 100ms',
  ]);
  expect(ann()).toEqual(['100 decided', '100 decided', '70 committed']);
  await runAll(lab, ['kill s1', 'isolate s2']);
  expect(ann()).toEqual(['100 locked', '100 locked', '70 committed']);
});

test('a plain card has a tile for a chosen key that no store has', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'put ann 1', 'wait 1s']);
  const { cards } = openAllRows(lab.world, { detail: 'plain', chosen: [boundOf('raw', 'joe')] });
  expect(cards[0]?.parts[0]?.tiles).toMatchObject([
    { key: 'ann' },
    { key: 'joe', state: 'absent' },
  ]);
});
