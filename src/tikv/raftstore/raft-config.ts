// Converts a store's settings to the configuration of its Raft groups. (TiKV: raftstore/src/store/config.rs
// new_raft_config)

import { below, type Rng } from '../../base/rng.ts';
import { maxElectionTicks, type Settings } from '../config.ts';
import type { Config } from '../raft/config.ts';

export const raftConfigOf = (
  settings: Settings,
  rng: Rng,
  broken: readonly string[],
): Omit<Config, 'id' | 'applied'> => ({
  electionTick: settings['raftstore.raft-election-timeout-ticks'],
  maxElectionTick: maxElectionTicks(settings),
  heartbeatTick: settings['raftstore.raft-heartbeat-ticks'],
  maxSizePerMsg: settings['raftstore.raft-max-size-per-msg'],
  maxInflightMsgs: settings['raftstore.raft-max-inflight-msgs'],
  preVote: settings['raftstore.prevote'],
  checkQuorum: settings['raftstore.check-quorum'],
  readOnlyOption: 'Safe',
  skipBcastCommit: true,
  batchAppend: settings['raftstore.messages-per-tick'] > 1,
  random: (n) => below(rng, n),
  broken,
});
