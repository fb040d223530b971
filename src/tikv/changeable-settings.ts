// Lists the settings that can be changed while a cluster runs. (TiKV: components/online_config)

import { runningProblem, settingsFrom, type SettingName, type Settings } from './config.ts';

/** These settings can change at runtime, because components read them each time they are needed. */
export const changeableSettings: readonly SettingName[] = [
  'raftstore.raft-entry-max-size',
  'raftstore.follower-read-max-log-gap',
  'raftstore.raft-log-gc-tick-interval',
  'raftstore.raft-log-gc-threshold',
  'raftstore.raft-log-gc-count-limit',
  'raftstore.raft-log-gc-size-limit',
  'raftstore.raft-log-reserve-max-ticks',
  'raftstore.raft-log-keep-entries',
  'raftstore.max-apply-unpersisted-log-limit',
  'raftstore.leader-transfer-max-log-lag',
  'raftstore.raft-store-max-leader-lease',
  'raftstore.check-leader-lease-interval',
  'raftstore.peer-stale-state-check-interval',
  'raftstore.max-leader-missing-duration',
  'raftstore.abnormal-leader-missing-duration',
  'raftstore.max-peer-down-duration',
  'raftstore.split-region-check-tick-interval',
  'raftstore.merge-max-log-gap',
  'raftstore.merge-check-tick-interval',
  'raftstore.hibernate-regions',
  'raftstore.right-derive-when-split',
  'coprocessor.region-split-size',
  'coprocessor.region-max-size',
  'coprocessor.region-split-keys',
  'coprocessor.region-max-keys',
  'coprocessor.batch-split-limit',
  'split.qps-threshold',
  'raftstore.pd-heartbeat-tick-interval',
  'raftstore.pd-store-heartbeat-tick-interval',
  'raftstore.raft-read-index-retry-interval-ticks',
  'server.snap-io-max-bytes-per-sec',
  'server.snap-chunk-len',
  'server.concurrent-send-snap-limit',
  'server.concurrent-recv-snap-limit',
  'resolved-ts.enable',
  'resolved-ts.advance-ts-interval',
  'replication.max-replicas',
  'schedule.leader-schedule-limit',
  'schedule.leader-tolerance',
  'schedule.region-schedule-limit',
  'schedule.replica-schedule-limit',
  'schedule.hot-region-schedule-limit',
  'schedule.merge-schedule-limit',
  'schedule.max-merge-region-keys',
  'schedule.max-merge-region-size',
  'schedule.split-merge-interval',
  'schedule.hot-region-cache-hits-threshold',
  'schedule.max-snapshot-count',
  'schedule.max-pending-peer-count',
  'schedule.patrol-region-interval',
  'schedule.enable-make-up-replica',
  'schedule.enable-remove-extra-replica',
  'schedule.enable-remove-down-replica',
  'schedule.enable-replace-offline-replica',
  'schedule.enable-location-replacement',
  'pd.max-store-down-time',
  'client.lease-reads',
  'client.rpc-timeout',
  'cpu.request-time',
  'cpu.queue-limit',
];

/** Returns the settings with one value changed, or the reason why it cannot be changed. */
export function changeSetting(
  settings: Settings,
  name: SettingName,
  value: number | boolean,
): Settings | string {
  if (!changeableSettings.includes(name)) return `${name} holds for the life of a cluster.`;
  const changed = settingsFrom({ ...settings, [name]: value });
  return runningProblem(changed) ?? changed;
}
