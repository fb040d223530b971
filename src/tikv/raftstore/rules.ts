// The rules that a request must pass on its way through a store: at admission, in the log, and in the state machine.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../ids.ts';
import type { Procedure, Rule } from '../rules/rule.ts';

/**
 * Only a Region's leader accepts requests, so that one log puts all writes in order. Replica reads and stale reads are
 * exceptions, because they have their own ways to prove that the replica's data is recent enough.
 */
export const leaderOnly: Rule<{
  /** True if this peer considers itself the leader. */
  isLeader: boolean;
  /**
   * True if the request is a replica read, which a follower may serve after it has asked the leader for a read index.
   */
  isReplicaRead: boolean;
  /** True if the request is a stale read, which asks for the data as of a past timestamp. */
  isStaleRead: boolean;
}> = {
  id: 'raftstore/leader-only',
  paper: 'Raft §8',
  source: 'tikv components/raftstore/src/store/fsm/peer.rs pre_propose_raft_command',
  holds: ({ isLeader, isReplicaRead, isStaleRead }) => isLeader || isReplicaRead || isStaleRead,
};

/**
 * A store accepts a request only if its term is at most one behind the peer's. After two elections, another store may
 * have been the leader in between, so the request may be based on outdated data.
 */
export const termRecent: Rule<{
  /** The term that the request names, or 0 if it names none. */
  known: number;
  /** This peer's current term. */
  term: number;
}> = {
  id: 'raftstore/term-recent',
  source: 'tikv components/raftstore/src/store/util.rs check_term',
  holds: ({ known, term }) => known === 0 || term <= known + 1,
};

/**
 * A read or write runs only if the client knows the Region's current version. Every split and merge raises the version,
 * so a client with a different one may be asking for keys that now belong to another Region.
 */
export const epochCurrent: Rule<{
  /** The Region's version in the request. Every split and merge raises it. */
  version: number;
  /** The Region's current version on this store. */
  currentVersion: number;
}> = {
  id: 'raftstore/epoch-current',
  source: 'tikv components/raftstore/src/store/util.rs compare_region_epoch',
  holds: ({ version, currentVersion }) => version === currentVersion,
  off: () => true,
  mutation: 'mut:M15',
  writable: { version: 'number', currentVersion: 'number' },
};

/**
 * A Region reads and writes only the keys in its own range. All Regions on a store share one database, so without this
 * check two Raft groups could change the same key, in a different order on each store.
 */
export const keyInRegion: Rule<{
  /** The key that the request reads or writes. */
  key: Bytes;
  /** The first key in the Region's range, or the empty string if the Region has no lower bound. */
  startKey: Bytes;
  /** The first key after the Region's range, or the empty string if the Region has no upper bound. */
  endKey: Bytes;
}> = {
  id: 'raftstore/key-in-region',
  source: 'tikv components/raftstore/src/store/util.rs check_key_in_region',
  holds: ({ key, startKey, endKey }) => key >= startKey && (endKey === '' || key < endKey),
};

/**
 * A command that reads before it writes must do both in the same term. Latches only block writers on this store, so after
 * an election another leader may have changed the key.
 */
export const writeInTermOfRead: Rule<{
  /** The term in which the command read its data. */
  readTerm: number;
  /** This peer's current term. */
  term: number;
}> = {
  id: 'raftstore/write-in-term-of-read',
  source: 'tikv src/storage/txn/scheduler.rs execute',
  holds: ({ readTerm, term }) => readTerm === term,
};

/**
 * A vote or an acknowledgment is sent only after the write that it depends on is durable. Otherwise a power loss could
 * erase a vote or an entry that another peer has already counted toward a majority.
 */
export const persistedBeforeSend: Rule<{
  /** The sequence number of the disk write that the messages depend on. */
  promised: number;
  /** The sequence number of the latest write that is durable. */
  durable: number;
}> = {
  id: 'raftstore/persisted-before-send',
  paper: 'Raft thesis §3.8',
  source: 'tikv components/raftstore/src/store/peer.rs on_persist_ready',
  holds: ({ promised, durable }) => durable >= promised,
};

/**
 * A proposal keeps waiting as long as its entry can still be committed. Once the committed log has moved past its term
 * or its index, the entry will never be applied, so the client can safely try again.
 */
export const proposalAlive: Rule<{
  /** The index of the proposal's entry. */
  index: number;
  /** The term of the proposal's entry. */
  term: number;
  /** The index of the entry that was just committed. */
  committedIndex: number;
  /** The term of the entry that was just committed. */
  committedTerm: number;
}> = {
  id: 'raftstore/proposal-alive',
  source: 'tikv components/raftstore/src/store/peer.rs find_proposal',
  holds: ({ index, term, committedIndex, committedTerm }) =>
    term > committedTerm || (term === committedTerm && index >= committedIndex),
};

/**
 * A store drops a waiting request that it cannot serve before the request's deadline. Otherwise it would waste time on
 * answers that come too late, and the clients' retries would keep it overloaded even after the load drops.
 */
export const deadlineExceeded: Rule<{
  /** The time from the request's arrival until the store could have served it, in microseconds. */
  elapsed: Micros;
  /** How long the store may take, in microseconds. It is somewhat shorter than the client's timeout. */
  maxExecutionDuration: Micros;
}> = {
  id: 'raftstore/deadline-exceeded',
  source: 'tikv src/storage/txn/scheduler.rs check_task_deadline_exceeded',
  edition: 6,
  holds: ({ elapsed, maxExecutionDuration }) => elapsed > maxExecutionDuration,
  off: () => false,
};

/**
 * The read statistics for PD count every kind of read and every requested key, even keys that do not exist. Otherwise a
 * Region could keep its store busy, and still look idle to PD.
 */
export const countEveryRead: Procedure = {
  id: 'raftstore/count-every-read',
  source: 'tikv src/storage/metrics.rs tls_collect_read_flow',
  edition: 6,
};

/**
 * A store reports its follower reads and stale reads in its own heartbeat. The leader does not serve them, so its
 * heartbeat cannot tell PD where that load is.
 */
export const reportReplicaReads: Procedure = {
  id: 'raftstore/report-replica-reads',
  source: 'tikv components/raftstore/src/store/worker/pd.rs collect_report_read_peer_stats',
  edition: 6,
};
