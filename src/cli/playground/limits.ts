// The limits of the playground (a cluster that serves real TiKV clients), and its overrides of the default settings.

import type { SettingChanges } from '../../tikv/config.ts';

const KIB = 1024;
export const MIB = 1024 * KIB;

/** The maximum size of one request, whether it comes alone or in a batch. */
export const REQUEST_BYTES_MAX = 16 * MIB;
/** TiKV's default for raftstore.raft-entry-max-size. */
export const ENTRY_BYTES_MAX = 8 * MIB;
/** The maximum gRPC message size. client-go packs up to 128 requests into one. Larger messages are refused unread. */
export const MESSAGE_BYTES_MAX = 128 * REQUEST_BYTES_MAX;
/** The limits on the number and total size of concurrent requests. Further requests are refused with ServerIsBusy. */
export const IN_FLIGHT_MAX = 1024;
export const IN_FLIGHT_BYTES_MAX = 64 * MIB;
/** The maximum number of connections to one port. Further ones are closed immediately. */
export const CONNECTIONS_MAX = 1024;
/** The maximum data on one store. Beyond it, writes are refused, but deletes still work. */
export const STORED_BYTES_MAX = 64 * MIB;
/** The maximum number of keys or ranges in one call to PD. */
export const LOOKUPS_MAX = 10_000;
/** The maximum number of ranges in one RawBatchScan or RawChecksum. */
export const RANGES_MAX = 256;
/** The maximum number of services that can register a GC safe point. */
export const SERVICES_MAX = 1024;
/** How far a program's timestamp may be ahead of PD. (TiKV: storage.max-ts.max-drift) */
export const DRIFT_MS_MAX = 60_000;
/** How far the cluster may lag behind the wall clock before a warning is printed, and before it restarts to skip ahead. */
export const LAG_MS_REPORTED = 2000;
export const LAG_MS_MAX = 60_000;

/** A new recording (a segment) starts when the commands reach this many bytes, or the journal this many records. */
export const SEGMENT_BYTES_MAX = 8 * MIB;
export const SEGMENT_RECORDS_MAX = 1_000_000;
/** While a large transaction is committing, a recording segment may grow to this multiple of the usual limits. */
export const SEGMENT_STRETCH_MAX = 6;
/** The hard limit on a recording segment's command text. It leaves room in the recording for console commands. */
export const SEGMENT_CHARACTERS_MAX = 48 * MIB;
/** The number of finished recording segments to keep in memory. */
export const SEGMENTS_KEPT = 2;
/** Old versions stay readable for this long, unless `--gc-life-time` says otherwise. */
export const GC_LIFE_TIME_MS = 120_000;

/** Uses TiKV's own values where a program would notice the difference. A Region splits after about 1,000 records of 1 kB. */
export const PLAYGROUND_SETTINGS: SettingChanges = {
  'network.latency': 1,
  'network.jitter': 0,
  'disk.fsync': 1,
  'disk.fsync-jitter': 0,
  'client.lease-reads': true,
  'resolved-ts.enable': true,
  // Keep this short. Each GC round waits for clients' cached safe points to expire. Under load, the cluster often
  // restarts for a new recording, which would abort a long wait every time.
  'client.gc-state-cache-interval': 1500,
  'replication.max-replicas': 3,
  'schedule.leader-tolerance': 10,
  'raftstore.capacity': 64 * 1024 * MIB,
  'raftstore.raft-entry-max-size': ENTRY_BYTES_MAX,
  'raftstore.raft-max-size-per-msg': MIB,
  'raftstore.raft-max-inflight-msgs': 256,
  'raftstore.messages-per-tick': 4096,
  'raftstore.raft-log-gc-threshold': 50,
  'raftstore.raft-log-gc-count-limit': 4096,
  'raftstore.raft-log-gc-size-limit': MIB,
  'raftstore.follower-read-max-log-gap': 100,
  'raftstore.leader-transfer-max-log-lag': 128,
  'coprocessor.region-split-size': 512 * KIB,
  'coprocessor.region-max-size': 768 * KIB,
  'coprocessor.region-split-keys': 4096,
  'coprocessor.region-max-keys': 6144,
  'coprocessor.batch-split-limit': 10,
  'server.snap-io-max-bytes-per-sec': 100 * MIB,
  'server.snap-chunk-len': MIB,
  'storage.scheduler-pending-commands': IN_FLIGHT_MAX,
};
