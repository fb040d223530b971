// Labels for the spans of a trace, and for the categories that its total time is broken down into.

import { t } from '../../../language/translate.ts';
import type { NodeMessage } from '../../../tikv/node/message.ts';
import { keysOrCount } from '../clients/request-words.ts';
import type { RpcCall } from '../journal/calls.ts';
import { plainWriteIn, keysIn } from '../network/message-kind.ts';
import type { SpanCost, SpanKind, WaitReason } from './trace.ts';

type Action = readonly [kind: SpanKind, label: (keys: string) => string];

const READ: Action = ['read', (keys) => t('Read {keys}', { keys })];
const SCAN: Action = ['read', () => t('Scan (context: a request)')];
const WRITE: Action = ['write', (keys) => t('Write {keys}', { keys })];
const DELETE: Action = ['write', (keys) => t('Delete {keys}', { keys })];
const LOCK: Action = ['lock', (keys) => t('Lock {keys}', { keys })];
const RESOLVE: Action = ['resolve', () => t('Resolve the lock')];

const ACTIONS: Readonly<Partial<Record<string, Action>>> = {
  tso: ['timestamp', () => t('Get a timestamp')],
  'get-region': ['lookup', () => t('Look up the Region')],
  'advance-txn-safe-point': ['lookup', () => t('Ask for a safe point')],
  'advance-gc-safe-point': ['lookup', () => t('Save the safe point')],
  'get-gc-state': ['lookup', () => t('Check the safe point')],
  'get-all-stores': ['lookup', () => t('Look up the stores')],
  'get-store-safe-ts': ['lookup', () => t('Ask for the safe-ts (GetStoreSafeTS)')],
  get: READ,
  'batch-get': READ,
  'raw-get': READ,
  'raw-batch-get': READ,
  scan: SCAN,
  'raw-scan': SCAN,
  'raw-put': WRITE,
  'raw-batch-put': WRITE,
  'raw-delete': DELETE,
  'raw-batch-delete': DELETE,
  'raw-delete-range': ['write', () => t('Delete the range')],
  'raw-cas': ['write', (keys) => t('Compare and swap {keys}', { keys })],
  prewrite: LOCK,
  'acquire-pessimistic-lock': LOCK,
  commit: ['commit', (keys) => t('Commit {keys}', { keys })],
  rollback: ['rollback', (keys) => t('Roll back {keys}', { keys })],
  'pessimistic-rollback': ['rollback', (keys) => t('Unlock {keys}', { keys })],
  'check-txn-status': ['resolve', (keys) => t('Ask the lock’s primary, {keys}', { keys })],
  'check-secondary-locks': ['resolve', (keys) => t('Check the locks on {keys}', { keys })],
  'resolve-lock': RESOLVE,
  'resolve-lock-lite': RESOLVE,
  'scan-lock': ['read', () => t('Look for old locks')],
  gc: ['write', () => t('Collect old versions')],
};

/** Returns the type of the request inside a message, such as `tso` or `raw-get`. */
export function requestType(message: NodeMessage): string {
  if (message.type === 'pd-request') return message.call.type;
  return 'context' in message ? message.request.type : message.type;
}

function actionOf(message: NodeMessage): Action {
  const plain = plainWriteIn(message);
  if (plain !== null) return plain === 'put' ? WRITE : DELETE;
  const isOnePhase =
    message.type === 'txn-request' && 'tryOnePc' in message.request && message.request.tryOnePc;
  if (isOnePhase) return ['commit', (keys) => t('Commit {keys} in one phase', { keys })];
  if ('context' in message && message.context.read === 'stale')
    return ['read', (keys) => t('Stale read of {keys}', { keys })];
  const type = requestType(message);
  // Request types without a label are rare, so just show their type name.
  return ACTIONS[type] ?? ['read', () => type];
}

export const callKind = (message: NodeMessage): SpanKind => actionOf(message)[0];

/** Returns a label such as “Read ann”. It also covers the keys of `others`, similar requests sent at the same time. */
export const callLabel = (message: NodeMessage, others: readonly NodeMessage[] = []): string =>
  actionOf(message)[1](keysOrCount([message, ...others].flatMap(keysIn).toSorted()));

const FAILURES: Readonly<Partial<Record<string, () => string>>> = {
  unreachable: () => t('no connection'),
  'timed-out': () => t('no answer in time'),
  'no-region': () => t('PD knows none'),
  NotLeader: () => t('refused, not the leader'),
  transferring: () => t('refused during a leader transfer'),
  unready: () => t('refused, the leader takes no entry'),
  crowded: () => t('refused, the queue is full'),
  expired: () => t('dropped from the queue, too late for its deadline'),
  latched: () => t('dropped at the latch, too late for its deadline'),
  lagging: () => t('refused, the store is behind'),
  starting: () => t('refused, still starting'),
  RegionNotInitialized: () => t('refused, no data yet'),
  StaleCommand: () => t('refused, its term or role has changed'),
  EpochNotMatch: () => t('refused, the Region has changed'),
  KeyNotInRegion: () => t('refused, the key is in another Region'),
  RegionNotFound: () => t('refused, no such Region here'),
  DataIsNotReady: () => t('refused, newer than the safe-ts'),
  DiskFull: () => t('refused, a disk is full'),
  ProposalInMergingMode: () => t('refused, the Region is being merged'),
  RecoveryInProgress: () => t('refused, a recovery is under way'),
  UndeterminedResult: () => t('outcome unknown'),
};

export function failureLabel({ sent, reply }: RpcCall, error: string): string {
  const failure = hasSplit(sent, reply)
    ? t('refused, the Region has split')
    : (FAILURES[error]?.() ?? t('refused with {error}', { error }));
  return t('{call}: {failure}', { call: callLabel(sent.event.message), failure });
}

/**
 * Whether the call was refused because its Region had split. In that case, `EpochNotMatch` lists the Region and its
 * sibling with the same version, which is newer than the version in the request.
 */
function hasSplit(
  { event: { message: request } }: RpcCall['sent'],
  reply: RpcCall['reply'],
): boolean {
  const answer = reply?.event.message;
  if (!('context' in request) || answer === undefined || !('result' in answer)) return false;
  const { result } = answer;
  if (typeof result !== 'object' || !('error' in result) || result.error.type !== 'EpochNotMatch')
    return false;
  const [region, sibling] = result.error.currentRegions;
  return (
    sibling !== undefined &&
    region?.epoch.version === sibling.epoch.version &&
    region.epoch.version > request.context.regionEpoch.version
  );
}

/** Returns the label of a span during which `node` waits. */
export function waitLabel(wait: WaitReason, node: string): string {
  switch (wait) {
    case 'paused':
      return t('{node} is paused', { node });
    case 'queue':
      return t('Wait for an earlier request');
    case 'idle':
      return t('{node} has no request', { node });
    case 'store':
      return t('{node} holds the request', { node });
    case 'busy':
      return t('Wait in {node}’s queue', { node });
    case 'deposed':
      return t('{node} no longer leads, but still holds the request', { node });
    case 'backoff':
      return t('{node} pauses, as the protocol requires', { node });
    case 'unknown':
      return t('No longer on record');
    default:
      return t('{node} waits for {awaited}', { node, awaited: awaitedWords(wait) });
  }
}

const AWAITED: Readonly<Record<WaitReason, () => string>> = {
  paused: () => t('a paused node'),
  queue: () => t('an earlier request'),
  idle: () => t('the next request'),
  leader: () => t('a leader'),
  route: () => t('the right store'),
  transfer: () => t('a leader transfer'),
  start: () => t('a store that was starting'),
  deposed: () => t('a former leader'),
  answer: () => t('an answer'),
  store: () => t('the store'),
  busy: () => t('a busy store'),
  room: () => t('room in a queue'),
  pd: () => t('PD'),
  majority: () => t('a majority'),
  snapshot: () => t('a snapshot'),
  apply: () => t('entries to be applied'),
  latch: () => t('a latch'),
  lock: () => t('a lock'),
  conflict: () => t('another attempt'),
  full: () => t('disk space'),
  merge: () => t('a merge'),
  recovery: () => t('an unsafe recovery'),
  held: () => t('the next step'),
  backoff: () => t('a pause to end'),
  unknown: () => t('something that is no longer on record'),
};

/** Names what is being waited for, as a noun phrase such as `a leader`. */
export const awaitedWords = (wait: WaitReason): string => AWAITED[wait]();

const COSTS: Readonly<Partial<Record<SpanCost, () => string>>> = {
  network: () => t('network'),
  disk: () => t('disks'),
  cpu: () => t('processors'),
  busy: () => t('waiting in a queue'),
  paused: () => t('paused'),
  idle: () => t('idle'),
  route: () => t('finding the right store'),
  conflict: () => t('discarded attempts'),
  held: () => t('held at a step'),
  backoff: () => t('backing off'),
  unknown: () => t('not on record'),
};

export const costLabel = (cost: SpanCost): string =>
  COSTS[cost]?.() ?? t('waiting for {awaited}', { awaited: awaitedWords(cost as WaitReason) });
