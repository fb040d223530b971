// Tests that a write in one log entry reads the same in the log, on its messages and on its tile, however it was made.

import { expect, test } from 'vitest';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';
import { leaderOf, replicasOf } from '../../topics/cluster/selectors.ts';
import { entryLabel, entryLines } from './entry-label.ts';
import { messageStyle } from './message-style.ts';
import { replicaKey } from './replica-keys.ts';

test.each([
  ['put ann 55', 'ann = 55', 'ann = 55', '55'],
  ['begin 1pc; put ann 55; commit', 'ann = 55', 'ann = 55', '55'],
  ['begin 1pc; delete ann; commit', 'delete ann', 'Delete ann', null],
  ['begin 1pc; put ann 55; put bob 5; commit', '2 writes', '2 writes', '55'],
])('`%s` reads “%s”', async (lines, label, words, next) => {
  const lab = await firstVisit(2);
  const { world } = lab;
  const wordsOf = (type: string): (string | null)[] =>
    world.flights
      .filter(({ message }) => message.type === type)
      .map((flight) => messageStyle(world, flight).words);
  await runAll(lab, ['hold kv-prewrite', ...lines.split('; '), 'wait 400ms']);
  expect(wordsOf('txn-request')).toEqual([words]);
  await runAll(lab, ['hold MsgAppend', 'release kv-prewrite', 'wait 200ms']);
  expect(wordsOf('raft')).toContain(words);
  const tile = replicaKey(world, leaderOf(world, 1)!, { space: 'txn', key: 'ann' }, world.at);
  expect(tile).toEqual({ state: 'disk', value: '100', next });
  await runAll(lab, ['release all', 'wait 1s']);
  for (const { log } of replicasOf(world, 1))
    expect(entryLabel(log.entries.at(-1)!.content)).toBe(label);
});

test('a store that catches up after the commit labels the entry as the others do', async () => {
  const lab = await firstVisit(2);
  const behind = replicasOf(lab.world, 1).find(({ role }) => role !== 'leader')!.store;
  const write = ['begin 1pc', 'put ann 55', 'commit', 'wait 1s'];
  await runAll(lab, [`kill ${behind}`, ...write, `restart ${behind}`, 'wait 2s']);
  expect(entryLabel(lab.world.replicas[behind]![1]!.log.entries.at(-1)!.content)).toBe('ann = 55');
});

test('a key with a space stays in one line of a tall cell', () => {
  const [key, value] = entryLines({ type: 'put', key: 'a b', value: '5' });
  expect(key).toContain('a b');
  expect(value).toBe('= 5');
});
