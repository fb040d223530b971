// Provides a short description of each cluster setting.

import { t } from '../../../language/translate.ts';
import type { SettingName } from '../../../tikv/config.ts';

const DESCRIPTIONS: Readonly<Record<SettingName, () => string>> = {
  'raftstore.raft-base-tick-interval': () => t('The length of one Raft tick.'),
  'raftstore.raft-heartbeat-ticks': () => t('How many ticks pass between a leader’s heartbeats.'),
  'raftstore.raft-election-timeout-ticks': () =>
    t('The fewest ticks that a store waits for a leader before it starts an election.'),
  'raftstore.raft-max-election-timeout-ticks': () =>
    t(
      'A store waits for a leader for a random number of ticks below this one. 0 means twice the election timeout.',
    ),
  'raftstore.raft-max-size-per-msg': () => t('The most bytes of entries in one append message.'),
  'raftstore.raft-max-inflight-msgs': () =>
    t('How many append messages to one follower may be unanswered.'),
  'raftstore.raft-entry-max-size': () => t('The largest entry that a leader accepts.'),
  'raftstore.messages-per-tick': () =>
    t(
      'How many writes that reach a leader at the same instant share one append and one disk write.',
    ),
  'raftstore.prevote': () => t('A store asks whether it could win before it starts an election.'),
  'raftstore.check-quorum': () => t('A leader steps down if no majority answers.'),
  'raftstore.pd-heartbeat-tick-interval': () => t('How often a leader reports its Region to PD.'),
  'raftstore.pd-store-heartbeat-tick-interval': () => t('How often a store reports to PD.'),
  'raftstore.raft-read-index-retry-interval-ticks': () =>
    t('How many ticks a store waits before it repeats a lost read-index request.'),
  'raftstore.follower-read-max-log-gap': () =>
    t('A follower that is this many entries behind rejects reads.'),
  'raftstore.raft-log-gc-tick-interval': () =>
    t('How often a leader checks whether it can delete old log entries.'),
  'raftstore.raft-log-gc-threshold': () =>
    t('A leader deletes entries when every replica has at least this many.'),
  'raftstore.raft-log-gc-count-limit': () =>
    t(
      'With more applied entries than this, a leader deletes the older half, even if a replica still needs it.',
    ),
  'raftstore.raft-log-gc-size-limit': () =>
    t(
      'With a log larger than this, a leader deletes the older half, even if a replica still needs it.',
    ),
  'raftstore.raft-log-reserve-max-ticks': () =>
    t('After this many checks, a leader deletes smaller numbers of entries too.'),
  'raftstore.raft-log-keep-entries': () =>
    t(
      'A leader keeps this many of the newest entries, unless the log reaches its count or size limit. TiKV has no such setting.',
    ),
  'raftstore.max-apply-unpersisted-log-limit': () =>
    t(
      'How many committed entries a leader may apply before its own disk has them. With 0 it waits for its disk.',
    ),
  'raftstore.leader-transfer-max-log-lag': () =>
    t('A leader transfers its leadership only to a peer that is fewer entries behind.'),
  'raftstore.raft-store-max-leader-lease': () =>
    t('How long a leader may answer reads alone after a majority has confirmed it.'),
  'raftstore.check-leader-lease-interval': () =>
    t('How often an idle leader checks whether to renew its lease.'),
  'raftstore.peer-stale-state-check-interval': () =>
    t('How often a peer checks when it last heard from a leader.'),
  'raftstore.max-leader-missing-duration': () =>
    t('After this time without a leader, a peer asks PD whether it is still a member.'),
  'raftstore.abnormal-leader-missing-duration': () =>
    t(
      'After this time without a leader, a peer asks the other peers whether it is still a member.',
    ),
  'raftstore.max-peer-down-duration': () =>
    t('After this time without an answer, a leader reports a peer as down.'),
  'raftstore.split-region-check-tick-interval': () =>
    t('How often a leader checks whether its Region is too large.'),
  'raftstore.merge-max-log-gap': () =>
    t('A leader begins a merge only if no replica lacks more entries than this.'),
  'raftstore.merge-check-tick-interval': () =>
    t(
      'How often a frozen replica checks whether its merge can be committed or must be rolled back.',
    ),
  'raftstore.hibernate-regions': () => t('Idle Regions hibernate: their timers stop.'),
  'raftstore.right-derive-when-split': () =>
    t('After a split, the right part keeps the Region’s id. Otherwise the left part does.'),
  'raftstore.capacity': () =>
    t('The capacity that a store reports to PD. (In TiKV, 0 means the size of its disk.)'),
  'coprocessor.region-split-size': () => t('The size of each part when a Region is split by size.'),
  'coprocessor.region-max-size': () => t('A Region is split once it has this much data.'),
  'coprocessor.region-split-keys': () =>
    t('The number of keys in each part when a Region is split by keys.'),
  'coprocessor.region-max-keys': () => t('A Region is split once it has this many keys.'),
  'coprocessor.batch-split-limit': () => t('The most new Regions that one split check creates.'),
  'split.qps-threshold': () =>
    t(
      'A Region is split when its leader serves this many reads per second for ten seconds. 0 turns this off.',
    ),
  'server.snap-io-max-bytes-per-sec': () =>
    t('The most bytes of snapshots that a store generates, and that a link carries, per second.'),
  'server.snap-chunk-len': () =>
    t('The size of a snapshot chunk. (In TiKV a constant, SNAP_CHUNK_LEN.)'),
  'server.concurrent-send-snap-limit': () =>
    t('How many snapshots a store sends at the same time. More fail and are tried again.'),
  'server.concurrent-recv-snap-limit': () =>
    t('How many snapshots a store receives at the same time. More fail and are tried again.'),
  'storage.scheduler-pending-commands': () =>
    t(
      'With this many commands under way, a store rejects transactional writes as busy. For raw commands the limit is twice as high. (TiKV counts bytes instead.)',
    ),
  'resolved-ts.enable': () =>
    t(
      'Whether leaders tell replicas up to which timestamp they may answer alone. Stale reads need this.',
    ),
  'resolved-ts.advance-ts-interval': () =>
    t('How often a leader resolves a new timestamp. Its followers get it one round later.'),
  'replication.max-replicas': () =>
    t(
      'How many replicas PD keeps of each Region. If the cluster starts with fewer stores, PD keeps one replica on each of them.',
    ),
  'schedule.leader-schedule-limit': () =>
    t('How many operators balance leaders at the same time. 0 turns this off.'),
  'schedule.leader-tolerance': () =>
    t(
      'PD moves a leader only if its store leads more than this many Regions more than another. (PD derives this from tolerant-size-ratio.)',
    ),
  'schedule.region-schedule-limit': () =>
    t('How many operators balance replicas at the same time. 0 turns this off.'),
  'schedule.replica-schedule-limit': () =>
    t('How many operators repair Regions at the same time. 0 turns this off.'),
  'schedule.hot-region-schedule-limit': () =>
    t('How many operators move hot Regions at the same time. 0 turns this off.'),
  'schedule.merge-schedule-limit': () =>
    t('How many operators merge Regions at the same time. Each merge takes two.'),
  'schedule.max-merge-region-keys': () =>
    t('PD merges a Region with at most this many keys into a neighbor. 0 turns this off.'),
  'schedule.max-merge-region-size': () =>
    t('PD merges a Region only if it holds at most this much data. (PD counts MiB.)'),
  'schedule.split-merge-interval': () =>
    t('PD does not merge a Region for this long after its split, or after PD started.'),
  'schedule.hot-region-cache-hits-threshold': () =>
    t(
      'How many hot heartbeats make a Region hot. A cold one takes one away, and two in a row start the count over.',
    ),
  'schedule.max-snapshot-count': () =>
    t('PD gives no new replica to a store that handles more snapshots than this.'),
  'schedule.max-pending-peer-count': () =>
    t('PD gives no new replica to a store with more replicas than this that lag behind.'),
  'schedule.patrol-region-interval': () => t('How often PD checks the replicas of some Regions.'),
  'schedule.enable-make-up-replica': () => t('PD adds replicas that are missing.'),
  'schedule.enable-remove-extra-replica': () => t('PD removes extra replicas.'),
  'schedule.enable-remove-down-replica': () => t('PD replaces replicas on dead stores.'),
  'schedule.enable-replace-offline-replica': () =>
    t('PD moves replicas off a store that is being emptied.'),
  'schedule.enable-location-replacement': () =>
    t('PD moves replicas to stores with different location labels.'),
  'client.lease-reads': () =>
    t(
      'A leader with a valid lease reads at once, for gets, scans and transactions. Otherwise every read asks a majority.',
    ),
  'client.raw-keys': () =>
    t('Buttons and plain lines create raw keys (RawKV), even once transactional keys exist.'),
  'pd.members': () =>
    t(
      'How many members PD has: 1, 3 or 5. Several members elect a leader, and replace it if it fails.',
    ),
  'pd.lease': () =>
    t(
      'How far ahead PD reserves timestamps on disk. In a group it is also the lease of PD’s leader, which lasts at least one election timeout.',
    ),
  'pd.tso-update-physical-interval': () =>
    t('How often PD moves the physical part of its timestamps.'),
  'pd.min-region-size': () =>
    t(
      'When PD balances the stores, a smaller Region counts as this large. (In TiKV’s PD, this is a constant.)',
    ),
  'pd.max-store-disconnect': () =>
    t('After this time without a heartbeat, PD marks a store as disconnected.'),
  'pd.max-store-down-time': () =>
    t('After this time without a heartbeat, PD replaces a store’s replicas.'),
  'client.rpc-timeout': () => t('How long a client waits for the answer to one request.'),
  'client.max-backoff': () =>
    t(
      'How long a client waits between tries in total before it gives up. Waits after ServerIsBusy do not count.',
    ),
  'client.gc-state-cache-interval': () =>
    t('While stale reads are on, how long a client trusts the GC safe point that it last heard.'),
  'network.zones': () =>
    t('How many zones a new cluster spreads its nodes over. With 1, they have no zone.'),
  'network.latency': () =>
    t('The average latency of a link, one way. Zones and links that you change have their own.'),
  'network.jitter': () =>
    t(
      'How much the latency of a message can vary, up or down. Zones and links that you change have their own jitter.',
    ),
  'cpu.request-time': () =>
    t(
      'How long a store’s processor takes for one request. Copying an entry takes half as long. With 0, work costs nothing.',
    ),
  'cpu.queue-limit': () =>
    t(
      'How many requests may wait for a store’s processor. Any more get ServerIsBusy. (TiKV has a limit for each thread pool instead.)',
    ),
  'disk.fsync': () => t('How long a synced write takes.'),
  'disk.fsync-jitter': () => t('How much the time of a synced write can vary, up or down.'),
};

export const settingDescription = (name: SettingName): string => DESCRIPTIONS[name]();
