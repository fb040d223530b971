// How a client's operation ended, and why it waits before it tries again.

import { assertNever } from '../../base/assert.ts';
import type { BackoffKind } from '../../tikv/client/backoff.ts';
import type { CallError, Doubt, Failure } from '../../tikv/client/failure.ts';
import { isRaw, type ClientOutcome, type ClientRequest } from '../../tikv/client/request.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import type { Fallback, Setback, UnseenPair } from '../state/clients.ts';
import { commas, duration, listed, nodeName, nodeNames, plural, shown } from '../state/format.ts';
import { wordOf } from './line-word.ts';
import { doubtWords as lostWriteWords } from './region-error-words.ts';
import { requestWords, writtenWords } from './request-words.ts';

type Ok = Extract<ClientOutcome, { status: 'ok' }>;

/** What has become of a request. */
export interface Ended {
  readonly request: ClientRequest;
  readonly outcome: ClientOutcome;
  readonly unseen: readonly UnseenPair[];
  readonly isUnlocked?: boolean;
  readonly fallback?: Fallback;
  readonly setback?: Setback | null;
}

/** An operation that has ended, in a sentence or two without the last full stop: `c1 wrote a = 3`, `c1 read a: not found`. */
export function endedWords(who: string, ended: Ended): string {
  const { head, why } = endedParts(who, ended);
  return `${head}${why}`;
}

/** The same in two parts: what happened, and what there is to know about it. */
export function endedParts(
  who: string,
  { request, outcome, unseen, isUnlocked = false, fallback, setback = null }: Ended,
): { readonly head: string; readonly why: string } {
  if (outcome.status === 'ok')
    return {
      head: `${who} ${doneWords(request, outcome)}`,
      why: [
        fallbackWords(request, fallback),
        waitWords(request, outcome),
        setbackWords(setback),
        isUnlocked ? unlockedWords(request) : unseenWords(request, unseen),
      ].join(''),
    };
  const what = requestWords(request);
  if (outcome.status === 'undetermined')
    return {
      head: `Outcome unknown: ${who} tried to ${what}`,
      why: `, but ${whyWords(outcome, setback)}`,
    };
  const more = outcome.why.type === 'no-account' ? unseenWords(request, unseen) : '';
  return { head: `${who} could not ${what}`, why: `: ${whyWords(outcome, setback)}${more}` };
}

/** A further sentence, with the full stop before it and not the one after it. */
export function setbackWords(setback: Setback | null): string {
  if (setback === null) return '';
  switch (setback.type) {
    case 'lost-lock':
      return `. An unsafe recovery lost its lock on ${shown(setback.key)}`;
    case 'lost-write':
      return `. An unsafe recovery lost the last write of ${shown(setback.key)}`;
    case 'recovery':
      return setback.hasFailed
        ? '. Its Region has lost its majority, and the unsafe recovery did not finish'
        : '. Its Region has lost its majority, and an unsafe recovery is under way';
    case 'hung-disk':
      return setback.stores.length === 1
        ? `. The disk of ${nodeNames(setback.stores)} hangs`
        : `. The disks of ${nodeNames(setback.stores)} hang`;
  }
  return assertNever(setback);
}

function fallbackWords(request: ClientRequest, fallback: Fallback | undefined): string {
  if (fallback === undefined || !('read' in request)) return '';
  const server = nodeName(fallback.store);
  if (request.read?.type !== 'replica')
    return `. ${server} used a read index, because it could not use its lease`;
  const named = nodeName(storeNode(request.read.store));
  const why =
    fallback.why === 'no-replica'
      ? `${named} has no replica of Region ${fallback.region}`
      : `the replica on ${named} was not available`;
  return `. ${server} served this read, because ${why}`;
}

/** Only an optimistic transaction locks keys without learning their values. */
function waitWords(request: ClientRequest, { result }: Ok): string {
  if (request.type !== 'lock' || request.wait === null) return '';
  if (result.type !== 'lock' || result.values.length > 0) return '';
  return `. Warning: ${request.wait === 0 ? '--nowait' : '--wait'} has no effect in an optimistic transaction, which takes its locks when it commits`;
}

function unlockedWords(request: ClientRequest): string {
  if (!('key' in request)) return '';
  return `. Warning: ${shown(request.key)} is not locked, so this pessimistic transaction can overwrite another one’s update. Lock a key before you read or write it: lock ${wordOf(request.key)}`;
}

/** Where the other key space holds something at the keys that were read: that it does, and the line that reads it. */
function unseenWords(request: ClientRequest, unseen: readonly UnseenPair[]): string {
  if (unseen.length === 0) return '';
  const keys = unseen.map(([key]) => wordOf(key));
  const them = unseen.length === 1 ? 'it' : 'them';
  if (isRaw(request))
    return `. Transactions wrote ${pairsWords(unseen)}; raw reads do not see ${them}. To see ${them}: read ${keys.join(' ')}`;
  const first = request.type === 'read' || request.type === 'move' ? '' : ', commit first, then';
  const line = unseen.length === 1 ? `get ${keys[0]}` : `scan ${keys[0]}`;
  return `. There ${unseen.length === 1 ? 'is also a raw key' : 'are also raw keys'}, ${pairsWords(unseen)}; transactions do not see ${them}. To see ${them}${first}: ${line}`;
}

/** After the client's name: `wrote a = 3`. */
function doneWords(request: ClientRequest, { result }: Ok): string {
  const key = writtenWords(request);
  switch (result.type) {
    case 'put':
      return `wrote ${key}${'value' in request ? ` = ${shown(request.value)}` : ''}`;
    case 'delete':
      return `deleted ${key}`;
    case 'get':
      return result.value === null
        ? `read ${key}: not found`
        : `read ${key} = ${shown(result.value)}`;
    case 'scan':
      return `scanned: ${pairsWords(result.pairs)}`;
    case 'keys':
      return `scanned: ${foundKeysWords(result.keys)}`;
    case 'cas':
      return result.succeeded
        ? `swapped ${key}${'value' in request ? ` to ${shown(request.value)}` : ''}`
        : `did not swap ${key}: ${foundWords(result.previous)}`;
    case 'begin':
      return `began transaction ${result.name}`;
    case 'buffered':
      return `buffered ${bufferedWords(request)}: nothing is sent before the commit`;
    case 'commit':
      return `committed its transaction${result.commitTs === null ? ', which had nothing to write' : ''}`;
    case 'rollback':
      return 'rolled back its transaction';
    case 'move':
      return `moved ${'amount' in request ? request.amount : 'money'}: ${pairsWords(result.balances)}`;
    case 'lock':
      return `locked ${lockedWords(request, result)}`;
    case 'read':
      return result.pairs.length === 0 && 'keys' in request
        ? `read ${listed(request.keys.map(shown))}: not found`
        : `read ${pairsWords(result.pairs)}`;
    case 'gc':
      return `collected ${plural(result.deleted, 'old version')}`;
  }
  return assertNever(result);
}

function lockedWords(
  request: ClientRequest,
  { values }: Extract<Ok['result'], { type: 'lock' }>,
): string {
  const keys = 'keys' in request ? request.keys : [];
  // An optimistic transaction has not looked at the values.
  if (values.length === 0) return keys.map(shown).join(', ');
  return values
    .map(([key, value]) => `${shown(key)}${value === null ? '' : ` = ${shown(value)}`}`)
    .join(', ');
}

function bufferedWords(request: ClientRequest): string {
  if (!('key' in request)) return 'a write';
  const key = shown(request.key);
  return 'value' in request ? `${key} = ${shown(request.value)}` : `the deletion of ${key}`;
}

const foundWords = (value: string | null): string =>
  value === null ? 'it does not exist' : `it is ${shown(value)}`;

/** Pairs that a sentence lists; the rest is counted. */
const PAIRS_LISTED = 4;

const pairsWords = (pairs: Extract<Ok['result'], { type: 'scan' }>['pairs']): string =>
  firstOf(pairs, ([key, value]) => `${shown(key)} = ${shown(value)}`);

const foundKeysWords = (keys: readonly string[]): string => firstOf(keys, shown);

function firstOf<T>(found: readonly T[], words: (one: T) => string): string {
  if (found.length === 0) return 'no keys';
  const first = found.slice(0, PAIRS_LISTED).map((one) => words(one));
  const more = found.length - first.length;
  return `${first.join(', ')}${more === 0 ? '' : ` and ${commas(more)} more`}`;
}

/** The answer alone, for a table that says what was asked: `written`, `a = 3`, `not found`. */
export function answerWords(outcome: ClientOutcome, setback?: Setback | null): string {
  if (outcome.status !== 'ok')
    return `${outcome.status === 'failed' ? 'failed' : 'outcome unknown'}: ${whyWords(outcome, setback)}`;
  const { result } = outcome;
  switch (result.type) {
    case 'put':
      return 'written';
    case 'delete':
      return 'deleted';
    case 'get':
      return result.value === null ? 'not found' : shown(result.value);
    case 'scan':
      return pairsWords(result.pairs);
    case 'keys':
      return foundKeysWords(result.keys);
    case 'cas':
      return result.succeeded ? 'swapped' : `not swapped: ${foundWords(result.previous)}`;
    case 'begin':
      return `${result.name} begun`;
    case 'buffered':
      return 'buffered until the commit';
    case 'commit':
      return result.commitTs === null ? 'nothing to commit' : 'committed';
    case 'rollback':
      return 'rolled back';
    case 'move':
      return `committed: ${pairsWords(result.balances)}`;
    case 'lock':
      return 'locked';
    case 'read':
      return pairsWords(result.pairs);
    case 'gc':
      return `${plural(result.deleted, 'old version')} collected`;
  }
  return assertNever(result);
}

/** Why an operation has no result: `S1 did not answer in time`. */
export function whyWords(
  outcome: Exclude<ClientOutcome, Ok>,
  setback: Setback | null = null,
): string {
  // The store's error alone would put the blame on another client.
  if (outcome.why.type === 'txn-refused' && setback?.type === 'lost-lock')
    return `an unsafe recovery lost its lock on ${shown(setback.key)} (${outcome.why.error.kind})`;
  const own = outcome.status === 'failed' ? failureWords(outcome.why) : doubtWords(outcome.why);
  return `${own}${setbackWords(setback)}`;
}

function failureWords(why: Failure): string {
  switch (why.type) {
    case 'gave-up':
      return `it gave up after ${duration(why.waitedMs * 1000)}, because ${callErrorWords(why.last)}`;
    case 'entry-too-large':
      return `the entry has ${commas(why.size)} bytes, and the limit is ${commas(why.limit)}`;
    case 'too-many-operations':
      return `it has ${commas(why.limit)} operations under way already`;
    case 'txn-refused':
      return txnErrorWords(why.error);
    case 'not-pessimistic':
      return 'only a pessimistic transaction can lock a key if it exists. Start one with: begin pessimistic';
    case 'lock-not-free':
      return `another transaction holds the lock on ${shown(why.key)}`;
    case 'lock-wait-timeout':
      return `another transaction still held the lock on ${shown(why.key)} after ${duration(why.waitMs * 1000)}`;
    case 'no-primary':
      return 'the first lock of a transaction becomes its primary, so with --if-exists it must be a single key';
    case 'aborted-by-gc':
      return 'versions that it needs may be collected already. Begin a new transaction';
    case 'future-timestamp':
      return 'PD has not issued this timestamp yet';
    case 'read-only':
      return `transaction ${why.name} reads an earlier moment and cannot write`;
    case 'no-transaction':
      return 'no transaction is open. Start one with: begin';
    case 'transaction-open':
      return `transaction ${why.name} is open. Commit it or roll it back first`;
    case 'other-transaction':
      return `the open transaction is ${why.open}`;
    case 'no-account':
      return `there is no account ${shown(why.key)}. Open one in a transaction: begin, put ${shown(why.key)} 100, commit`;
    case 'no-balance':
      return `${shown(why.key)} = ${shown(why.value)} is not a whole number`;
    case 'not-enough-money':
      return `${shown(why.key)} has only ${commas(why.balance)}`;
  }
  return assertNever(why);
}

/** An error of a transaction without its timestamps; `txn-words.ts` has them. */
function txnErrorWords(error: PlainTxnError): string {
  switch (error.kind) {
    case 'WriteConflict':
      return error.reason === 'SelfRolledBack'
        ? 'another client rolled it back (WriteConflict)'
        : `another transaction wrote ${shown(error.key)} after this one began (WriteConflict)`;
    case 'TxnLockNotFound':
      return `another client rolled back its lock on ${shown(error.key)} (TxnLockNotFound)`;
    case 'AlreadyExist':
      return `${shown(error.key)} exists already (AlreadyExist)`;
    case 'Deadlock':
      return `waiting for the lock on ${shown(error.lockKey)} would never end, because its holder waits for this transaction (Deadlock)`;
    case 'PessimisticLockNotFound':
      return `its lock on ${shown(error.key)} expired, and another transaction wrote the key (PessimisticLockNotFound)`;
    default:
      return `a store refused it with ${error.kind}`;
  }
}

function doubtWords(why: Doubt): string {
  switch (why.type) {
    case 'timed-out':
      return `${nodeName(why.node)} did not answer in time`;
    case 'undetermined':
      return `${nodeName(why.node)} cannot tell: ${lostWriteWords(why.why)}`;
    case 'partly-done':
      return `only a part was done: ${failureWords(why.rest)}`;
    case 'primary-unanswered':
      return `no answer came to the commit of its primary, ${shown(why.primary)}`;
  }
  return assertNever(why);
}

/** Why a client waits before it tries again: `S1 is unreachable`. */
export function callErrorWords(error: CallError): string {
  switch (error.type) {
    case 'unreachable':
      return `${nodeName(error.node)} is unreachable`;
    case 'timed-out':
      return `${nodeName(error.node)} did not answer in time`;
    case 'refused':
      return ERRORS[error.error] ?? `a store refused with ${error.error}`;
    case 'pd-refused':
      return `PD refused: ${error.reason}`;
  }
  return assertNever(error);
}

const ERRORS: Readonly<Partial<Record<Extract<CallError, { type: 'refused' }>['error'], string>>> =
  {
    NotLeader: 'it has not found the leader',
    RegionNotFound: 'the store has no replica of the Region',
    EpochNotMatch: 'the Region has changed',
    StaleCommand: 'the term changed while it waited',
    ServerIsBusy: 'the store is busy',
    DiskFull: 'the disk is full',
    RegionNotInitialized: 'the replica has no data yet',
    ProposalInMergingMode: 'the Region is being merged',
    RecoveryInProgress: 'an unsafe recovery of the Region is under way',
    ReadIndexNotReady: 'the leader cannot read yet',
    KeyIsLocked: 'another transaction holds a lock',
    TxnNotFound: 'the transaction that holds the lock is not known yet',
    WriteConflict: 'another transaction changed one of its keys first',
    TxnLockNotFound: 'its lock is gone',
    PessimisticLockNotFound: 'its lock is gone, and another transaction wrote the key',
    Deadlock: 'two transactions waited for each other',
  };

const SHORT: Readonly<Partial<Record<BackoffKind, string>>> = {
  tikvRPC: 'no answer',
  regionMiss: 'no leader',
  pdRPC: 'PD is silent',
  serverBusy: 'store busy',
  tikvDiskFull: 'disk full',
  txnLock: 'locked',
  txnLockFast: 'locked',
  txnRestart: 'conflict',
};

/** Why it waits, for a small card: `retry: no answer`. */
export function backOffShort(kind: BackoffKind, error: CallError): string {
  if (error.type === 'pd-refused') return 'retry: no route';
  if (error.type === 'refused' && error.error === 'RecoveryInProgress') return 'retry: recovery';
  return `retry: ${SHORT[kind] ?? 'soon'}`;
}
