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

const rangeOf = (asked: Decoded<'KeyRange'> & { readonly limit: number }) => ({
  startKey: checkedBound(asked.startKey),
  endKey: checkedBound(asked.endKey) || null,
  limit: capped(asked.limit),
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
  asked: Decoded<'PessimisticLockRequest'>,
  call: ServerCall,
): Promise<Encodable<'PessimisticLockResponse'>> {
  const { mutations, returnValues, checkExistence, waitTimeout } = asked;
  const isForced = asked.wakeUpMode === 'WakeUpModeForceLock';
  if (isForced && mutations.length > 1)
    throw new RequestRefusal('WakeUpModeForceLock takes one key.');
  const other = mutations.find(({ op }) => op !== 'PessimisticLock');
  if (other !== undefined) throw unsupported(`the operation ${other.op} in a lock request`);
  checkDistinct(mutations);
  const { results } = await sendTxn(call, asked, {
    type: 'acquire-pessimistic-lock',
    keys: mutations.map(({ key, assertion }) => ({
      key: checkedKey(key),
      shouldNotExist: assertion === 'NotExist',
    })),
    primary: checkedKey(asked.primaryLock),
    startTs: afterSafePoint(call, checkedStartTs(call, asked.startVersion)),
    forUpdateTs: checkedTs(call, asked.forUpdateTs),
    lockTtl: capped(asked.lockTtl),
    minCommitTs: checkedTs(call, asked.minCommitTs),
    returnValues,
    checkExistence,
    lockOnlyIfExists: asked.lockOnlyIfExists,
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
  asked: Decoded<'PessimisticLockRequest'>,
  call: ServerCall,
): Promise<Encodable<'PessimisticLockResponse'>> {
  call.lockTags.add(asked);
  try {
    return await lock(asked, call);
  } catch (error) {
    if (!(error instanceof KeyRefusal)) throw error;
    const errors = error.errors.map((each) => call.lockTags.addedTo(keyErrorOnWire(each)));
    const isForced = asked.wakeUpMode === 'WakeUpModeForceLock';
    return { errors, results: isForced ? [{ type: 'LockResultFailed' }] : [] };
  } finally {
    call.lockTags.delete(asked);
  }
}

async function rollBackPessimistic(asked: Decoded<'PessimisticRollbackRequest'>, call: ServerCall) {
  const startTs = checkedStartTs(call, asked.startVersion);
  let keys = checkedKeys(asked.keys);
  // A request without keys applies to all of the transaction's locks in the Region.
  if (keys.length === 0) {
    const all = {
      type: 'scan-lock',
      maxTs: startTs,
      startKey: '',
      endKey: null,
      limit: 0,
    } as const;
    const { locks } = await sendTxn(call, asked, all);
    keys = locks.flatMap(({ key, lockVersion }) => (lockVersion === startTs ? [key] : []));
  }
  const forUpdateTs = Math.min(asked.forUpdateTs, OUTSIDE_TS_MAX);
  if (keys.length > 0)
    await sendTxn(call, asked, { type: 'pessimistic-rollback', keys, startTs, forUpdateTs });
  return {};
}

async function resolveLock(asked: Decoded<'ResolveLockRequest'>, call: ServerCall) {
  const one = { txn: asked.startVersion, status: asked.commitVersion };
  const txns = (asked.startVersion === 0 ? asked.txnInfos : [one]).map(({ txn, status }) => ({
    startTs: checkedStartTs(call, txn),
    commitTs: checkedTs(call, status),
  }));
  const [first] = txns;
  if (asked.keys.length === 0)
    await sendTxn(call, asked, { type: 'resolve-lock', txns, scanKey: null, keys: null });
  else if (asked.startVersion === 0 || first === undefined)
    throw new RequestRefusal('KvResolveLock with keys needs a start_version.');
  else
    await sendTxn(call, asked, {
      type: 'resolve-lock-lite',
      ...first,
      keys: checkedKeys(asked.keys),
    });
  return {};
}

export const TXN_CALLS: Readonly<Record<string, RpcMethod>> = {
  KvGet: batchable('Get', 1, async (asked, call) => {
    const get = { type: 'get', key: checkedKey(asked.key), ...readAt(call, asked) } as const;
    const { value } = await sendTxn(call, asked, get);
    return { value, notFound: value === null };
  }),
  KvScan: batchable('Scan', 2, async (asked, call) => {
    const { reverse, keyOnly } = asked;
    const scan = { ...rangeOf(asked), reverse, keyOnly, ...readAt(call, asked) };
    return pairsOnWire(await sendTxn(call, asked, { type: 'scan', ...scan }));
  }),
  KvPrewrite: batchable('Prewrite', 3, async (asked, call) => {
    const mutations = mutationsOf(call, asked);
    await reserveSpace(
      call,
      mutations.filter(({ value }) => value !== ''),
    );
    return sendTxn(call, asked, {
      type: 'prewrite',
      mutations,
      primary: checkedKey(asked.primaryLock),
      startTs: afterSafePoint(call, checkedStartTs(call, asked.startVersion)),
      lockTtl: capped(asked.lockTtl),
      forUpdateTs: checkedTs(call, asked.forUpdateTs),
      minCommitTs: checkedTs(call, asked.minCommitTs),
      maxCommitTs: Math.min(asked.maxCommitTs, OUTSIDE_TS_MAX),
      txnSize: capped(asked.txnSize),
      useAsyncCommit: asked.useAsyncCommit,
      secondaries: asked.secondaries.map(checkedKey),
      tryOnePc: asked.tryOnePc,
      isRetryRequest: asked.context.isRetryRequest,
      assertionLevel: asked.assertionLevel,
    });
  }),
  KvCommit: batchable('Commit', 4, async (asked, call) => {
    const { commitTs } = await sendTxn(call, asked, {
      type: 'commit',
      keys: checkedKeys(asked.keys),
      startTs: checkedStartTs(call, asked.startVersion),
      commitTs: checkedTs(call, asked.commitVersion),
    });
    return { commitVersion: commitTs };
  }),
  KvCleanup: batchable('Cleanup', 6, async (asked, call) => {
    try {
      await sendTxn(call, asked, {
        type: 'cleanup',
        key: checkedKey(asked.key),
        startTs: checkedStartTs(call, asked.startVersion),
        currentTs: plainTsOf(asked.currentTs),
      });
      return {};
    } catch (error) {
      const first = error instanceof KeyRefusal ? error.errors[0] : undefined;
      if (first?.kind !== 'Committed') throw error;
      return { commitVersion: first.commitTs };
    }
  }),
  KvBatchGet: batchable('BatchGet', 7, async (asked, call) => {
    const get = {
      type: 'batch-get',
      keys: checkedKeys(asked.keys),
      ...readAt(call, asked),
    } as const;
    return pairsOnWire(await sendTxn(call, asked, get));
  }),
  KvBatchRollback: batchable('BatchRollback', 8, async (asked, call) => {
    const startTs = checkedStartTs(call, asked.startVersion);
    await sendTxn(call, asked, { type: 'rollback', keys: checkedKeys(asked.keys), startTs });
    return {};
  }),
  KvScanLock: batchable('ScanLock', 9, async (asked, call) => {
    const maxTs = versionOf(call, asked.maxVersion);
    const { locks } = await sendTxn(call, asked, { type: 'scan-lock', maxTs, ...rangeOf(asked) });
    return { locks: locks.map(lockOnWire) };
  }),
  KvResolveLock: batchable('ResolveLock', 10, resolveLock),
  KvGC: batchable('GC', 11, async (asked, call) => {
    const { safePoint } = asked;
    if (safePoint > call.housekeeping.gcSafePoint)
      throw new RequestRefusal('KvGC must not pass PD’s safe point. Call UpdateGCSafePoint first.');
    await sendTxn(call, asked, { type: 'gc', safePoint, keys: null, scanKey: null });
    return {};
  }),
  UnsafeDestroyRange: method('UnsafeDestroyRange', async (asked, call) => {
    await sendTxn(call, asked, { type: 'unsafe-destroy-range', ...checkedRange(asked) });
    return {};
  }),
  KvPessimisticLock: batchable('PessimisticLock', 23, lockOrFail),
  KVPessimisticRollback: batchable('PessimisticRollback', 24, rollBackPessimistic),
  KvCheckTxnStatus: batchable('CheckTxnStatus', 25, async (asked, call) => {
    const { action, lockTtl, commitTs, lock } = await sendTxn(call, asked, {
      type: 'check-txn-status',
      primary: checkedKey(asked.primaryKey),
      lockTs: checkedStartTs(call, asked.lockTs),
      callerStartTs: versionOf(call, asked.callerStartTs),
      currentTs: versionOf(call, asked.currentTs),
      rollbackIfNotExist: asked.rollbackIfNotExist,
      forceSyncCommit: asked.forceSyncCommit,
      resolvingPessimisticLock: asked.resolvingPessimisticLock,
      verifyIsPrimary: asked.verifyIsPrimary,
    });
    const lockInfo = lock && lockOnWire(lock);
    return { action, lockTtl: plainCount(lockTtl), commitVersion: commitTs, lockInfo };
  }),
  KvTxnHeartBeat: batchable('TxnHeartBeat', 26, async (asked, call) => {
    const { lockTtl } = await sendTxn(call, asked, {
      type: 'txn-heart-beat',
      primary: checkedKey(asked.primaryLock),
      startTs: checkedStartTs(call, asked.startVersion),
      adviseTtl: capped(asked.adviseLockTtl),
    });
    return { lockTtl: plainCount(lockTtl) };
  }),
  KvCheckSecondaryLocks: batchable('CheckSecondaryLocks', 33, async (asked, call) => {
    const { locks, commitTs } = await sendTxn(call, asked, {
      type: 'check-secondary-locks',
      keys: checkedKeys(asked.keys),
      startTs: checkedStartTs(call, asked.startVersion),
    });
    return { locks: locks.map(lockOnWire), commitTs };
  }),
  MvccGetByKey: method('MvccGetByKey', async (asked, call) => ({
    info: infoOnWire(
      await sendTxn(call, asked, { type: 'mvcc-get-by-key', key: checkedKey(asked.key) }),
    ),
  })),
  MvccGetByStartTs: method('MvccGetByStartTs', async (asked, call) => {
    const startTs = checkedStartTs(call, asked.startTs);
    const found = await sendTxn(call, asked, { type: 'mvcc-get-by-start-ts', startTs });
    return { key: found.key, info: infoOnWire(found) };
  }),
};
