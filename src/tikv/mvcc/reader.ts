// Reads locks, write records and values from the three column families of a snapshot. A reader has no cache and changes
// nothing, so two readers of the same snapshot always agree.
// (TiKV: src/storage/mvcc/reader/reader.rs, src/storage/mvcc/reader/mod.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { KvSnapshot } from '../kv/engine.ts';
import { decide } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { DamagedRecord } from './codec.ts';
import { appendTs, encodeKey, isVersionOf, tsOfKey } from './key.ts';
import { decodeLock, type Lock } from './lock.ts';
import { gcFencePassed, versionVisible } from './rules.ts';
import { TS_MAX, type Ts } from './timestamp.ts';
import { decodeWrite, type Write } from './write.ts';

/** A write record, together with the timestamp under which it is stored. */
export interface WriteAt {
  readonly commitTs: Ts;
  readonly write: Write;
}

/** The result of looking for one transaction's commit or rollback among a key's write records. */
export type TxnCommitRecord =
  | { readonly type: 'single-record'; readonly commitTs: Ts; readonly write: Write }
  | { readonly type: 'overlapped-rollback'; readonly commitTs: Ts }
  | { readonly type: 'none'; readonly overlappedWrite: OverlappedWrite | null };

/**
 * A rollback record is stored under its transaction's start timestamp, but another transaction may have committed at
 * exactly that timestamp. `write` is that commit record. `gcFence` is the commit timestamp of the next newer version,
 * or 0 if there is none.
 */
export interface OverlappedWrite {
  readonly write: Write;
  readonly gcFence: Ts;
}

export class MvccReader {
  readonly snapshot: KvSnapshot;

  constructor(snapshot: KvSnapshot) {
    this.snapshot = snapshot;
  }

  loadLock(key: Bytes): Lock | null {
    const encoded = encodeKey(key);
    const record = this.snapshot.get('lock', encoded);
    return record === undefined ? null : decodeLock(record, encoded);
  }

  /** Returns the newest record of any type at or before `ts`. */
  seekWrite(key: Bytes, ts: Ts): WriteAt | null {
    const encoded = encodeKey(key);
    for (const [at, record] of this.snapshot.range('write', appendTs(encoded, ts))) {
      if (!isVersionOf(at, encoded)) return null;
      return { commitTs: tsOfKey(at, 'write'), write: decodeWrite(record, at) };
    }
    return null;
  }

  /** Yields the key's records at or before `ts`, newest first. */
  *writes(key: Bytes, ts: Ts = TS_MAX): Generator<WriteAt> {
    const encoded = encodeKey(key);
    for (const [at, record] of this.snapshot.range('write', appendTs(encoded, ts))) {
      if (!isVersionOf(at, encoded)) return;
      yield { commitTs: tsOfKey(at, 'write'), write: decodeWrite(record, at) };
    }
  }

  /** Yields the key's records that a read at `readTs` can see, newest first. */
  *visibleWrites(key: Bytes, readTs: Ts): Generator<WriteAt> {
    // Versions are sorted newest first, so seeking to `readTs` skips every version that `versionVisible` would reject.
    for (const found of this.writes(key, readTs))
      if (versionVisible.holds({ commitTs: found.commitTs, readTs })) yield found;
  }

  /** Returns the Put that is visible at `ts`, or null if the key has no value at that time. It ignores locks. */
  getWrite(key: Bytes, ts: Ts, fenceTs: Ts = ts): WriteAt | null {
    for (const found of this.visibleWrites(key, ts)) {
      if (!checkGcFence(found.write, fenceTs).holds) return null;
      if (found.write.type === 'Delete') return null;
      if (found.write.type === 'Put') return found;
    }
    return null;
  }

  /** Returns the value that is visible at `ts`, ignoring locks. */
  getValue(key: Bytes, ts: Ts, fenceTs: Ts = ts): Bytes | null {
    const found = this.getWrite(key, ts, fenceTs);
    return found === null ? null : this.loadValue(key, found.write);
  }

  /** Loads the value of a Put. A short value is in the record itself, and a long one in the default column family. */
  loadValue(
    key: Bytes,
    record: { readonly shortValue: Bytes | null; readonly startTs: Ts },
  ): Bytes {
    if (record.shortValue !== null) return record.shortValue;
    const at = appendTs(encodeKey(key), record.startTs);
    const value = this.snapshot.get('default', at);
    if (value === undefined) throw new DamagedRecord({ family: 'default', key: at }, 0, 'no value');
    return value;
  }

  /**
   * Finds the commit or rollback of the transaction that began at `startTs`. The search cannot stop at a record with an
   * earlier start_ts, because a pessimistic transaction that began earlier may have committed later.
   */
  getTxnCommitRecord(key: Bytes, startTs: Ts): TxnCommitRecord {
    let gcFence: Ts = 0;
    for (const { commitTs, write } of this.writes(key)) {
      if (write.startTs === startTs) return { type: 'single-record', commitTs, write };
      if (commitTs === startTs) {
        if (write.hasOverlappedRollback) return { type: 'overlapped-rollback', commitTs };
        return { type: 'none', overlappedWrite: { write, gcFence } };
      }
      if (write.type === 'Put' || write.type === 'Delete') gcFence = commitTs;
      if (commitTs < startTs) break;
    }
    return { type: 'none', overlappedWrite: null };
  }

  /** Returns all of the key's values in the default column family, newest transaction first. */
  scanValues(key: Bytes): { startTs: Ts; value: Bytes }[] {
    const encoded = encodeKey(key);
    const found: { startTs: Ts; value: Bytes }[] = [];
    for (const [at, value] of this.snapshot.range('default', encoded)) {
      if (!isVersionOf(at, encoded)) break;
      found.push({ startTs: tsOfKey(at, 'default'), value });
    }
    return found;
  }
}

/** Checks that the record's GC fence, if it has one, allows a read at `readTs` to use it. */
export const checkGcFence = ({ gcFence, startTs }: Write, readTs: Ts): Verdict =>
  decide(gcFencePassed, { gcFence, readTs, startTs }, []);
