// Implements a store's transactional gRPC calls. (TiKV: src/server/service/kv.rs)

import { OUTSIDE_TS_MAX } from '../../lab/commands/outside.ts';
import type { TxnAnswer } from '../../tikv/txn/message.ts';
import { batchable, method, checkedTs, type ServerCall, type RpcMethod } from './call.ts';
import { plainCount, keyErrorOnWire, lockOnWire } from './store-errors.ts';
import {
  checkedBound,
  capped,
  checkedRange,
  checkedKey,
  checkedKeys,
  reserveSpace,
} from './store-request.ts';
import {
  afterSafePoint,
  sendTxn,
  checkDistinct,
  KeyRefusal,
  mutationsOf,
  plainTsOf,
  readAt,
  checkedStartTs,
  versionOf,
} from './txn-request.ts';
import { unsupported, RequestRefusal, type Decoded, type Encodable } from './wire/codec.ts';

type Answer<Type> = Extract<TxnAnswer, { type: Type }>;

const pairsOnWire = ({ pairs }: Answer<'scan' | 'batch-get'>) => ({
  pairs: pairs.map(({ key, value, error }) => ({
    key,
    value,
    error: error && keyErrorOnWire(error),
  })),
});

const rangeOf = (req: Decoded<'KeyRange'> & { readonly limit: number }) => ({
  startKey: checkedBound(req.startKey),
  endKey: checkedBound(req.endKey) || null,
  limit: capped(req.limit),
});

const OPS = {
  Put: 'Put',
  Delete: 'Del',
  Lock: 'Lock',
  Rollback: 'Rollback',
  Pessimistic: 'PessimisticLock',
} as const;

const infoOnWire = ({
  lock,
  writes,
  values,
}: Answer<'mvcc-get-by-key' | 'mvcc-get-by-start-ts'>): Encodable<'MvccInfo'> => ({
  lock: lock && {
    ...lock,
    type: OPS[lock.type],
    ttl: plainCount(lock.ttl),
    txnSize: plainCount(lock.txnSize),
  },
  writes: writes.map(({ commitTs, write }) => ({ ...write, commitTs, type: OPS[write.type] })),
  values,
});

async function lock(
  req: Decoded<'PessimisticLockRequest'>,
  call: ServerCall,
): Promise<Encodable<'PessimisticLockResponse'>> {
  const { mutations, returnValues, checkExistence, waitTimeout } = req;
  const isForced = req.wakeUpMode === 'WakeUpModeForceLock';
  if (isForced && mutations.length > 1)
    throw new RequestRefusal('WakeUpModeForceLock takes one key.');
  const nonLock = mutations.find(({ op }) => op !== 'PessimisticLock');
  if (nonLock !== undefined) throw unsupported(`the operation ${nonLock.op} in a lock request`);
  checkDistinct(mutations);
  const { results } = await sendTxn(call, req, {
    type: 'acquire-pessimistic-lock',
    keys: mutations.map(({ key, assertion }) => ({
      key: checkedKey(key),
      shouldNotExist: assertion === 'NotExist',
    })),
    primary: checkedKey(req.primaryLock),
    startTs: afterSafePoint(call, checkedStartTs(call, req.startVersion)),
    forUpdateTs: checkedTs(call, req.forUpdateTs),
    lockTtl: capped(req.lockTtl),
    minCommitTs: checkedTs(call, req.minCommitTs),
    returnValues,
    checkExistence,
    lockOnlyIfExists: req.lockOnlyIfExists,
    wakeUpMode: isForced ? 'ForceLock' : 'Normal',
    waitTimeoutMs: waitTimeout < 0 ? null : capped(waitTimeout),
  });
  const exists = (each: (typeof results)[number]): boolean => each.existence ?? each.value !== null;
  if (isForced) return { results: results.map((each) => ({ ...each, existence: exists(each) })) };
  return {
    values: returnValues ? results.map(({ value }) => value ?? '') : [],
    notFounds: returnValues || checkExistence ? results.map((each) => !exists(each)) : [],
  };
}

/** Acquires the locks. A failed ForceLock request still gets a result, or client-go would report a corrupted response. */
async function lockOrFail(
  req: Decoded<'PessimisticLockRequest'>,
  call: ServerCall,
): Promise<Encodable<'PessimisticLockResponse'>> {
  call.lockTags.add(req);
  try {
    return await lock(req, call);
  } catch (error) {
    if (!(error instanceof KeyRefusal)) throw error;
    const errors = error.errors.map((each) => call.lockTags.addedTo(keyErrorOnWire(each)));
    const isForced = req.wakeUpMode === 'WakeUpModeForceLock';
    return { errors, results: isForced ? [{ type: 'LockResultFailed' }] : [] };
  } finally {
    call.lockTags.delete(req);
  }
}

async function rollBackPessimistic(req: Decoded<'PessimisticRollbackRequest'>, call: ServerCall) {
  const startTs = checkedStartTs(call, req.startVersion);
  let keys = checkedKeys(req.keys);
  // A request without keys applies to all of the transaction's locks in the Region.
  if (keys.length === 0) {
    const scanLocks = {
      type: 'scan-lock',
      maxTs: startTs,
      startKey: '',
      endKey: null,
      limit: 0,
    } as const;
    const { locks } = await sendTxn(call, req, scanLocks);
    keys = locks.flatMap(({ key, lockVersion }) => (lockVersion === startTs ? [key] : []));
  }
  const forUpdateTs = Math.min(req.forUpdateTs, OUTSIDE_TS_MAX);
  if (keys.length > 0)
    await sendTxn(call, req, { type: 'pessimistic-rollback', keys, startTs, forUpdateTs });
  return {};
}

async function resolveLock(req: Decoded<'ResolveLockRequest'>, call: ServerCall) {
  const singleTxn = { txn: req.startVersion, status: req.commitVersion };
  const txns = (req.startVersion === 0 ? req.txnInfos : [singleTxn]).map(({ txn, status }) => ({
    startTs: checkedStartTs(call, txn),
    commitTs: checkedTs(call, status),
  }));
  const [first] = txns;
  if (req.keys.length === 0)
    await sendTxn(call, req, { type: 'resolve-lock', txns, scanKey: null, keys: null });
  else if (req.startVersion === 0 || first === undefined)
    throw new RequestRefusal('KvResolveLock with keys needs a start_version.');
  else
    await sendTxn(call, req, { type: 'resolve-lock-lite', ...first, keys: checkedKeys(req.keys) });
  return {};
}

export const TXN_CALLS: Readonly<Record<string, RpcMethod>> = {
  KvGet: batchable('Get', 1, async (req, call) => {
    const get = { type: 'get', key: checkedKey(req.key), ...readAt(call, req) } as const;
    const { value } = await sendTxn(call, req, get);
    return { value, notFound: value === null };
  }),
  KvScan: batchable('Scan', 2, async (req, call) => {
    const { reverse, keyOnly } = req;
    const scan = { ...rangeOf(req), reverse, keyOnly, ...readAt(call, req) };
    return pairsOnWire(await sendTxn(call, req, { type: 'scan', ...scan }));
  }),
  KvPrewrite: batchable('Prewrite', 3, async (req, call) => {
    const mutations = mutationsOf(call, req);
    const withValues = mutations.filter(({ value }) => value !== '');
    await reserveSpace(call, withValues);
    return sendTxn(call, req, {
      type: 'prewrite',
      mutations,
      primary: checkedKey(req.primaryLock),
      startTs: afterSafePoint(call, checkedStartTs(call, req.startVersion)),
      lockTtl: capped(req.lockTtl),
      forUpdateTs: checkedTs(call, req.forUpdateTs),
      minCommitTs: checkedTs(call, req.minCommitTs),
      maxCommitTs: Math.min(req.maxCommitTs, OUTSIDE_TS_MAX),
      txnSize: capped(req.txnSize),
      useAsyncCommit: req.useAsyncCommit,
      secondaries: req.secondaries.map(checkedKey),
      tryOnePc: req.tryOnePc,
      isRetryRequest: req.context.isRetryRequest,
      assertionLevel: req.assertionLevel,
    });
  }),
  KvCommit: batchable('Commit', 4, async (req, call) => {
    const { commitTs } = await sendTxn(call, req, {
      type: 'commit',
      keys: checkedKeys(req.keys),
      startTs: checkedStartTs(call, req.startVersion),
      commitTs: checkedTs(call, req.commitVersion),
    });
    return { commitVersion: commitTs };
  }),
  KvCleanup: batchable('Cleanup', 6, async (req, call) => {
    try {
      await sendTxn(call, req, {
        type: 'cleanup',
        key: checkedKey(req.key),
        startTs: checkedStartTs(call, req.startVersion),
        currentTs: plainTsOf(req.currentTs),
      });
      return {};
    } catch (error) {
      const first = error instanceof KeyRefusal ? error.errors[0] : undefined;
      if (first?.kind !== 'Committed') throw error;
      return { commitVersion: first.commitTs };
    }
  }),
  KvBatchGet: batchable('BatchGet', 7, async (req, call) => {
    const get = { type: 'batch-get', keys: checkedKeys(req.keys), ...readAt(call, req) } as const;
    return pairsOnWire(await sendTxn(call, req, get));
  }),
  KvBatchRollback: batchable('BatchRollback', 8, async (req, call) => {
    const startTs = checkedStartTs(call, req.startVersion);
    await sendTxn(call, req, { type: 'rollback', keys: checkedKeys(req.keys), startTs });
    return {};
  }),
  KvScanLock: batchable('ScanLock', 9, async (req, call) => {
    const maxTs = versionOf(call, req.maxVersion);
    const { locks } = await sendTxn(call, req, { type: 'scan-lock', maxTs, ...rangeOf(req) });
    return { locks: locks.map(lockOnWire) };
  }),
  KvResolveLock: batchable('ResolveLock', 10, resolveLock),
  KvGC: batchable('GC', 11, async (req, call) => {
    const { safePoint } = req;
    if (safePoint > call.housekeeping.gcSafePoint)
      throw new RequestRefusal('KvGC must not pass PD’s safe point. Call UpdateGCSafePoint first.');
    await sendTxn(call, req, { type: 'gc', safePoint, keys: null, scanKey: null });
    return {};
  }),
  // Unlike in TiKV, a bound of the range may be empty.
  UnsafeDestroyRange: method('UnsafeDestroyRange', async (req, call) => {
    await sendTxn(call, req, { type: 'unsafe-destroy-range', ...checkedRange(req) });
    return {};
  }),
  KvPessimisticLock: batchable('PessimisticLock', 23, lockOrFail),
  KVPessimisticRollback: batchable('PessimisticRollback', 24, rollBackPessimistic),
  KvCheckTxnStatus: batchable('CheckTxnStatus', 25, async (req, call) => {
    const { action, lockTtl, commitTs, lock } = await sendTxn(call, req, {
      type: 'check-txn-status',
      primary: checkedKey(req.primaryKey),
      lockTs: checkedStartTs(call, req.lockTs),
      callerStartTs: versionOf(call, req.callerStartTs),
      currentTs: versionOf(call, req.currentTs),
      rollbackIfNotExist: req.rollbackIfNotExist,
      forceSyncCommit: req.forceSyncCommit,
      resolvingPessimisticLock: req.resolvingPessimisticLock,
      verifyIsPrimary: req.verifyIsPrimary,
    });
    const lockInfo = lock && lockOnWire(lock);
    return { action, lockTtl: plainCount(lockTtl), commitVersion: commitTs, lockInfo };
  }),
  KvTxnHeartBeat: batchable('TxnHeartBeat', 26, async (req, call) => {
    const { lockTtl } = await sendTxn(call, req, {
      type: 'txn-heart-beat',
      primary: checkedKey(req.primaryLock),
      startTs: checkedStartTs(call, req.startVersion),
      adviseTtl: capped(req.adviseLockTtl),
    });
    return { lockTtl: plainCount(lockTtl) };
  }),
  KvCheckSecondaryLocks: batchable('CheckSecondaryLocks', 33, async (req, call) => {
    const { locks, commitTs } = await sendTxn(call, req, {
      type: 'check-secondary-locks',
      keys: checkedKeys(req.keys),
      startTs: checkedStartTs(call, req.startVersion),
    });
    return { locks: locks.map(lockOnWire), commitTs };
  }),
  MvccGetByKey: method('MvccGetByKey', async (req, call) => ({
    info: infoOnWire(
      await sendTxn(call, req, { type: 'mvcc-get-by-key', key: checkedKey(req.key) }),
    ),
  })),
  MvccGetByStartTs: method('MvccGetByStartTs', async (req, call) => {
    const startTs = checkedStartTs(call, req.startTs);
    const found = await sendTxn(call, req, { type: 'mvcc-get-by-start-ts', startTs });
    return { key: found.key, info: infoOnWire(found) };
  }),
};
