// Produces the short label shown beside a message in a picture or list, such as `vote request, term 7`.

import { assertNever } from '../../../base/assert.ts';
import { printable } from '../../../base/printable.ts';
import { t } from '../../../language/translate.ts';
import { storeNode } from '../../../tikv/ids.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import type { PdAnswer, PdCall, PdOrder } from '../../../tikv/pd/message.ts';
import type { Message as RaftCoreMessage } from '../../../tikv/raft/message.ts';
import type { PeerChange } from '../../../tikv/raftstore/admin-command.ts';
import type { RawRequest, SnapshotChunk } from '../../../tikv/raftstore/message.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';
import {
  keysIn,
  plainWriteIn,
  isReadCheck,
  responseErrorOf,
  type PeerExtra,
} from './message-kind.ts';
import { keyText } from '../cluster/region-map.ts';
import { entriesWord, nodeName, series } from '../../state/format.ts';

export function messageLabel(message: NodeMessage): string {
  switch (message.type) {
    case 'raft':
      if (message.isTombstone === true)
        return message.mergeTarget === undefined
          ? t('your replica was removed')
          : t('the Region was merged');
      return message.extra === undefined ? raftLabel(message.message) : EXTRAS[message.extra]();
    case 'snapshot-chunk':
      return chunkLabel(message);
    case 'snapshot-answer':
      return message.ok ? t('snapshot received') : t('snapshot rejected');
    case 'kv-request':
      return rawLabel(message.request);
    case 'txn-request':
      return plainWriteLabel(message) ?? txnLabel(message.request);
    case 'deadlock-request':
      return message.request.type === 'detect' ? t('who waits for whom?') : t('a wait ended');
    case 'deadlock-response':
      return message.deadlock === null ? t('ask another store') : t('deadlock');
    case 'txn-response':
    case 'kv-response': {
      const error = responseErrorOf(message);
      return error === null ? t('answer') : t('refused: {error}', { error });
    }
    case 'health-check':
      return t('health check');
    case 'health-check-response':
      return t('answer');
    case 'check-leader':
      return t('am I still the leader?');
    case 'check-leader-response':
      return t('{count, plural, one {# Region} other {# Regions}} confirmed', {
        count: message.confirmed.length,
      });
    case 'pd-request':
      return pdCallLabel(message.call);
    case 'pd-raft':
      return memberLabel(message.message);
    case 'pd-response':
      return pdAnswerLabel(message.answer);
    case 'pd-order':
      return orderLabel(message);
  }
  return assertNever(message);
}

const EXTRAS: Readonly<Record<PeerExtra, () => string>> = {
  'want-rollback-merge': () => t('roll the merge back'),
  'hibernate-request': () => t('may we hibernate?'),
  'hibernate-response': () => t('yes, hibernate'),
  'wake-up': () => t('wake up'),
  'check-stale-peer': () => t('am I still a member?'),
  'check-stale-peer-response': () => t('ask these members'),
  'snapshot-precheck': () => t('room for a snapshot?'),
  'snapshot-precheck-passed': () => t('room for it'),
  'snapshot-precheck-refused': () => t('no room yet'),
};

function raftLabel(message: RaftCoreMessage): string {
  const { term, index } = message;
  const isRejected = message.reject === true;
  switch (message.msgType) {
    case 'MsgAppend':
      return appendLabel(message);
    case 'MsgAppendResponse':
      return isRejected ? t('no match at {index}', { index }) : t('has {index}', { index });
    case 'MsgHeartbeat':
      return isReadCheck(message) ? t('am I still the leader?') : t('heartbeat');
    case 'MsgHeartbeatResponse':
      return isReadCheck(message) ? t('you are still the leader') : t('heartbeat answer');
    case 'MsgRequestPreVote':
      return t('pre-vote request, term {term}', { term });
    case 'MsgRequestPreVoteResponse':
      return isRejected
        ? t('pre-vote refused, term {term}', { term })
        : t('pre-vote granted, term {term}', { term });
    case 'MsgRequestVote':
      return t('vote request, term {term}', { term });
    case 'MsgRequestVoteResponse':
      return isRejected
        ? t('vote refused, term {term}', { term })
        : t('vote granted, term {term}', { term });
    case 'MsgTimeoutNow':
      return t('time out now');
    case 'MsgReadIndex':
      return t('read index?');
    case 'MsgReadIndexResp':
      return t('read index {index}', { index });
    case 'MsgTransferLeader':
      return t('transfer leader');
    case 'MsgPropose':
      return t('forwarded proposal');
    default:
      return message.msgType;
  }
}

function appendLabel({ entries, commit }: RaftCoreMessage): string {
  const first = entries[0];
  const last = entries.at(-1);
  return first === undefined || last === undefined
    ? t('commit {index}', { index: commit })
    : entriesWord(first.index, last.index);
}

/** Labels a Raft message between PD members, where a heartbeat's context renews the lease instead of confirming a read. */
function memberLabel(message: RaftCoreMessage): string {
  if (message.msgType === 'MsgHeartbeat') return t('heartbeat');
  if (message.msgType === 'MsgHeartbeatResponse') return t('heartbeat answer');
  return message.msgType === 'MsgPropose' ? t('end my lease') : raftLabel(message);
}

function chunkLabel({ head, chunk, of, bytes }: SnapshotChunk): string {
  const index = head?.message.snapshot?.metadata.index;
  return index === undefined
    ? t('snapshot, {chunk} of {chunks}', { chunk, chunks: of })
    : t('snapshot to {index}, {bytes, plural, one {# byte} other {# bytes}}', { index, bytes });
}

function rawLabel(request: RawRequest): string {
  switch (request.type) {
    case 'raw-get':
      return t('get {key}', { key: printable(request.key) });
    case 'raw-put':
      return t('put {key}', { key: printable(request.key) });
    case 'raw-delete':
      return t('delete {key}', { key: printable(request.key) });
    case 'raw-scan':
      return request.reverse === true
        ? t('scan back from {key}', { key: printable(request.startKey) || t('the last key') })
        : t('scan from {key}', { key: printable(request.startKey) || t('the first key') });
    case 'raw-batch-get':
      return t('get {count, plural, one {# key} other {# keys}}', { count: request.keys.length });
    case 'raw-batch-put':
      return t('put {count, plural, one {# key} other {# keys}}', { count: request.pairs.length });
    case 'raw-batch-delete':
      return t('delete {count, plural, one {# key} other {# keys}}', {
        count: request.keys.length,
      });
    case 'raw-delete-range':
      return t('delete from {key}', { key: printable(request.startKey) || t('the first key') });
    case 'raw-checksum':
      return t('checksum from {key}', { key: printable(request.startKey) || t('the first key') });
    case 'raw-cas':
      return t('compare and swap {key}', { key: printable(request.key) });
  }
  return assertNever(request);
}

function plainWriteLabel(message: NodeMessage): string | null {
  const does = plainWriteIn(message);
  if (does === null) return null;
  const key = printable(keysIn(message)[0] ?? '');
  return does === 'put' ? t('put {key}', { key }) : t('delete {key}', { key });
}

/** Labels for common transactional requests. The others use their TiKV names. */
const TXN_REQUESTS: Readonly<Partial<Record<TxnRequest['type'], () => string>>> = {
  get: () => t('get'),
  prewrite: () => t('prewrite'),
  commit: () => t('commit'),
  rollback: () => t('roll back'),
  'check-txn-status': () => t('check status'),
  'resolve-lock': () => t('resolve'),
  'resolve-lock-lite': () => t('resolve'),
  'acquire-pessimistic-lock': () => t('lock'),
  'pessimistic-rollback': () => t('unlock'),
};

/** Labels a request, as in `prewrite ann and 2 more`. */
function txnLabel(request: TxnRequest): string {
  if (request.type === 'scan' && !request.reverse)
    return t('scan from {key}', { key: printable(request.startKey) || t('the first key') });
  const operation = TXN_REQUESTS[request.type]?.() ?? request.type.replaceAll('-', ' ');
  const [first, ...others] = request.type === 'get' ? [request.key] : keysOf(request);
  if (first === undefined) return operation;
  const key = printable(first);
  return others.length === 0
    ? t('{operation} {key}', { operation, key })
    : t('{operation} {key} and {others} more', { operation, key, others: others.length });
}

const PD_TOPICS: Readonly<Record<PdCall['type'] | 'gc-state', () => string>> = {
  bootstrap: () => t('bootstrap'),
  'is-bootstrapped': () => t('bootstrapped?'),
  'get-members': () => t('members'),
  'put-store': () => t('store'),
  'get-all-stores': () => t('stores'),
  'get-region': () => t('Region'),
  'get-region-by-id': () => t('Region'),
  'check-leftover': () => t('leftover?'),
  'alloc-id': () => t('new id'),
  tso: () => t('timestamp'),
  'store-heartbeat': () => t('store heartbeat'),
  'region-heartbeat': () => t('Region heartbeat'),
  'ask-batch-split': () => t('new Region ids'),
  'report-batch-split': () => t('split'),
  'scan-regions': () => t('Regions'),
  'get-gc-state': () => t('safe point?'),
  'advance-txn-safe-point': () => t('move safe point'),
  'advance-gc-safe-point': () => t('collect garbage'),
  'report-min-start-ts': () => t('oldest reader'),
  'gc-state': () => t('safe point'),
};

function pdCallLabel(call: PdCall): string {
  if (call.type !== 'get-region') return PD_TOPICS[call.type]();
  return t('which Region holds {key}?', { key: keyText(call.key) || t('the first key') });
}

function pdAnswerLabel(answer: PdAnswer): string {
  if (answer.type === 'refused') return t('PD refused');
  if (answer.type !== 'not-leader') return t('{topic} answer', { topic: PD_TOPICS[answer.type]() });
  return answer.leader === null
    ? t('not leader')
    : t('not leader: try {member}', { member: answer.leader.toUpperCase() });
}

function orderLabel({ order }: PdOrder): string {
  switch (order.type) {
    case 'TransferLeader':
      return t('PD: transfer to {store}', { store: nodeName(storeNode(order.peer.storeId)) });
    case 'Merge':
      return t('PD: merge into R{region}', { region: order.target.id });
    case 'SplitRegion':
      return t('PD: split');
    case 'ChangePeerV2':
      return order.changes.length === 0
        ? t('PD: leave joint')
        : t('PD: {changes}', { changes: series(order.changes.map(changeLabel)) });
  }
  return assertNever(order);
}

function changeLabel({ type, peer }: PeerChange): string {
  const store = nodeName(storeNode(peer.storeId));
  if (type === 'RemoveNode') return t('{store} out', { store });
  return type === 'AddNode' ? t('{store} as voter', { store }) : t('{store} as learner', { store });
}
