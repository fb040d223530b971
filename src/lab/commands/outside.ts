// Schemas for recorded requests that external programs send over gRPC. They are also the last validation before such a
// request reaches a node, so they allow only what a node can handle.

import * as v from 'valibot';
import { t } from '../../language/translate.ts';
import { wordOf } from '../../projections/topics/wording/console-word.ts';
import type { Command } from '../../sim/command.ts';
import type { OutsideMessage, OutsidePdCall } from '../../tikv/client/outside.ts';
import type { RawRequest } from '../../tikv/raftstore/message.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import { bytes, count, node, oneOf, integer } from './atoms.ts';
import { clientPrefix } from './clients.ts';
import { unionSpec, entry, type SpecTable } from './table.ts';

/** The largest accepted timestamp. It exceeds any virtual time, but leaves headroom below 2^53 for a store to add to it. */
export const OUTSIDE_TS_MAX = 8e15;
/** The maximum TTL, size or limit. */
export const OUTSIDE_COUNT_MAX = 2 ** 32 - 1;

/** Defines a message part that prints nothing, because the console line shows the whole message as JSON. */
const part = <Fields extends v.ObjectEntries>(fields: Fields) => entry(fields, () => '');

const ts = integer(0, OUTSIDE_TS_MAX);
const startTs = integer(1, OUTSIDE_TS_MAX);
const plainTs = v.union([ts, v.literal('max')], () => t('must be a timestamp or "max"'));
const amount = integer(0, OUTSIDE_COUNT_MAX);
const flag = v.boolean(() => t('must be true or false'));
const list = <Item extends v.GenericSchema>(item: Item) => v.array(item, () => t('must be a list'));
const nonEmptyList = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(
    list(item),
    v.minLength(1, () => t('must not be empty')),
  );
const optionalTrue = v.exactOptional(v.literal(true));
const key = bytes;
const keys = nonEmptyList(key);

const raw = unionSpec<RawRequest>(
  {
    'raw-get': part({ key }),
    'raw-put': part({ key, value: bytes }),
    'raw-delete': part({ key }),
    'raw-scan': part({
      startKey: key,
      endKey: key,
      limit: amount,
      reverse: optionalTrue,
      keyOnly: optionalTrue,
    }),
    'raw-batch-get': part({ keys: list(key) }),
    'raw-checksum': part({ startKey: key, endKey: key }),
    'raw-batch-put': part({ pairs: list(v.strictTuple([key, bytes])) }),
    'raw-batch-delete': part({ keys: list(key) }),
    'raw-delete-range': part({
      startKey: key,
      endKey: key,
      space: v.exactOptional(v.literal('txn')),
    }),
    'raw-cas': part({ key, previous: v.nullable(bytes), value: bytes }),
  },
  () => t('is not a raw request'),
);

const mutation = v.strictObject({
  op: oneOf(['Put', 'Del', 'Lock', 'Insert', 'CheckNotExists']),
  key,
  value: bytes,
  assertion: oneOf(['None', 'Exist', 'NotExist']),
  pessimisticAction: oneOf(['SkipPessimisticCheck', 'DoPessimisticCheck', 'DoConstraintCheck']),
  expectedForUpdateTs: v.nullable(ts),
});

const readFields = {
  version: plainTs,
  isolation: oneOf(['SI', 'RC']),
  resolvedLocks: list(ts),
  committedLocks: list(ts),
  isReplicaRead: flag,
};
const range = { startKey: key, endKey: v.nullable(key), limit: amount };

/** A field that must be null in an incoming request, because the store fills it in while scanning a Region. */
const unset = <T>() =>
  v.custom<T | null>(
    (given) => given === null,
    () => t('must be null'),
  );
type FoundKeys = Extract<TxnRequest, { type: 'resolve-lock' }>['keys'];

const txn = unionSpec<TxnRequest>(
  {
    prewrite: part({
      mutations: nonEmptyList(mutation),
      primary: key,
      startTs,
      lockTtl: amount,
      forUpdateTs: ts,
      minCommitTs: ts,
      maxCommitTs: ts,
      txnSize: amount,
      useAsyncCommit: flag,
      secondaries: list(key),
      tryOnePc: flag,
      isRetryRequest: flag,
      assertionLevel: oneOf(['Off', 'Fast', 'Strict']),
      txnSource: v.exactOptional(count),
    }),
    commit: part({ keys, startTs, commitTs: ts }),
    rollback: part({ keys, startTs }),
    cleanup: part({ key, startTs, currentTs: plainTs }),
    'check-txn-status': part({
      primary: key,
      lockTs: startTs,
      callerStartTs: plainTs,
      currentTs: plainTs,
      rollbackIfNotExist: flag,
      forceSyncCommit: flag,
      resolvingPessimisticLock: flag,
      verifyIsPrimary: flag,
    }),
    'check-secondary-locks': part({ keys, startTs }),
    'resolve-lock': part({
      txns: nonEmptyList(v.strictObject({ startTs, commitTs: ts })),
      scanKey: unset<string>(),
      keys: unset<FoundKeys>(),
    }),
    'resolve-lock-lite': part({ startTs, commitTs: ts, keys }),
    'acquire-pessimistic-lock': part({
      keys: nonEmptyList(v.strictObject({ key, shouldNotExist: flag })),
      primary: key,
      startTs,
      forUpdateTs: startTs,
      lockTtl: amount,
      minCommitTs: ts,
      returnValues: flag,
      checkExistence: flag,
      lockOnlyIfExists: flag,
      wakeUpMode: oneOf(['Normal', 'ForceLock']),
      waitTimeoutMs: v.nullable(amount),
    }),
    'pessimistic-rollback': part({ keys, startTs, forUpdateTs: ts }),
    'txn-heart-beat': part({ primary: key, startTs, adviseTtl: amount }),
    get: part({ ...readFields, key }),
    'batch-get': part({ ...readFields, keys: list(key) }),
    scan: part({ ...readFields, ...range, reverse: flag, keyOnly: flag }),
    'scan-lock': part({ ...range, maxTs: plainTs }),
    gc: part({ safePoint: ts, keys: unset<readonly string[]>(), scanKey: unset<string>() }),
    'unsafe-destroy-range': part({ startKey: key, endKey: key }),
    'get-store-safe-ts': part({ startKey: key, endKey: key }),
    'mvcc-get-by-key': part({ key }),
    'mvcc-get-by-start-ts': part({ startTs }),
  },
  () => t('is not a transactional request'),
);

const call = unionSpec<OutsidePdCall>(
  {
    tso: part({ count: amount }),
    'get-region': part({ key }),
    'get-region-by-id': part({ regionId: count }),
    'scan-regions': part({ startKey: key, endKey: key, limit: amount }),
    'advance-txn-safe-point': part({ target: ts, behindReaders: flag }),
    'advance-gc-safe-point': part({ target: ts }),
  },
  () => t('is not a call that a program can make to PD'),
);

const context = v.strictObject({
  regionId: count,
  regionEpoch: v.strictObject({ confVer: count, version: count }),
  peer: v.strictObject({
    id: count,
    storeId: count,
    role: oneOf(['Voter', 'Learner', 'IncomingVoter', 'DemotingVoter']),
  }),
  term: count,
  read: v.exactOptional(oneOf(['lease', 'read-index', 'replica', 'stale'])),
  isUnchecked: optionalTrue,
});

const message = unionSpec<OutsideMessage>(
  {
    'kv-request': part({ context, request: raw.schema }),
    'txn-request': part({ context, request: txn.schema }),
    'pd-request': part({ call: call.schema }),
  },
  () => t('must be kv-request, txn-request or pd-request'),
);

const notAMethod = (): string => t('must be the name of a gRPC method, such as KvGet');
const rpc = v.pipe(v.string(notAMethod), v.regex(/^[A-Za-z]{1,40}$/, notAMethod));

export const outside: SpecTable<Command, 'outside'> = {
  outside: entry(
    { client: node, to: node, rpc, message: message.schema },
    (command) =>
      `${clientPrefix(command.client)}outside ${command.to} ${command.rpc} ${wordOf(JSON.stringify(command.message))}`,
  ),
};
