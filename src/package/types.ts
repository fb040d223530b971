// The types used by the lab and client APIs. Both `tikv-loom` and `tikv-loom/page` export them.

export type { Value } from '../base/expression.ts';
export type { Answer, ClientError, ErrorType } from '../lab/client/answer.ts';
export type { BeginOptions, Client } from '../lab/client/client.ts';
export type { Pair, RawClient } from '../lab/client/raw-client.ts';
export type { StaleOptions } from '../lab/client/stale-read.ts';
export type { Committed, LockOptions, Snapshot, Transaction } from '../lab/client/transaction.ts';
export type { Evaluation } from '../lab/conditions/evaluation.ts';
export type {
  EventsAnswer,
  IdleAnswer,
  RunAnswer,
  StepAnswer,
  UnmetKind,
  UntilAnswer,
  UntilOptions,
} from '../lab/verbs/answers.ts';
export type { LineRefused, RefusalKind, Refused } from '../lab/verbs/refusals.ts';
export type { World } from '../projections/state/world.ts';
export type { ClusterConfig } from '../sim/cluster-config.ts';
export type { NodeId } from '../tikv/ids.ts';
export type { Command } from '../sim/command.ts';
export type { JournalRecord } from '../sim/record.ts';
export type { CommitPath } from '../tikv/client/request.ts';
export type { SettingChanges } from '../tikv/config.ts';
