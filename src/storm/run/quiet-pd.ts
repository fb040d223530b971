// Settings under which PD moves nothing by itself, for tests that move replicas explicitly.

import type { SettingChanges } from '../../tikv/config.ts';

export const QUIET_PD = {
  'schedule.patrol-region-interval': 60_000,
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
  'schedule.replica-schedule-limit': 0,
  'schedule.hot-region-schedule-limit': 0,
} as const satisfies SettingChanges;

/** Settings under which Regions split only on request. */
export const NO_SPLITS = {
  'coprocessor.region-max-keys': 100_000,
  'coprocessor.region-max-size': 1_000_000_000,
} as const satisfies SettingChanges;
