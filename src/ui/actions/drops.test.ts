// Tests what dragging a replica onto a store, or a key onto another key, does. Also tests the actions on a key.

import { expect, test } from 'vitest';
import { offerOf } from '../../projections/explanations/actions/offers.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { worldOf } from '../../testing/fixtures/world-of.ts';
import { recorded } from '../../testing/harness/drivers/lab-of.ts';
import { keyEntity } from '../state/selection/entities.ts';
import { dropOf, replicaMove } from './drops.ts';
import { keyActions } from './table/key-actions.ts';
import { moveEntries } from './table/replica-actions.ts';

const LINES = [
  'wait 3s',
  'put ann 1',
  'put b 2',
  'begin',
  'put ann 100',
  'put bob 70',
  'put joe text',
  'commit',
  'wait 2s',
];
const after = async (...lines: string[]) =>
  worldOf({ records: await recorded(7, { clients: 1 }, [...LINES, ...lines]) });
const world = await after('join s4', 'join s5', 'wait 500ms', 'kill s5');
const ann = keyEntity('ann');
const rawAnn = keyEntity('ann', 'raw');

test('dropping a leader on a follower transfers leadership, and dropping a replica on a free store moves it', () => {
  const leader = Number(leaderOf(world, 1)?.store.slice(1));
  const follower = (leader % 3) + 1;
  const move = (from: number, to: number) => {
    const { request, words } = replicaMove(
      world,
      { type: 'replica', store: `s${from}`, region: 1 },
      `s${to}`,
    );
    return request ?? words;
  };
  expect(move(leader, follower)).toEqual({ type: 'transfer-leader', region: 1, store: follower });
  for (const from of [leader, follower])
    expect(move(from, 4)).toEqual({ type: 'transfer-peer', region: 1, from, to: 4 });
  expect(move(follower, leader)).toMatch(/already has a replica/);
  expect(move(1, 5)).toBe('S5 is down.');
  expect(move(4, 1)).toMatch(/no longer a member/);
  for (const node of ['s1', 'c1'])
    expect(
      dropOf(world, { type: 'replica', store: 's1', region: 1 }, { type: 'node', node }),
    ).toBeNull();
  expect(Object.keys(moveEntries(world, 1, 's1'))).toEqual(['move-to-s4']);
});

test('money moves only between transactional keys that hold numbers', () => {
  expect(dropOf(world, ann, keyEntity('bob'))?.run).toBeTypeOf('function');
  expect(dropOf(world, ann, ann)).toBeNull();
  expect(dropOf(world, ann, rawAnn)).toEqual({
    words: expect.stringMatching(/raw key/),
    run: null,
  });
  expect(dropOf(world, keyEntity('joe'), ann)).toEqual({
    words: 'joe does not hold a whole number.',
    run: null,
  });
});

test('a key’s actions depend on whether it is raw or transactional, and say what they would do', async () => {
  const split = await after('split ann --txn', 'wait 3s', 'begin', 'wait 1s');
  const action = (verb: string, key = ann, within = split) =>
    keyActions(within, key).find(({ id }) => id.startsWith(`${verb}:`));
  expect(action('split-here', keyEntity('joe'))?.hint).toBe(
    'ann and bob get a Region of their own. No data moves.',
  );
  for (const key of [ann, rawAnn])
    expect(action('split-here', key)?.unavailable).toMatch(/first key/);
  expect(action('split-here', keyEntity('b', 'raw'))?.line).toBe('try split b');
  expect(offerOf(world, { type: 'split', key: 'b' })).toMatchObject({
    commands: [{ request: { space: 'raw' } }],
  });
  expect(action('read', rawAnn, world)?.commands).toMatchObject([{ request: { type: 'get' } }]);
  expect(action('read')?.commands).toMatchObject([{ request: { type: 'get', space: 'txn' } }]);
  expect(action('versions', rawAnn)?.unavailable).toMatch(/raw key/);
  expect(action('write', rawAnn)?.unavailable).toMatch(/commit or roll back/);
});
