// Chooses the plain-language label and the color of each message in the cluster picture.

import { t } from '../../../language/translate.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { isReplication, type Message as RaftCoreMessage } from '../../../tikv/raft/message.ts';
import type { KvResponse } from '../../../tikv/raftstore/message.ts';
import type { TxnKvResponse } from '../../../tikv/txn/message.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';
import { REPORTS, isBackground, responseErrorOf } from '../../topics/network/message-kind.ts';
import { messageLabel } from '../../topics/network/message-label.ts';
import { capital } from '../../state/format.ts';
import { entryAt } from '../../state/log-window.ts';
import type { Flight } from '../../state/messages.ts';
import type { World } from '../../state/world.ts';
import { requestAction, type ActionTone } from '../../topics/transactions/txn-request-words.ts';
import {
  asPlainWrite,
  labeledContent,
  clipBytes,
  keysLabel,
  entryLabel,
  setupLabel,
} from './entry-label.ts';
import type { MessageStyle, Tone } from './parts.ts';
import { termSpans } from '../../topics/cluster/selectors.ts';
import { isSetupEntry } from '../../topics/raft/setup-entry.ts';
import { isPlainTxnWrite } from '../../topics/transactions/plain-writes.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import type { Operation } from '../../state/clients.ts';

/** Whether a message is too routine to label: a heartbeat, empty append, PD report, CheckLeader, or a reply to one. */
export function isRoutine({ message }: Flight): boolean {
  if (isBackground(message)) return true;
  if (message.type === 'pd-request') return REPORTS.test(message.call.type);
  if (message.type === 'pd-response') return REPORTS.test(message.answer.type);
  if (message.type === 'pd-raft') return isReplication(message.message.msgType);
  if (message.type !== 'raft' || message.extra !== undefined || message.isTombstone) return false;
  const { msgType, entries, reject, index, commit } = message.message;
  if (msgType === 'MsgAppend') return entries.length === 0;
  // An acknowledgment of already committed entries is routine, because no write is waiting for it.
  if (msgType === 'MsgAppendResponse') return reject !== true && index <= commit;
  // Treat all heartbeats as routine, because one that confirms a read looks the same as one that just renews the lease.
  return msgType === 'MsgHeartbeat' || msgType === 'MsgHeartbeatResponse';
}

const UNLABELED: MessageStyle = { words: null, tone: 'plain' };

const styleOf = (words: string, tone: Tone = 'plain'): MessageStyle => ({
  words: capital(words),
  tone,
});

/** Styles a message that carries this content. `key = value` is not capitalized, because that would change the key. */
function contentStyle(content: EntryContent): MessageStyle {
  const words = entryLabel(content);
  if (content.type === 'put') return { words, tone: 'replication' };
  const locks = content.type === 'txn' && (content.does === 'prewrite' || content.does === 'lock');
  return styleOf(words, locks ? 'lock' : 'replication');
}

export function messageStyle(world: World, flight: Flight): MessageStyle {
  if (isRoutine(flight)) return UNLABELED;
  const tone = flight.sign === '−' ? 'fault' : 'plain';
  return simpleStyle(world, flight) ?? styleOf(messageLabel(flight.message), tone);
}

/** Returns a beginner-friendly label and color, or null if the message's standard label is simple enough. */
function simpleStyle(world: World, flight: Flight): MessageStyle | null {
  const { message } = flight;
  switch (message.type) {
    case 'raft':
      if (message.isTombstone || message.extra !== undefined) return null;
      return message.message.msgType === 'MsgAppend'
        ? appendStyle(world, flight, message.message)
        : raftStyle(message.message);
    case 'pd-raft':
      return raftStyle(message.message);
    case 'snapshot-chunk':
      return styleOf(t('snapshot'), 'replication');
    case 'kv-request':
      if (message.request.type === 'raw-put')
        return contentStyle({ ...message.request, type: 'put' });
      if (message.request.type !== 'raw-get') return null;
      return styleOf(t('read {keys}', { keys: clipBytes(message.request.key) }));
    case 'txn-request':
      return txnStyle(message.request);
    case 'kv-response':
    case 'txn-response':
      return leaderlessStyle(world, flight, message) ?? answerStyle(world, flight, message);
    default:
      return pdStyle(message);
  }
}

function raftStyle({ msgType, reject }: RaftCoreMessage): MessageStyle | null {
  const ballot = (yes: string): MessageStyle =>
    reject ? styleOf(t('no (context: a vote)'), 'fault') : styleOf(yes, 'election');
  switch (msgType) {
    case 'MsgRequestPreVote':
      return styleOf(t('Would you vote?'), 'election');
    case 'MsgRequestVote':
      return styleOf(t('Vote for me?'), 'election');
    case 'MsgRequestPreVoteResponse':
      return ballot(t('I would'));
    case 'MsgRequestVoteResponse':
      return ballot(t('yes (context: a vote)'));
    case 'MsgAppendResponse':
      return reject
        ? styleOf(t('Logs don’t match'), 'fault')
        : styleOf(t('Saved (context: on a follower’s disk)'), 'replication');
    case 'MsgTimeoutNow':
      return styleOf(t('Take over now'), 'election');
    default:
      return null;
  }
}

function appendStyle(world: World, flight: Flight, { entries }: RaftCoreMessage): MessageStyle {
  const log = world.replicas[flight.from]?.[flight.region ?? 0]?.log;
  const sent = entries.length === 1 ? entries[0] : undefined;
  const entry = log && sent && entryAt(log, sent.index);
  // Fall back to a count if there are several entries, or if the sender has since replaced the entry in its log.
  if (!entry || entry.term !== sent?.term) {
    const count = entries.length;
    return styleOf(t('{count, plural, one {# entry} other {# entries}}', { count }), 'replication');
  }
  if (isSetupEntry(world, flight.region ?? 0, entry)) return styleOf(setupLabel());
  if (entry.content.type === 'empty')
    return styleOf(t('Term {term} begins', { term: entry.term }), 'replication');
  return contentStyle(labeledContent(entry.content));
}

/** The color for each kind of request. A commit in flight is not green, because readers cannot see its value yet. */
const TONES: Readonly<Record<ActionTone, Tone>> = {
  muted: 'plain',
  lock: 'lock',
  commit: 'replication',
  fault: 'fault',
};

function requestKeys(request: TxnRequest): readonly string[] {
  if ('key' in request) return [request.key];
  return request.type === 'batch-get' ? request.keys : keysOf(request);
}

function txnStyle(request: TxnRequest): MessageStyle {
  const keys = requestKeys(request);
  const named = keys.length === 0 ? '' : keysLabel(keys);
  if (request.type === 'prewrite' && request.tryOnePc) {
    const writes = request.mutations
      .filter(({ op }) => op !== 'Lock' && op !== 'CheckNotExists')
      .map(({ op, key, value }) => [key, op === 'Del' ? null : value] as const);
    if (writes.length > 0) return contentStyle(asPlainWrite(writes));
    return styleOf(t('commit {keys}', { keys: named }), 'replication');
  }
  if (request.type === 'check-secondary-locks') return styleOf(t('ask {keys}', { keys: named }));
  if (request.type === 'get-store-safe-ts') return styleOf(t('Your safe-ts?'));
  if (request.type === 'gc') return styleOf(t('collect garbage'));
  const { label, tone } = requestAction(request);
  return styleOf(label(named).trim(), TONES[tone]);
}

const REFUSALS: Readonly<Record<string, () => string>> = {
  NotLeader: () => t('not leader'),
  EpochNotMatch: () => t('Region has changed'),
  RegionNotFound: () => t('Region isn’t here'),
  DataIsNotReady: () => t('not ready'),
  DiskFull: () => t('disk full'),
  KeyIsLocked: () => t('it is locked'),
  WriteConflict: () => t('write conflict'),
  Deadlock: () => t('deadlock'),
};

/** Labels a NotLeader error that names no leader. It can come from a leader that rejects writes, or from a replica read. */
function leaderlessStyle(
  world: World,
  { from, sentAt }: Flight,
  { result }: KvResponse | TxnKvResponse,
): MessageStyle | null {
  if (result.ok || result.error.type !== 'NotLeader' || result.error.leader !== null) return null;
  const wasLeading = termSpans(world, result.error.regionId).some(
    ({ leader, leaderFrom, leaderTo }) =>
      leader === from && (leaderFrom ?? Infinity) < sentAt && sentAt < (leaderTo ?? Infinity),
  );
  return styleOf(wasLeading ? t('can’t write now') : t('I know no leader'), 'fault');
}

/** Whether the response answers a call that a plain write on a transactional key made. */
function answersPlainWrite({ clients }: World, { to }: Flight, call: number): boolean {
  const made = ({ calls }: Operation): boolean => calls.includes(call);
  const operation = clients[to]?.open.find(made) ?? clients[to]?.ended.findLast(made);
  return operation !== undefined && isPlainTxnWrite(operation.request);
}

function answerStyle(
  world: World,
  flight: Flight,
  message: KvResponse | TxnKvResponse,
): MessageStyle | null {
  const error = responseErrorOf(message);
  if (error !== null || !message.result.ok)
    return styleOf(REFUSALS[error ?? '']?.() ?? t('refused'), 'fault');
  const { response } = message.result;
  switch (response.type) {
    case 'get':
    case 'raw-get':
      if (response.value === null) return styleOf(t('not found'));
      return styleOf(t('= {value}', { value: clipBytes(response.value) }));
    case 'batch-get':
      return response.pairs.some((pair) => pair.error?.kind === 'KeyIsLocked')
        ? styleOf(t('it is locked'), 'fault')
        : null;
    case 'raw-put':
    case 'raw-batch-put':
      return styleOf(t('written'), 'commit');
    case 'prewrite':
      if (answersPlainWrite(world, flight, message.id)) return styleOf(t('written'), 'commit');
      return response.onePcCommitTs === 0
        ? styleOf(t('locked'), 'lock')
        : styleOf(t('committed'), 'commit');
    case 'commit':
      return styleOf(t('committed'), 'commit');
    default:
      return null;
  }
}

function pdStyle(message: NodeMessage): MessageStyle | null {
  if (message.type === 'pd-order' && message.order.type === 'ChangePeerV2')
    return message.order.changes.length > 1 ? styleOf(t('Change members')) : null;
  const call = message.type === 'pd-request' ? message.call.type : null;
  if (call === 'put-store') return styleOf(t('Register me'));
  if (call === 'tso') return styleOf(t('Timestamp?'));
  if (call === 'get-region') return styleOf(t('Which Region?'));
  const isTimestamp = message.type === 'pd-response' && message.answer.type === 'tso';
  return isTimestamp ? styleOf(t('timestamp')) : null;
}
