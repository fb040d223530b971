// The union of all messages that travel on the network.

import type { HealthCheck, HealthCheckResponse } from '../client/store-health.ts';
import type { PdOrder, PdRaftMessage, PdRequest, PdResponse } from '../pd/message.ts';
import type { KvRequest, KvResponse, RaftMessage, SnapshotMessage } from '../raftstore/message.ts';
import type { CheckLeaderMessage } from '../resolved-ts/message.ts';
import type { DeadlockRequest, DeadlockResponse } from '../txn/deadlock-detection.ts';
import type { TxnKvRequest, TxnKvResponse } from '../txn/message.ts';

export type NodeMessage =
  | RaftMessage
  | SnapshotMessage
  | KvRequest
  | KvResponse
  | TxnKvRequest
  | TxnKvResponse
  | DeadlockRequest
  | DeadlockResponse
  | CheckLeaderMessage
  | HealthCheck
  | HealthCheckResponse
  | PdRequest
  | PdResponse
  | PdRaftMessage
  | PdOrder;
