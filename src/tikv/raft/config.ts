// The configuration that a peer starts with. (TiKV: raft-rs config.rs)

import { RaftError } from './error.ts';
import { NO_LIMIT } from './entry.ts';

export type ReadOnlyOption = 'Safe' | 'LeaseBased';

export interface Config {
  readonly id: number;
  readonly electionTick: number;
  readonly heartbeatTick: number;
  /** Entries up to this index are already applied, and are not handed out again. */
  readonly applied?: number;
  /** The maximum total size of the entries in one append, in bytes. With 0, each append carries one entry. */
  readonly maxSizePerMsg?: number;
  /** The maximum total size of a leader's uncommitted proposals, in bytes. Further proposals are dropped. */
  readonly maxUncommittedSize?: number;
  readonly maxCommittedSizePerReady?: number;
  readonly maxInflightMsgs?: number;
  /** The randomized timeout is in [min, max) ticks. With 0, min defaults to electionTick and max to twice that. */
  readonly minElectionTick?: number;
  readonly maxElectionTick?: number;
  readonly checkQuorum?: boolean;
  readonly preVote?: boolean;
  readonly readOnlyOption?: ReadOnlyOption;
  readonly skipBcastCommit?: boolean;
  readonly batchAppend?: boolean;
  readonly priority?: number;
  readonly disableProposalForwarding?: boolean;
  /** How many entries a peer may apply before they reach its own disk. */
  readonly maxApplyUnpersistedLogLimit?: number;
  /** Returns an integer in [0, n). It is the only source of randomness. */
  readonly random: (n: number) => number;
  /** The rules to switch off, by rule id (`raft/vote-log`) or mutation id (`mut:M01`). */
  readonly broken?: readonly string[];
  /** The Region id that the peer's events carry. */
  readonly region?: number;
  /** If false, no events are collected. */
  readonly trace?: boolean;
}

/** A validated configuration with all defaults filled in. */
export type ResolvedConfig = Required<Config>;

export function settingsOf(config: Config): ResolvedConfig {
  const settings: ResolvedConfig = {
    applied: 0,
    maxSizePerMsg: 0,
    maxUncommittedSize: NO_LIMIT,
    maxCommittedSizePerReady: NO_LIMIT,
    maxInflightMsgs: 256,
    checkQuorum: false,
    preVote: false,
    readOnlyOption: 'Safe',
    skipBcastCommit: false,
    batchAppend: false,
    priority: 0,
    disableProposalForwarding: false,
    maxApplyUnpersistedLogLimit: 0,
    broken: [],
    region: 0,
    trace: true,
    ...config,
    minElectionTick: config.minElectionTick || config.electionTick,
    maxElectionTick: config.maxElectionTick || 2 * config.electionTick,
  };
  validate(settings);
  return settings;
}

function validate(s: ResolvedConfig): void {
  refuseUnless(s.id > 0, 'id must not be 0');
  refuseUnless(s.heartbeatTick > 0, 'heartbeatTick must be above 0');
  refuseUnless(s.electionTick > s.heartbeatTick, 'electionTick must be above heartbeatTick');
  refuseUnless(
    s.minElectionTick >= s.electionTick,
    'minElectionTick must not be below electionTick',
  );
  refuseUnless(
    s.minElectionTick < s.maxElectionTick,
    'minElectionTick must be below maxElectionTick',
  );
  refuseUnless(s.maxInflightMsgs > 0, 'maxInflightMsgs must be above 0');
  refuseUnless(
    s.readOnlyOption === 'Safe' || s.checkQuorum,
    'reads by lease need checkQuorum, which ends the lease',
  );
  refuseUnless(
    s.maxUncommittedSize >= s.maxSizePerMsg || s.maxUncommittedSize >= NO_LIMIT,
    'maxUncommittedSize must not be below maxSizePerMsg',
  );
}

function refuseUnless(condition: boolean, message: string): void {
  if (!condition) throw new RaftError('ConfigInvalid', message);
}
