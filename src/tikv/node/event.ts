// The union of all events that a node can write to the journal.

import type { ClientEvent } from '../client/event.ts';
import type { CpuEvent } from '../cpu/event.ts';
import type { PdEvent } from '../pd/event.ts';
import type { RaftEvent } from '../raft/event.ts';
import type { RaftstoreEvent } from '../raftstore/event.ts';
import type { ResolvedTsEvent } from '../resolved-ts/event.ts';
import type { RegionTxnEvent } from '../txn/message.ts';
import type { RuleAnswer } from '../rules/written-rules.ts';

type NodeEvent =
  /** A user-written rule was evaluated. `said` is its result for `facts`, and `tikvSays` is the result of TiKV’s own rule. */
  { readonly type: 'node/rule-asked' } & RuleAnswer;

export type TikvEvent =
  | CpuEvent
  | NodeEvent
  | RaftEvent
  | RaftstoreEvent
  | RegionTxnEvent
  | ResolvedTsEvent
  | PdEvent
  | ClientEvent;
