// Chooses the plain-language label and the color of each message in the cluster picture.

import { t } from '../../../language/translate.ts';
import type { Message } from '../../../tikv/node/message.ts';
import { isReplication, type Message as RaftCoreMessage } from '../../../tikv/raft/message.ts';
import type { KvResponse } from '../../../tikv/raftstore/message.ts';
import type { TxnKvResponse } from '../../../tikv/txn/message.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';
import { REPORTS, isBackground, refusalOf } from '../../topics/network/message-kind.ts';
import { messageLabel } from '../../topics/network/message-label.ts';
import { capital } from '../../state/format.ts';
import { entryAt } from '../../state/log-window.ts';
import type { Flight } from '../../state/messages.ts';
import type { World } from '../../state/world.ts';
import { requestAction, type ActionTone } from '../../topics/transactions/txn-request-words.ts';
import { brief, briefKeys, entryLabel, setupLabel } from './entry-label.ts';
import type { MessageLook, Tone } from './parts.ts';
import { termSpans } from '../../topics/cluster/questions.ts';
import { isSetupEntry } from '../../topics/raft/setup-entry.ts';

/** Heartbeats, empty appends, periodic calls to PD, CheckLeader and their responses get no label. */
export function isRoutine({ message }: Flight): boolean {
  if (isBackground(message)) return true;
  if (message.type === 'pd-request') return REPORTS.test(message.call.type);
  if (message.type === 'pd-response') return REPORTS.test(message.answer.type);
  if (message.type === 'pd-raft') return isReplication(message.message.msgType);
  if (message.type !== 'raft' || message.extra !== undefined || message.isTombstone) return false;
  const { msgType, entries, reject, index, commit } = message.message;
  if (msgType === 'MsgAppend') return entries.length === 0;
  // No write waits for a response about entries that are already committed.
  if (msgType === 'MsgAppendResponse') return reject !== true && index <= commit;
  // A heartbeat that confirms a read looks the same as one with which an idle leader renews its lease.
  return msgType === 'MsgHeartbeat' || msgType === 'MsgHeartbeatResponse';
}

const TICK: MessageLook = { words: null, tone: 'plain' };

const look = (words: string, tone: Tone = 'plain'): MessageLook => ({
  words: capital(words),
  tone,
});

/** The key is not capitalized, although it starts the label. */
const pairLook = ({ key, value }: { key: string; value: string }): MessageLook => ({
  words: `${brief(key)} = ${brief(value)}`,
  tone: 'replication',
});

export function messageLook(world: World, flight: Flight): MessageLook {
  if (isRoutine(flight)) return TICK;
  const tone = flight.sign === '−' ? 'fault' : 'plain';
  return plainLook(world, flight) ?? look(messageLabel(flight.message), tone);
}

/** Returns null if the message's usual label is short and simple enough. */
function plainLook(world: World, flight: Flight): MessageLook | null {
  const { message } = flight;
  switch (message.type) {
    case 'raft':
      if (message.isTombstone || message.extra !== undefined) return null;
      return message.message.msgType === 'MsgAppend'
        ? appendLook(world, flight, message.message)
        : raftLook(message.message);
    case 'pd-raft':
      return raftLook(message.message);
    case 'snapshot-chunk':
      return look(t('snapshot'), 'replication');
    case 'kv-request':
      if (message.request.type === 'raw-put') return pairLook(message.request);
      if (message.request.type !== 'raw-get') return null;
      return look(t('read {keys}', { keys: brief(message.request.key) }));
    case 'txn-request':
      return txnLook(message.request);
    case 'kv-response':
    case 'txn-response':
      return leaderlessLook(world, flight, message) ?? answerLook(message);
    default:
      return pdLook(message);
  }
}

function raftLook({ msgType, reject }: RaftCoreMessage): MessageLook | null {
  switch (msgType) {
    case 'MsgRequestPreVote':
      return look(t('Would you vote?'), 'election');
    case 'MsgRequestVote':
      return look(t('Vote for me?'), 'election');
    case 'MsgRequestPreVoteResponse':
      return reject ? look(t('no (context: a vote)'), 'fault') : look(t('I would'), 'election');
    case 'MsgRequestVoteResponse':
      return reject
        ? look(t('no (context: a vote)'), 'fault')
        : look(t('yes (context: a vote)'), 'election');
    case 'MsgAppendResponse':
      return reject
        ? look(t('Logs don’t match'), 'fault')
        : look(t('Saved (context: on a follower’s disk)'), 'replication');
    case 'MsgTimeoutNow':
      return look(t('Take over now'), 'election');
    default:
      return null;
  }
}

function appendLook(world: World, flight: Flight, { entries }: RaftCoreMessage): MessageLook {
  const log = world.replicas[flight.from]?.[flight.region ?? 0]?.log;
  const sent = entries.length === 1 ? entries[0] : undefined;
  const entry = log && sent && entryAt(log, sent.index);
  // The sender may have replaced the entry since it sent it.
  if (!entry || entry.term !== sent?.term)
    return look(
      t('{count, plural, one {# entry} other {# entries}}', { count: entries.length }),
      'replication',
    );
  if (isSetupEntry(world, flight.region ?? 0, entry)) return look(setupLabel());
  const { content } = entry;
  if (content.type === 'put') return pairLook(content);
  const locks = content.type === 'txn' && (content.does === 'prewrite' || content.does === 'lock');
  return look(entryLabel(content), locks ? 'lock' : 'replication');
}

/** A commit in flight is not green, because readers do not get its value yet. */
const TONES: Readonly<Record<ActionTone, Tone>> = {
  muted: 'plain',
  lock: 'lock',
  commit: 'replication',
  fault: 'fault',
};

function txnLook(request: TxnRequest): MessageLook {
  const keys =
    'key' in request
      ? [request.key]
      : request.type === 'batch-get'
        ? request.keys
        : keysOf(request);
  const named = keys.length === 0 ? '' : briefKeys(keys);
  if (request.type === 'prewrite' && request.tryOnePc)
    return look(t('commit {keys}', { keys: named }), 'replication');
  if (request.type === 'check-secondary-locks') return look(t('ask {keys}', { keys: named }));
  if (request.type === 'get-store-safe-ts') return look(t('Your safe-ts?'));
  if (request.type === 'gc') return look(t('collect garbage'));
  const { label, tone } = requestAction(request);
  return look(label(named).trim(), TONES[tone]);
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

/** A NotLeader that names no leader can also come from a leader that accepts no writes, or in response to a replica read. */
function leaderlessLook(
  world: World,
  { from, sentAt }: Flight,
  { result }: KvResponse | TxnKvResponse,
): MessageLook | null {
  if (result.ok || result.error.type !== 'NotLeader' || result.error.leader !== null) return null;
  const wasLeading = termSpans(world, result.error.regionId).some(
    ({ leader, leaderFrom, leaderTo }) =>
      leader === from && (leaderFrom ?? Infinity) < sentAt && sentAt < (leaderTo ?? Infinity),
  );
  return look(wasLeading ? t('can’t write now') : t('I know no leader'), 'fault');
}

function answerLook(message: KvResponse | TxnKvResponse): MessageLook | null {
  const error = refusalOf(message);
  if (error !== null || !message.result.ok)
    return look(REFUSALS[error ?? '']?.() ?? t('refused'), 'fault');
  const { response } = message.result;
  switch (response.type) {
    case 'get':
    case 'raw-get':
      return look(
        response.value === null ? t('not found') : t('= {value}', { value: brief(response.value) }),
      );
    case 'batch-get':
      return response.pairs.some((pair) => pair.error?.kind === 'KeyIsLocked')
        ? look(t('it is locked'), 'fault')
        : null;
    case 'raw-put':
    case 'raw-batch-put':
      return look(t('written'), 'commit');
    case 'prewrite':
      return response.onePcCommitTs === 0
        ? look(t('locked'), 'lock')
        : look(t('committed'), 'commit');
    case 'commit':
      return look(t('committed'), 'commit');
    default:
      return null;
  }
}

function pdLook(message: Message): MessageLook | null {
  if (message.type === 'pd-order' && message.order.type === 'ChangePeerV2')
    return message.order.changes.length > 1 ? look(t('Change members')) : null;
  if (message.type === 'pd-request' && message.call.type === 'put-store')
    return look(t('Register me'));
  if (message.type === 'pd-request' && message.call.type === 'tso') return look(t('Timestamp?'));
  if (message.type === 'pd-request' && message.call.type === 'get-region')
    return look(t('Which Region?'));
  return message.type === 'pd-response' && message.answer.type === 'tso'
    ? look(t('timestamp'))
    : null;
}
