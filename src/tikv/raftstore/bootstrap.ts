// Builds a cluster's first Region. In TiKV it starts with one peer, and PD adds the others. Here it starts with a peer on
// each initial store, up to `replication.max-replicas`, and each of those stores writes the same Region. (TiKV:
// components/raftstore/src/store/bootstrap.rs, peer_storage.rs)

import type { RegionId } from '../ids.ts';
import type { RaftApplyState, RaftLocalState } from './engines.ts';
import type { Region } from './region.ts';

/** A new Region's initial log index, unless its peer was created by a Raft message. */
export const RAFT_INIT_LOG_INDEX = 5;
export const RAFT_INIT_LOG_TERM = 5;

export const CLUSTER_ID = 1;
const FIRST_REGION = 1;
/** The first Region's peer ids are offset by this much, so that they are not mistaken for store ids. */
const FIRST_PEERS = 100;

/** PD allocates ids above this one. */
export const LAST_FIXED_ID = 1000;

export function firstRegion(stores: number): Region {
  const storeIds = Array.from({ length: stores }, (_, i) => i + 1);
  return {
    id: FIRST_REGION,
    startKey: '',
    endKey: '',
    epoch: { confVer: 1, version: 1 },
    peers: storeIds.map((storeId) => ({ id: FIRST_PEERS + storeId, storeId, role: 'Voter' })),
  };
}

export const INITIAL_APPLY_STATE: RaftApplyState = {
  appliedIndex: RAFT_INIT_LOG_INDEX,
  commitIndex: RAFT_INIT_LOG_INDEX,
  commitTerm: RAFT_INIT_LOG_TERM,
  truncatedState: { index: RAFT_INIT_LOG_INDEX, term: RAFT_INIT_LOG_TERM },
};

/** The apply state of a peer that was created by a Raft message, and has no data until a snapshot arrives. */
export const UNINITIALIZED_APPLY_STATE: RaftApplyState = {
  appliedIndex: 0,
  commitIndex: 0,
  commitTerm: 0,
  truncatedState: { index: 0, term: 0 },
};

export const UNINITIALIZED_RAFT_STATE: RaftLocalState = {
  hardState: { term: 0, vote: 0, commit: 0 },
  lastIndex: 0,
};

/** The placeholder Region for an uninitialized peer, which knows only the Region id. */
export const unknownRegion = (id: RegionId): Region => ({
  id,
  startKey: '',
  endKey: '',
  epoch: { confVer: 0, version: 0 },
  peers: [],
});

export const INITIAL_RAFT_STATE: RaftLocalState = {
  hardState: { term: RAFT_INIT_LOG_TERM, vote: 0, commit: RAFT_INIT_LOG_INDEX },
  lastIndex: RAFT_INIT_LOG_INDEX,
};
