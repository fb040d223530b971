// Tests the validation of settings, at the edge of each limit.

import { expect, test } from 'vitest';
import { settingsProblem, type SettingName } from './config.ts';

// The first two rows test the bounds of a setting's range. In the others, the limit comes from another setting's default.
test.each<[SettingName, number, number]>([
  ['cpu.queue-limit', 1, 0],
  ['cpu.queue-limit', 1000, 1001],
  ['pd.members', 5, 4],
  ['raftstore.raft-heartbeat-ticks', 9, 10],
  ['raftstore.raft-store-max-leader-lease', 999, 1000],
  ['network.jitter', 29, 30],
  ['network.latency', 323, 324],
  ['disk.fsync-jitter', 9, 10],
  ['coprocessor.region-max-size', 2048, 2047],
  ['coprocessor.region-max-keys', 16, 15],
  ['pd.max-store-disconnect', 2001, 2000],
  ['pd.max-store-down-time', 3001, 3000],
])('%s can be %i but not %i', (name, valid, invalid) => {
  expect(settingsProblem({ [name]: valid })).toBeNull();
  expect(settingsProblem({ [name]: invalid })).toContain(name);
});
