// Maps a message to its name in TiKV's source code: a raft-rs message type, or a kvproto RPC to a store or PD.
// (eraftpb.proto MessageType, tikvpb.proto service Tikv, pdpb.proto service PD)

import { assertNever } from '../../../base/assert.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import type { PdCall } from '../../../tikv/pd/message.ts';
import type { TxnRequest } from '../../../tikv/txn/request.ts';
import { capital } from '../../state/format.ts';

const PD_CALLS: Readonly<Partial<Record<string, string>>> = {
  'get-region-by-id': 'GetRegionByID',
  'alloc-id': 'AllocID',
} satisfies Partial<Record<PdCall['type'], string>>;

const TXN_CALLS: Readonly<Partial<Record<string, string>>> = {
  rollback: 'KvBatchRollback',
  'resolve-lock-lite': 'KvResolveLock',
  'get-store-safe-ts': 'GetStoreSafeTS',
  gc: 'KvGC',
  'unsafe-destroy-range': 'UnsafeDestroyRange',
  'acquire-pessimistic-lock': 'KvPessimisticLock',
  'pessimistic-rollback': 'KVPessimisticRollback',
  'mvcc-get-by-key': 'MvccGetByKey',
  'mvcc-get-by-start-ts': 'MvccGetByStartTs',
} satisfies Partial<Record<TxnRequest['type'], string>>;

/** Returns a name such as `MsgAppend`, `RawPut`, `KvPrewrite` or `Tso`. A response has its call's name plus `Response`. */
export function rpcName(message: NodeMessage): string {
  switch (message.type) {
    case 'raft':
    case 'pd-raft':
      return message.message.msgType;
    case 'snapshot-chunk':
      return 'SnapshotChunk';
    // A snapshot stream ends with either a `Done` response or a gRPC error status.
    case 'snapshot-answer':
      return message.ok ? 'Done' : 'RpcStatus';
    case 'kv-request':
      return rawName(message.request.type);
    case 'txn-request':
      return txnName(message.request.type);
    case 'kv-response':
      return message.result.ok
        ? `${rawName(message.result.response.type)}Response`
        : message.result.error.type;
    case 'deadlock-request':
      return 'DeadlockRequest';
    case 'deadlock-response':
      return 'DeadlockResponse';
    case 'txn-response':
      return message.result.ok ? 'Response' : message.result.error.type;
    case 'health-check':
    case 'health-check-response':
    case 'check-leader':
    case 'check-leader-response':
      return pascalCase(message.type);
    case 'pd-request':
      return pdName(message.call.type);
    // PD sends its orders on the response stream of Region heartbeats.
    case 'pd-order':
      return 'RegionHeartbeatResponse';
    case 'pd-response':
      return message.answer.type === 'refused' || message.answer.type === 'not-leader'
        ? message.answer.type
        : `${pdName(message.answer.type)}Response`;
  }
  return assertNever(message);
}

const pascalCase = (name: string): string => name.split('-').map(capital).join('');

const rawName = (type: string): string =>
  type === 'raw-cas' ? 'RawCompareAndSwap' : pascalCase(type);
const txnName = (type: string): string => TXN_CALLS[type] ?? `Kv${pascalCase(type)}`;
const pdName = (type: string): string => PD_CALLS[type] ?? pascalCase(type);
