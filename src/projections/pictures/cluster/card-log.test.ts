// Tests which log entries a replica's card shows, and how it labels them.

import { expect, test } from 'vitest';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { listener } from '../../../testing/harness/drivers/listener.ts';
import type { World } from '../../state/world.ts';
import { cardsOf } from './cards.ts';
import { MEANINGS } from '../../../lab/dialects/meanings.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';

function logsIn(world: World, cells: number) {
  const options = { chosen: [], inUse: [], detail: 'usual' } as const;
  const { cards } = cardsOf(world, world.at, {
    ...options,
    capacityOf: () => ({ tiles: 0, cells }),
  });
  return Object.fromEntries(cards.map(({ store, log }) => [store, log]));
}

test('every replica has the same indexes, and one that is behind lacks the last of them', async () => {
  const { lab } = await listener(2);
  await runAll(lab, ['wait 1s', 'put ann 1', 'wait 500ms']);
  const behind = Object.values(lab.world.replicas)
    .flatMap((all) => all[1] ?? [])
    .find(({ role }) => role !== 'leader')!.store;
  await runAll(lab, [`kill ${behind}`, 'put bob 2', 'wait 500ms']);
  const logs = logsIn(lab.world, 2);
  expect(new Set(Object.values(logs).map((log) => log.map(({ index }) => index).join())).size).toBe(
    1,
  );
  expect(logs[behind]).toMatchObject([
    { label: 'ann = 1', state: 'applied' },
    { state: 'missing' },
  ]);
});

test('a setup entry is marked, but the same request from the user is not', async () => {
  const lab = await firstVisit(2, undefined, MEANINGS.early);
  await runAll(lab, ['config set raftstore.raft-log-gc-threshold 1000', 'put bob 1', 'wait 300ms']);
  const cells = logsIn(lab.world, 2)['s1']!;
  expect(cells.map(({ isSetup }) => isSetup)).toEqual([true, undefined]);
  expect(cells[1]?.label).toBe('bob = 1');
});

test('what every replica has compacted is one cell', async () => {
  const { lab } = await listener(2);
  await runAll(lab, ['put ann 1', 'put bob 1', 'put joe 1', 'wait 30s']);
  const states = logsIn(lab.world, 9)['s1']!.map(({ state }) => state);
  expect(states.filter((state) => state === 'compacted')).toEqual([states[0]]);
});
