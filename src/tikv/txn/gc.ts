// Garbage collection removes the versions that no read at or after the safe point can see. Every such read returns the
// same value before, during and after the collection.
// (TiKV: src/storage/txn/actions/gc.rs)

import type { Bytes } from '../../base/bytes.ts';
import { encodeKey } from '../mvcc/key.ts';
import type { WriteAt } from '../mvcc/reader.ts';
import { scanKeys } from '../mvcc/scanner.ts';
import { plainTs, type Ts } from '../mvcc/timestamp.ts';
import { clip } from './locks-in-range.ts';
import type { GcRequest } from './request.ts';
import { gcRemovesVersion } from './rules.ts';
import type { CommandOutput, Work } from './work.ts';

/** A command stops when its batch reaches this many bytes. TiKV calls the limit MAX_TXN_WRITE_SIZE. */
const SIZE_MAX = 32 * 1024;
/** A command examines at most this many keys, and leaves the rest to a follow-up command. */
const KEYS_MAX = 512;

export function gc(work: Work, request: GcRequest): CommandOutput {
  const { safePoint } = request;
  const total = { found: 0, deleted: 0 };
  let examined = 0;
  let stoppedAt: Bytes | null = null;
  for (const key of keysToCollect(work, request)) {
    if (examined++ === KEYS_MAX || work.txn.size >= SIZE_MAX) {
      stoppedAt = key;
      break;
    }
    const result = collectKey(work, key, safePoint);
    total.found += result.found;
    total.deleted += result.deleted;
    if (!result.completed) {
      stoppedAt = key;
      break;
    }
  }
  return {
    response: { type: 'gc', ...total },
    events: [{ type: 'txn/versions-collected', safePoint: plainTs(safePoint), ...total }],
    ...(stoppedAt !== null && { next: followUpRequest(request, stoppedAt) }),
  };
}

function* keysToCollect(work: Work, request: GcRequest): Generator<Bytes> {
  if (request.keys !== null) {
    yield* request.keys;
    return;
  }
  const range = clip(work.context.range, '', null);
  const from = request.scanKey === null ? range.from : encodeKey(request.scanKey);
  yield* scanKeys(work.reader.snapshot, { from, to: range.to });
}

function followUpRequest(request: GcRequest, stoppedAt: Bytes): GcRequest {
  if (request.keys === null) return { ...request, scanKey: stoppedAt };
  return { ...request, keys: request.keys.slice(request.keys.indexOf(stoppedAt)) };
}

/** Removes a key's obsolete records, from the newest to the oldest. It stops early if the batch is full. */
function collectKey(work: Work, key: Bytes, safePoint: Ts) {
  let isSuperseded = false;
  let found = 0;
  let deleted = 0;
  let latestDelete: WriteAt | null = null;
  const remove = (at: WriteAt) => {
    work.txn.deleteWrite(key, at.commitTs);
    const { write } = at;
    if (write.type === 'Put' && write.shortValue === null) work.txn.deleteValue(key, write.startTs);
    deleted++;
  };
  for (const at of work.reader.writes(key)) {
    if (work.txn.size >= SIZE_MAX && deleted > 0) return { found, deleted, completed: false };
    found++;
    const { commitTs } = at;
    const writeType = at.write.type;
    const facts = { commitTs, safePoint, isSuperseded, writeType };
    if (work.decide(gcRemovesVersion, facts, { isJournaled: false })) {
      // This Delete hides the older values, so it must stay until all of them are gone.
      if (writeType === 'Delete' && !isSuperseded) latestDelete = at;
      else remove(at);
    }
    if (commitTs <= safePoint && (writeType === 'Put' || writeType === 'Delete'))
      isSuperseded = true;
  }
  if (latestDelete !== null) remove(latestDelete);
  return { found, deleted, completed: true };
}
