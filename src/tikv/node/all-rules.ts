// Collects every rule that a node follows. Other lists, such as the names that can be switched off and the rules that
// each edition lacks, are computed from `ALL_RULES`.

import { FIRST_EDITION } from '../editions.ts';
import * as client from '../client/rules.ts';
import * as pdGc from '../pd/gc-rules.ts';
import * as pdGroup from '../pd/group-rules.ts';
import * as pdRecovery from '../pd/recovery-rules.ts';
import * as pd from '../pd/rules.ts';
import * as raftElection from '../raft/election-rules.ts';
import * as raftMembership from '../raft/membership-rules.ts';
import * as raftPersistence from '../raft/persistence-rules.ts';
import * as raftRead from '../raft/read-rules.ts';
import * as raftReplication from '../raft/replication-rules.ts';
import * as storeRecovery from '../raftstore/recovery-rules.ts';
import * as storeAdmin from '../raftstore/admin-rules.ts';
import * as fullDisks from '../raftstore/disk-rules.ts';
import * as forcedLeaders from '../raftstore/forced-leader-rules.ts';
import * as peerLifecycle from '../raftstore/lifecycle-rules.ts';
import * as merges from '../raftstore/merge-rules.ts';
import * as storeReads from '../raftstore/read-rules.ts';
import * as store from '../raftstore/rules.ts';
import * as safeTs from '../raftstore/safe-ts-rules.ts';
import * as resolvedTs from '../resolved-ts/rules.ts';
import type { AnyRule } from '../rules/rule.ts';
import * as mvcc from '../mvcc/rules.ts';
import * as txnProtocol from '../txn/protocol-rules.ts';
import * as txn from '../txn/rules.ts';

/** Every value that these modules export is treated as a rule, so they must not export helpers. */
const FILES: readonly Readonly<Record<string, AnyRule>>[] = [
  // Raft
  raftElection,
  raftReplication,
  raftPersistence,
  raftRead,
  raftMembership,
  // Stores
  store,
  storeReads,
  storeAdmin,
  peerLifecycle,
  merges,
  fullDisks,
  forcedLeaders,
  // Stale reads
  resolvedTs,
  safeTs,
  // Transactions
  mvcc,
  txn,
  txnProtocol,
  pdGc,
  // PD
  pd,
  pdGroup,
  pdRecovery,
  storeRecovery,
  // Clients
  client,
];

/** All rules, sorted by id within each file, because runtimes and bundlers list a module's exports in different orders. */
export const ALL_RULES: readonly AnyRule[] = FILES.flatMap((file) =>
  Object.values(file).toSorted((a, b) => (a.id < b.id ? -1 : 1)),
);

const BY_ID: ReadonlyMap<string, AnyRule> = new Map(ALL_RULES.map((rule) => [rule.id, rule]));

export const ruleById = (id: string): AnyRule | undefined => BY_ID.get(id);

/** Returns the ids of the rules that an engine version (`edition`) lacks, because they were added later. */
export const lackedBy = (edition: number): readonly string[] =>
  ALL_RULES.filter((rule) => (rule.edition ?? FIRST_EDITION) > edition).map(({ id }) => id);

/** The ids of the rules that were added after the first engine version. Each can also be switched off by its id. */
export const CORRECTIONS: readonly string[] = lackedBy(FIRST_EDITION);
