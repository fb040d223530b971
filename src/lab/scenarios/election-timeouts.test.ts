// Tests the setting for the maximum election timeout.

import { expect, test } from 'vitest';
import { longTimeout } from '../../projections/explanations/why/blame/settings.ts';
import { settingsProblem, type SettingChanges } from '../../tikv/config.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import { queryOf } from '../explain/why-context.ts';

const MAX = 'raftstore.raft-max-election-timeout-ticks';
const FINE_TICKS: SettingChanges = {
  'raftstore.raft-base-tick-interval': 1,
  'raftstore.raft-heartbeat-ticks': 75,
  'raftstore.raft-election-timeout-ticks': 150,
  'raftstore.raft-store-max-leader-lease': 90,
  [MAX]: 153,
};

test('stores draw every timeout from the minimum to just below the maximum', async () => {
  expect(settingsProblem(FINE_TICKS)).toBeNull();
  const lab = await startInMemory({ cluster: { stores: 5, settings: FINE_TICKS } });
  await lab.run('wait 1s');
  const drawn = lab
    .events()
    .records.flatMap(({ event }) =>
      event.type === 'raft/timeout-set' ? [event.randomizedElectionTimeout] : [],
    );
  expect(new Set(drawn)).toEqual(new Set([150, 151, 152]));
});

test('the maximum must be above the minimum, or 0', () => {
  expect(settingsProblem({ [MAX]: 10 })).toContain(`${MAX} must be above`);
  expect([0, 11].map((ticks) => settingsProblem({ [MAX]: ticks }))).toEqual([null, null]);
});

test.each([
  [FINE_TICKS, null],
  [{ [MAX]: 100 }, MAX],
])('with %j, why blames a late election on %s', async (settings, blamed) => {
  const { world, journal } = await startInMemory({ cluster: { settings } });
  expect(longTimeout(queryOf(world, journal, 0), 0)).toBe(blamed);
});
