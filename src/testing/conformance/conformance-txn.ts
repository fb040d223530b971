// Adapts the transaction layer to the external conformance cases. It only translates names and defaults.

import { bytesOfHex, hexOf } from '../../base/bytes.ts';
import { appendTs, encodeBytes } from '../../tikv/mvcc/key.ts';
import { plainTs, TS_MAX } from '../../tikv/mvcc/timestamp.ts';
import { isProtected } from '../../tikv/mvcc/write.ts';
import type { TxnError } from '../../tikv/txn/error.ts';
import type { PessimisticAction, TxnRequest } from '../../tikv/txn/request.ts';
import type { TxnResponse } from '../../tikv/txn/response.ts';
import { LocalStore } from '../model/local-store.ts';
import {
  getRequest,
  lockRequest,
  mutation,
  prewriteRequest,
  scanRequest,
  statusRequest,
} from '../model/must-store.ts';
import { WRITTEN } from './written-answers.ts';

// oxlint-disable-next-line typescript/no-explicit-any -- the cases are JSON of many shapes
type Case = any;

/** An error in the form that the cases expect: thrown, with TiKV's error name and fields. */
class CaseError extends Error {
  readonly kind: string;
  readonly fields: object;

  constructor(error: TxnError) {
    super(error.kind);
    const { kind, ...fields } = error;
    this.kind = kind;
    this.fields = fields;
  }
}

const SKIP = 'SKIP_PESSIMISTIC_CHECK';
const ACTIONS: Record<string, PessimisticAction> = {
  [SKIP]: 'SkipPessimisticCheck',
  DO_PESSIMISTIC_CHECK: 'DoPessimisticCheck',
  DO_CONSTRAINT_CHECK: 'DoConstraintCheck',
};

/** Converts a case's read options to the engine's field names. */
const readOptions = ({ isolationLevel = 'SI', resolvedLocks = [], committedLocks = [] }: Case) => ({
  isolation: isolationLevel,
  resolvedLocks,
  committedLocks,
});

export class TxnStore {
  readonly #store = Object.assign(new LocalStore(), { broken: WRITTEN });

  #execute(request: TxnRequest): Case {
    const response: TxnResponse = this.#store.execute(request).response;
    if (response.type === 'refused') throw new CaseError(response.errors[0] as TxnError);
    return response;
  }

  prewrite({ mutations, ...request }: Case) {
    const named = mutations.map(({ op, key, pessimisticAction, ...more }: Case) =>
      mutation(op, key, { ...more, pessimisticAction: ACTIONS[pessimisticAction ?? SKIP] }),
    );
    return this.#execute(prewriteRequest({ ...request, mutations: named }));
  }

  commit(request: Case) {
    return this.#execute({ type: 'commit', ...request });
  }

  rollback(request: Case) {
    return this.#execute({ type: 'rollback', ...request });
  }

  cleanup({ currentTs, ...request }: Case) {
    return this.#execute({ type: 'cleanup', ...request, currentTs: plainTs(currentTs) });
  }

  pessimisticLock({ mutations, startTs, wakeUpMode, ...request }: Case) {
    const keys = mutations.map(({ key, assertion }: Case) => ({
      key,
      shouldNotExist: assertion === 'NotExist',
    }));
    const isForced = wakeUpMode === 'WakeUpModeForceLock';
    const more = { ...request, keys, wakeUpMode: isForced ? 'ForceLock' : 'Normal' };
    return this.#execute(lockRequest([], startTs, more));
  }

  pessimisticRollback(request: Case) {
    return this.#execute({ type: 'pessimistic-rollback', ...request });
  }

  txnHeartBeat(request: Case) {
    return this.#execute({ type: 'txn-heart-beat', ...request });
  }

  checkTxnStatus({ primary, lockTs, callerStartTs, currentTs, ...more }: Case) {
    const times = { callerStartTs: plainTs(callerStartTs), currentTs: plainTs(currentTs) };
    return this.#execute(statusRequest(primary, lockTs, { ...more, ...times }));
  }

  checkSecondaryLocks(request: Case) {
    return this.#execute({ type: 'check-secondary-locks', ...request });
  }

  resolveLock({ keys, ...txn }: Case) {
    if (keys !== undefined) return this.#execute({ type: 'resolve-lock-lite', keys, ...txn });
    return this.#execute({ type: 'resolve-lock', txns: [txn], scanKey: null, keys: null });
  }

  get(request: Case) {
    return this.#execute(getRequest(request.key, request.version, readOptions(request)));
  }

  scan({ startKey, version, endKey = null, limit, reverse = false, ...request }: Case) {
    const more = { endKey, limit, reverse, ...readOptions(request) };
    const { pairs } = this.#execute(scanRequest(startKey, version, more));
    return {
      pairs: pairs.map(({ key, value, error }: Case) =>
        error === null ? { key, value } : { key, error },
      ),
    };
  }

  gc(request: Case) {
    return this.#execute({ type: 'gc', ...request, scanKey: null });
  }

  mvcc({ key }: Case) {
    const { lock, writes, values } = this.#execute({ type: 'mvcc-get-by-key', key });
    return {
      lock: lock && { ...lock, lockedWithConflict: lock.isLockedWithConflict },
      writes: writes.map(({ commitTs, write }: Case) => ({
        commitTs,
        startTs: write.startTs,
        type: write.type,
        protected: isProtected(write),
        overlappedRollback: write.hasOverlappedRollback,
        gcFence: write.gcFence,
      })),
      values,
    };
  }
}

/** Encodes a key with a timestamp. The cases pass 2^64 − 1 as a rounded JavaScript number, so it is mapped to `TS_MAX`. */
export function encodeKeyHex(keyHex: string, ts: number): string {
  const at = ts >= 2 ** 64 ? TS_MAX : ts;
  return hexOf(appendTs(encodeBytes(bytesOfHex(keyHex) ?? ''), at));
}
