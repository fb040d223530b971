// Classifies a message for drawing and counting: its kind, whether it accepts or rejects, and its number of entries.

import { assertNever } from '../../../base/assert.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { OutsideMessage } from '../../../tikv/client/outside.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import type { Message as RaftCoreMessage } from '../../../tikv/raft/message.ts';
import type { KvResponse } from '../../../tikv/raftstore/message.ts';
import type { TxnKvResponse } from '../../../tikv/txn/message.ts';
import { keysOf } from '../../../tikv/txn/request.ts';
import type { MessageKind } from '../../state/messages.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';
import { AUTOCOMMIT_SOURCE } from '../../../tikv/mvcc/write.ts';

/** The fields of an in-flight message (`Flight`) that depend only on its content. */
export interface MessageTraits {
  kind: MessageKind;
  region: number | null;
  term: number | null;
  /** The number of log entries that an append carries. */
  beads: number;
  /** `+` for a response that accepts, `−` for one that rejects, and otherwise null. */
  sign: '+' | '−' | null;
}

type PeerMessage = Extract<NodeMessage, { type: 'raft' }>;
/** The messages that peers exchange outside of Raft. */
export type PeerExtra = NonNullable<PeerMessage['extra']>;

/** Default traits. Every field is listed, because a spread that adds a new field is many times slower. */
const DEFAULTS: MessageTraits = { kind: 'client', region: null, term: null, beads: 0, sign: null };

export function traitsOf(message: NodeMessage): MessageTraits {
  switch (message.type) {
    case 'raft': {
      const { term } = message.message;
      const { kind, beads = 0, sign = null } = peerTraits(message);
      return { kind, region: message.regionId, term: term === 0 ? null : term, beads, sign };
    }
    case 'snapshot-chunk':
      return { ...DEFAULTS, kind: 'snapshot', region: message.regionId };
    case 'snapshot-answer': {
      const { ok, regionId: region } = message;
      return { ...DEFAULTS, kind: 'snapshot-answer', region, sign: signOf(ok) };
    }
    case 'kv-request':
    case 'txn-request':
      // A store-wide request has Region id 0.
      return { ...DEFAULTS, kind: 'client', region: message.context.regionId || null };
    case 'deadlock-request':
      return { ...DEFAULTS, kind: 'client' };
    case 'deadlock-response':
      return { ...DEFAULTS, kind: 'client-answer', sign: '−' };
    case 'txn-response':
    case 'kv-response': {
      const sign = signOf(responseErrorOf(message) === null);
      return { ...DEFAULTS, kind: 'client-answer', region: message.regionId || null, sign };
    }
    case 'check-leader':
    case 'health-check':
      return { ...DEFAULTS, kind: message.type };
    case 'check-leader-response':
      return { ...DEFAULTS, kind: 'check-leader-answer' };
    case 'health-check-response':
      return { ...DEFAULTS, kind: 'health-check-answer' };
    case 'pd-request':
      return { ...DEFAULTS, kind: 'pd' };
    case 'pd-raft':
      return memberTraits(message.message);
    case 'pd-response': {
      const { type } = message.answer;
      const sign = signOf(type !== 'not-leader' && type !== 'refused');
      return { ...DEFAULTS, kind: 'pd-answer', sign };
    }
    case 'pd-order':
      return { ...DEFAULTS, kind: 'pd', region: message.regionId };
  }
  return assertNever(message);
}

/**
 * Classifies a Raft message between PD members. It belongs to no Region, and a heartbeat's context renews the leader's
 * lease instead of confirming a read.
 */
function memberTraits(message: RaftCoreMessage): MessageTraits {
  const term = message.term === 0 ? null : message.term;
  if (message.msgType === 'MsgHeartbeat') return { ...DEFAULTS, kind: 'heartbeat', term };
  if (message.msgType === 'MsgHeartbeatResponse')
    return { ...DEFAULTS, kind: 'heartbeat-answer', term };
  if (message.msgType === 'MsgPropose') return { ...DEFAULTS, kind: 'pd' };
  const { sign = null } = raftTraits(message);
  return { ...DEFAULTS, kind: sign === null ? 'pd' : 'pd-answer', term, sign };
}

const EXTRA_KINDS: Readonly<Record<PeerExtra, MessageKind>> = {
  'want-rollback-merge': 'append-answer',
  'hibernate-request': 'heartbeat',
  'hibernate-response': 'heartbeat',
  'wake-up': 'heartbeat',
  'check-stale-peer': 'append-answer',
  'check-stale-peer-response': 'append-answer',
  'snapshot-precheck': 'append',
  'snapshot-precheck-passed': 'append-answer',
  'snapshot-precheck-refused': 'append-answer',
};

const signOf = (isAccepted: boolean): '+' | '−' => (isAccepted ? '+' : '−');

type RaftTraits = Pick<MessageTraits, 'kind'> & Partial<Pick<MessageTraits, 'beads' | 'sign'>>;

function peerTraits({ isTombstone, extra, message }: PeerMessage): RaftTraits {
  if (isTombstone === true) return { kind: 'append-answer', sign: '−' };
  return extra === undefined ? raftTraits(message) : { kind: EXTRA_KINDS[extra] };
}

/** Checks whether a heartbeat confirms leadership for a ReadIndex request, which is the case if it has a context. */
export const isReadCheck = ({ context = '' }: RaftCoreMessage): boolean => context !== '';

function raftTraits(message: RaftCoreMessage): RaftTraits {
  const sign = signOf(message.reject !== true);
  switch (message.msgType) {
    case 'MsgAppend':
    case 'MsgPropose':
      return { kind: 'append', beads: message.entries.length };
    case 'MsgAppendResponse':
      return { kind: 'append-answer', sign };
    case 'MsgHeartbeat':
      return { kind: isReadCheck(message) ? 'read-index' : 'heartbeat' };
    case 'MsgHeartbeatResponse':
      return { kind: isReadCheck(message) ? 'read-index-answer' : 'heartbeat-answer', sign: '+' };
    case 'MsgRequestPreVote':
      return { kind: 'pre-vote' };
    case 'MsgRequestPreVoteResponse':
      return { kind: 'pre-vote-answer', sign };
    case 'MsgRequestVote':
      return { kind: 'vote' };
    case 'MsgRequestVoteResponse':
      return { kind: 'vote-answer', sign };
    case 'MsgTimeoutNow':
      return { kind: 'timeout-now' };
    case 'MsgReadIndex':
      return { kind: 'read-index' };
    case 'MsgReadIndexResp':
      return { kind: 'read-index-answer' };
    case 'MsgTransferLeader':
      return { kind: 'transfer' };
    default:
      return { kind: 'heartbeat' };
  }
}

export function keysIn(message: NodeMessage | OutsideMessage): readonly Bytes[] {
  if (!('context' in message)) return [];
  const { request } = message;
  if ('key' in request) return [request.key];
  if ('pairs' in request) return request.pairs.map(([key]) => key);
  if (message.type === 'kv-request') return 'keys' in message.request ? message.request.keys : [];
  return message.request.type === 'batch-get' ? message.request.keys : keysOf(message.request);
}

/** Recognizes the prewrite of a put or delete outside a transaction, and returns what it does. */
export function plainWriteIn(message: NodeMessage): 'put' | 'delete' | null {
  if (message.type !== 'txn-request' || message.request.type !== 'prewrite') return null;
  const { txnSource, mutations } = message.request;
  if (txnSource !== AUTOCOMMIT_SOURCE) return null;
  return mutations[0]?.op === 'Del' ? 'delete' : 'put';
}

/** Returns TiKV's name for the error in a response, or null if the request succeeded. */
export function responseErrorOf({ result }: KvResponse | TxnKvResponse): string | null {
  if (!result.ok) return result.error.type;
  const { response } = result;
  return response.type === 'refused' ? (response.errors[0]?.kind ?? 'refused') : null;
}

const BACKGROUND: ReadonlySet<NodeMessage['type']> = new Set([
  'check-leader',
  'check-leader-response',
  'health-check',
  'health-check-response',
] as const);

/** Checks for periodic messages that no operation waits for: resolved-ts traffic, routine PD calls and health checks. */
export const isBackground = (message: NodeMessage): boolean =>
  message.type === 'pd-request' || message.type === 'pd-response'
    ? isRoutineCall(message.id)
    : BACKGROUND.has(message.type);

/** Checks for heartbeats. They are counted, but are hidden at high speed and never appear in the event list. */
export const isHeartbeat = (kind: MessageKind): boolean =>
  kind === 'heartbeat' || kind === 'heartbeat-answer';

/** Matches the periodic calls to PD by type. */
export const REPORTS = /-heartbeat$|^get-all-stores$|gc-state$|^report-min-start-ts$/;
