// The rules for stores whose disks are full or almost full.

import type { Procedure, Rule } from '../rules/rule.ts';
import type { DiskFullness } from './message.ts';

/**
 * When a leader looks for a majority with free disk space, it counts only the replicas that respond. Otherwise it could
 * count a dead store toward that majority, and stop sending entries to an almost full store that it needs in order to
 * commit.
 */
export const roomAmongAnswering: Procedure = {
  id: 'raftstore/room-among-answering',
  source: null,
  edition: 3,
};

/**
 * A forced leader sends entries even to stores that are low on space. It commits an entry only when every surviving
 * voter has it, so skipping one of them would stall the recovery.
 */
export const forceFeedsSurvivors: Rule<{
  /** True if an unsafe recovery has made this peer the leader by force. */
  isForcedLeader: boolean;
}> = {
  id: 'raftstore/force-feeds-survivors',
  source: null,
  edition: 3,
  holds: ({ isForcedLeader }) => isForcedLeader,
  off: () => false,
};

/**
 * A store whose disk is full or almost full reports little or no free space to PD. Otherwise PD would keep placing new
 * replicas on it.
 */
export const reportFullDisk: Rule<{
  /** How full the store's disk is: `Normal`, `AlmostFull` or `AlreadyFull`. */
  usage: DiskFullness;
}> = {
  id: 'raftstore/report-full-disk',
  source: 'tikv components/raftstore/src/store/worker/pd.rs handle_store_heartbeat',
  edition: 5,
  holds: ({ usage }) => usage !== 'Normal',
  off: () => false,
};
