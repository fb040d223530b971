// Summarizes an external program's request and its response in a few words.

import { t } from '../../../language/translate.ts';
import type { OutsideMessage } from '../../../tikv/client/outside.ts';
import { storeNode } from '../../../tikv/ids.ts';
import type { PdAnswer } from '../../../tikv/pd/message.ts';
import type { RawResponse, RegionError } from '../../../tikv/raftstore/message.ts';
import type { PlainTxnError } from '../../../tikv/txn/error.ts';
import type { TxnAnswer } from '../../../tikv/txn/message.ts';
import type { TxnStatus } from '../../../tikv/txn/response.ts';
import { keyErrorsIn, requestKeys, requestWrites } from './wire.ts';
import { journalWords } from '../journal/journal-sentences.ts';
import { nodeName, shown, valueWord } from '../../state/format.ts';
import type { ProgramRpc } from '../../state/program.ts';
import type { World } from '../../state/world.ts';
import { firstFew, pairWords } from '../clients/request-words.ts';
import { tsWord } from '../transactions/txn-words.ts';

/** How many keys a summary lists by name before it just counts the rest. */
const NAMED = 3;

/** Returns the requested keys, such as `ann, bob`, or `from ann` for a range. */
export function subjectOf(messages: readonly OutsideMessage[]): string {
  const keys = [...new Set(messages.flatMap(requestKeys))];
  const isRange = messages.some((each) => 'request' in each && 'startKey' in each.request);
  if (!isRange) return firstFew(keys, NAMED, shown);
  const [start = ''] = keys;
  return start === '' ? t('from the first key') : t('from {key}', { key: shown(start) });
}

/** Returns the writes, such as `ann = 70, bob = 130`. Empty if the requests write nothing. */
export function writesOf(messages: readonly OutsideMessage[]): string {
  const writes = [...new Map(messages.flatMap(requestWrites))];
  return firstFew(writes, NAMED, ([key, value]) =>
    value === null ? t('delete {keys}', { keys: shown(key) }) : pairWords(key, value),
  );
}

const SILENCES = {
  unreachable: () => t('unreachable'),
  'timed-out': () => t('no answer'),
  abandoned: () => t('the connection broke'),
} as const;

/** Summarizes the response, as in `NotLeader: try S2` or `both keys are locked`. */
export function responseWords(world: World, exchange: ProgramRpc): string {
  const { answer, silence, message } = exchange;
  if (answer === null) return silence === null ? t('waiting…') : SILENCES[silence]();
  if (answer.type === 'pd-response') return pdWords(world, answer.answer);
  if (!answer.result.ok) return regionErrorShort(answer.result.error);
  const [error] = keyErrorsIn(exchange);
  if (error !== undefined) return keyErrorShort(error);
  return answer.type === 'kv-response'
    ? rawWords(answer.result.response)
    : txnWords(answer.result.response, requestKeys(message).length);
}

function pdWords(world: World, answer: PdAnswer): string {
  switch (answer.type) {
    case 'tso':
      return t('{count, plural, =1 {timestamp {ts}} other {# timestamps}}', {
        count: answer.count,
        ts: tsWord(world, answer.timestamp),
      });
    case 'get-region':
    case 'get-region-by-id': {
      const { region, leader } = answer;
      if (region === null) return t('no such Region');
      return leader === null
        ? t('Region {region}, no leader', { region: region.id })
        : t('Region {region}, led by {leader}', {
            region: region.id,
            leader: nodeName(storeNode(leader.storeId)),
          });
    }
    case 'check-leftover':
      return answer.successors.length > 0 ? t('delete the replica') : t('keep the replica');
    case 'scan-regions':
      return t('{count, plural, one {# Region} other {# Regions}}', {
        count: answer.regions.length,
      });
    case 'refused':
      return t('refused: {reason}', { reason: journalWords(answer.reason) });
    default:
      return t('done');
  }
}

function regionErrorShort(error: RegionError): string {
  if (error.type !== 'NotLeader') return error.type;
  const { leader } = error;
  return leader === null
    ? t('NotLeader: no leader is known')
    : t('NotLeader: try {leader}', { leader: nodeName(storeNode(leader.storeId)) });
}

const keyErrorShort = (error: PlainTxnError): string =>
  'key' in error ? t('{error}: {key}', { error: error.kind, key: shown(error.key) }) : error.kind;

const keyCount = (count: number): string =>
  t('{count, plural, one {# key} other {# keys}}', { count });

function rawWords(response: RawResponse): string {
  if (response.type === 'raw-get') return valueWord(response.value);
  if ('pairs' in response) return keyCount(response.pairs.length);
  if (response.type === 'raw-checksum')
    return t('{count, plural, one {# key} other {# keys}}, checksum {checksum}', {
      count: response.totalKvs,
      checksum: response.checksum,
    });
  if (response.type === 'raw-cas')
    return response.succeeded
      ? t('swapped')
      : t('not swapped: {value}', { value: valueWord(response.previous) });
  return response.type.includes('delete') ? t('deleted') : t('written');
}

const STATUSES: Readonly<Record<TxnStatus, () => string>> = {
  Uncommitted: () => t('its owner is still running'),
  Committed: () => t('its owner has committed'),
  RolledBack: () => t('its owner was rolled back'),
  TtlExpire: () => t('expired, and rolled back'),
  LockNotExist: () => t('no primary lock, so rolled back'),
  LockNotExistDoNothing: () => t('no primary lock'),
  PessimisticRollBack: () => t('expired, and unlocked'),
};

const lockedWords = (count: number): string =>
  t('{count, plural, one {the key is} =2 {both keys are} other {all # keys are}} locked', {
    count,
  });

/** Summarizes the response to a transactional request. `count` is the number of keys in the request. */
function txnWords(answer: TxnAnswer, count: number): string {
  switch (answer.type) {
    case 'get':
      return valueWord(answer.value);
    case 'batch-get':
    case 'scan':
      return keyCount(answer.pairs.length);
    case 'prewrite':
      return answer.onePcCommitTs === 0 ? lockedWords(count) : t('committed in one phase');
    case 'acquire-pessimistic-lock':
      return lockedWords(count);
    case 'commit':
      return t(
        '{count, plural, one {the new value is} =2 {both new values are} other {all # new values are}} visible',
        { count },
      );
    case 'rollback':
    case 'cleanup':
      return t('rolled back');
    case 'pessimistic-rollback':
      return t('unlocked');
    case 'check-txn-status':
      return STATUSES[answer.status]();
    case 'resolve-lock':
    case 'resolve-lock-lite':
      return t('the lock is gone');
    case 'unsafe-destroy-range':
      return t('deleted');
    case 'scan-lock':
      return t('{count, plural, one {# lock} other {# locks}}', { count: answer.locks.length });
    default:
      return t('done');
  }
}
