// Words for an outside request: what it asks, what its answer says, and what its gRPC method is for.

import type { Bytes } from '../../base/bytes.ts';
import type { OutsideMessage } from '../../tikv/client/outside.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import type { PdAnswer } from '../../tikv/pd/message.ts';
import type { RawResponse, RegionError } from '../../tikv/raftstore/message.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import type { TxnAnswer } from '../../tikv/txn/message.ts';
import type { TxnStatus } from '../../tikv/txn/response.ts';
import { keyErrorsIn, keysAsked, writesAsked } from '../facts/wire.ts';
import { commas, nodeName, plural, shown } from '../state/format.ts';
import { ordinalOf } from '../state/mvcc.ts';
import type { Exchange } from '../state/program.ts';
import type { World } from '../state/world.ts';

const NAMED = 3;

/** `a, b, c and 7 more`. */
function some<T>(items: readonly T[], words: (item: T) => string): string {
  const named = items.slice(0, NAMED).map(words).join(', ');
  return items.length > NAMED ? `${named} and ${commas(items.length - NAMED)} more` : named;
}

/** `ann, bob`, or `from ann` for a range. */
export function subjectOf(messages: readonly OutsideMessage[]): string {
  const keys = [...new Set(messages.flatMap(keysAsked))];
  const isRange = messages.some((each) => 'request' in each && 'startKey' in each.request);
  if (!isRange) return some(keys, shown);
  return keys[0] === '' ? 'from the first key' : `from ${some(keys.slice(0, 1), shown)}`;
}

/** `ann = 70, bob = 130`. Empty if they write nothing. */
export function writesOf(messages: readonly OutsideMessage[]): string {
  const writes = [...new Map(messages.flatMap(writesAsked))];
  return some(writes, ([key, value]) =>
    value === null ? `delete ${shown(key)}` : `${shown(key)} = ${shown(value)}`,
  );
}

/** Its position among PD's timestamps, as everywhere on the page, while that is known. */
export const stampWord = (world: World, ts: PlainTs): string =>
  ordinalOf(world.transactions, ts) ?? `${ts}`;

const SILENCES = {
  unreachable: 'unreachable',
  'timed-out': 'no answer',
  abandoned: 'the connection broke',
} as const;

/** `NotLeader: try S2`, `both keys are locked`. */
export function answerWords(world: World, exchange: Exchange): string {
  const { answer, silence, message } = exchange;
  if (answer === null) return silence === null ? 'waiting…' : SILENCES[silence];
  if (answer.type === 'pd-response') return pdWords(world, answer.answer);
  if (!answer.result.ok) return regionErrorShort(answer.result.error);
  const [error] = keyErrorsIn(exchange);
  if (error !== undefined) return keyErrorShort(error);
  return answer.type === 'kv-response'
    ? rawWords(answer.result.response)
    : txnWords(answer.result.response, keysAsked(message).length);
}

function pdWords(world: World, answer: PdAnswer): string {
  switch (answer.type) {
    case 'tso':
      return answer.count === 1
        ? `timestamp ${stampWord(world, answer.timestamp)}`
        : plural(answer.count, 'timestamp');
    case 'get-region':
    case 'get-region-by-id': {
      const { region, leader } = answer;
      if (region === null) return 'no such Region';
      const led = leader === null ? 'no leader' : `led by ${nodeName(storeNode(leader.storeId))}`;
      return `Region ${region.id}, ${led}`;
    }
    case 'check-leftover':
      return answer.successors.length > 0 ? 'delete the replica' : 'keep the replica';
    case 'scan-regions':
      return plural(answer.regions.length, 'Region');
    case 'refused':
      return `refused: ${answer.reason}`;
    default:
      return 'done';
  }
}

function regionErrorShort(error: RegionError): string {
  if (error.type !== 'NotLeader') return error.type;
  const { leader } = error;
  return `NotLeader: ${leader === null ? 'no leader is known' : `try ${nodeName(storeNode(leader.storeId))}`}`;
}

const keyErrorShort = (error: PlainTxnError): string =>
  'key' in error ? `${error.kind}: ${shown(error.key)}` : error.kind;

const valueWord = (value: Bytes | null): string => (value === null ? 'not found' : shown(value));

function rawWords(response: RawResponse): string {
  if (response.type === 'raw-get') return valueWord(response.value);
  if ('pairs' in response) return plural(response.pairs.length, 'key');
  if (response.type === 'raw-cas')
    return response.succeeded ? 'swapped' : `not swapped: ${valueWord(response.previous)}`;
  return response.type.includes('delete') ? 'deleted' : 'written';
}

const STATUSES: Readonly<Record<TxnStatus, string>> = {
  Uncommitted: 'its owner is still running',
  Committed: 'its owner has committed',
  RolledBack: 'its owner was rolled back',
  TtlExpire: 'expired, and rolled back',
  LockNotExist: 'no primary lock, so rolled back',
  LockNotExistDoNothing: 'no primary lock',
  PessimisticRollBack: 'expired, and unlocked',
};

function txnWords(answer: TxnAnswer, keys: number): string {
  const all = (thing: string): string =>
    keys === 1 ? `the ${thing} is` : `${keys === 2 ? 'both' : `all ${commas(keys)}`} ${thing}s are`;
  switch (answer.type) {
    case 'get':
      return valueWord(answer.value);
    case 'batch-get':
    case 'scan':
      return plural(answer.pairs.length, 'key');
    case 'prewrite':
      return answer.onePcCommitTs === 0 ? `${all('key')} locked` : 'committed in one phase';
    case 'acquire-pessimistic-lock':
      return `${all('key')} locked`;
    case 'commit':
      return `${all('new value')} visible`;
    case 'rollback':
    case 'cleanup':
      return 'rolled back';
    case 'pessimistic-rollback':
      return 'unlocked';
    case 'check-txn-status':
      return STATUSES[answer.status];
    case 'resolve-lock':
    case 'resolve-lock-lite':
      return 'the lock is gone';
    case 'scan-lock':
      return plural(answer.locks.length, 'lock');
    default:
      return 'done';
  }
}

const PURPOSES: Readonly<Partial<Record<string, string>>> = {
  tso: 'asks PD for a timestamp, which orders this transaction among all others',
  'get-region': 'asks PD which Region holds a key, and which store leads it',
  'get-region-by-id': 'asks PD for a Region’s current bounds and leader',
  'check-leftover': 'asks PD whether newer Regions hold the keys of a replica that has no leader',
  'scan-regions': 'asks PD for all Regions of a range',
  'advance-txn-safe-point': 'tells PD that nobody will read below a timestamp',
  'advance-gc-safe-point': 'tells PD which old versions may be collected',
  get: 'reads a key as it was at the transaction’s start timestamp',
  'batch-get': 'reads several keys of one Region at the transaction’s start timestamp',
  scan: 'reads a range of one Region at the transaction’s start timestamp',
  prewrite: 'locks the keys and stores their new values, which nobody can see yet',
  commit: 'replaces the locks with commit records, which makes the new values visible',
  rollback: 'removes the transaction’s locks, so that it can never commit',
  cleanup: 'rolls back a lock whose owner has given up',
  'acquire-pessimistic-lock': 'locks keys before the commit, so that other writers wait',
  'pessimistic-rollback': 'releases locks that were taken before the commit',
  'check-txn-status': 'asks at a lock’s primary key what became of its transaction',
  'check-secondary-locks': 'asks whether all keys of an async commit were locked',
  'resolve-lock': 'commits or rolls back the locks that another transaction left behind',
  'resolve-lock-lite': 'commits or rolls back a lock that another transaction left behind',
  'txn-heart-beat': 'extends the life of the primary lock',
  'scan-lock': 'lists old locks, which must be resolved before garbage collection',
  gc: 'removes versions that nobody can read any more',
  'raw-get': 'reads a key’s newest value from the Region’s leader',
  'raw-batch-get': 'reads several keys of one Region from its leader',
  'raw-scan': 'reads a range of one Region from its leader',
  'raw-put': 'writes a key through the Region’s Raft log',
  'raw-batch-put': 'writes several keys of one Region as one log entry',
  'raw-delete': 'deletes a key through the Region’s Raft log',
  'raw-batch-delete': 'deletes several keys of one Region as one log entry',
  'raw-delete-range': 'deletes a range of one Region as one log entry',
  'raw-cas': 'writes a key only if it still has the expected value',
};

/** `KvGet reads a key as it was…` */
export function purposeOf({ rpc, message }: Exchange): string {
  const { type } = message.type === 'pd-request' ? message.call : message.request;
  return `${rpc} ${PURPOSES[type] ?? 'looks at a store’s records'}.`;
}
