// Decodes the on-disk keys and values of the three column families into readable rows for the “Look inside” view.

import { hexOf, type Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Cf } from '../../../tikv/kv/engine.ts';
import { decodeKey, truncateTs, tsOfKey, TXN_PREFIX } from '../../../tikv/mvcc/key.ts';
import { decodeLock } from '../../../tikv/mvcc/lock.ts';
import { AUTOCOMMIT_SOURCE, decodeWrite } from '../../../tikv/mvcc/write.ts';
import { decodeRawKey, decodeRawValue } from '../../../tikv/raftstore/raw-codec.ts';
import { shown } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { tsWord, txnLabel } from '../../topics/transactions/txn-words.ts';
import type { DiskRow } from './replica-disk.ts';
import { plainWriteOf } from '../../topics/transactions/plain-writes.ts';

interface Decoded {
  readonly userKey: Bytes;
  /** The user key, followed by the timestamp for a version, as in `ann @12`. */
  readonly name: string;
  /** The row's value in readable form. */
  readonly says: string;
  /** A description of the rest of the record. */
  readonly note: string;
  readonly lock?: { readonly isPrimary: boolean };
  /** The timestamp at the end of the key, if the row is an MVCC version. */
  readonly ts?: number;
}

export interface InsideRow extends Omit<Decoded, 'ts'>, Pick<DiskRow, 'durability' | 'entry'> {
  /** An ID that stays the same when the row is synced to disk. */
  readonly id: string;
  /** The encoded key without its timestamp, which all versions of a key share. */
  readonly bound: Bytes;
  /** The key and the value in hex. */
  readonly stored: readonly [key: string, value: string];
  /** The parts of the encoded key in hex, each with its meaning. */
  readonly parts: readonly (readonly [hex: string, means: string])[];
}

export function insideRow(world: World, cf: Cf, row: DiskRow): InsideRow {
  const { key, value, durability, entry } = row;
  const { ts, ...decoded } = DECODERS[cf](world, row);
  const bound = ts === undefined ? key : truncateTs(key);
  const stored = [hexOf(key), hexOf(value)] as const;
  const prefix = key.startsWith(TXN_PREFIX) ? t('x: a transactional key') : t('r: a raw key');
  const padded = t('{key}, padded. Every ninth byte is a marker.', { key: shown(decoded.userKey) });
  const parts: [string, string][] = [
    [hexOf(key.slice(0, 1)), prefix],
    [hexOf(bound.slice(1)), padded],
  ];
  if (ts !== undefined)
    parts.push([
      hexOf(key.slice(bound.length)),
      t('@{short} is timestamp {ts}. Its bits are inverted, so a newer one sorts first.', {
        short: tsWord(world, ts),
        ts: String(ts),
      }),
    ]);
  const id = [cf, stored[0], durability === 'logged' ? entry : durability === 'removed'].join();
  return { ...decoded, id, bound, stored, parts, durability, entry };
}

const DECODERS: Readonly<Record<Cf, (world: World, row: DiskRow) => Decoded>> = {
  lock: lockRow,
  write: writeRow,
  default: defaultRow,
};

/** Describes the change that a lock or write record makes. A long value is not stored inline, so it is not shown. */
function changeWords(type: string, shortValue: Bytes | null): string {
  if (type === 'Put') return shortValue === null ? t('long value') : shown(shortValue);
  if (type === 'Rollback') return t('rolled back');
  return type === 'Delete' ? t('deleted') : t('no change');
}

function startWords(world: World, startTs: number, isPlain = false): string {
  const start = tsWord(world, startTs);
  return isPlain || plainWriteOf(world, startTs) !== null
    ? t('A write outside any transaction, with timestamp {start} from PD.', { start })
    : t('Transaction {txn}, start {start}.', { txn: txnLabel(world, startTs), start });
}

function lockRow(world: World, { key, value }: DiskRow): Decoded {
  const { type, shortValue, startTs, primary } = decodeLock(value, key);
  const userKey = decodeKey(key, 'lock');
  const isPrimary = primary === userKey;
  const change = changeWords(type, shortValue);
  return {
    userKey,
    name: shown(userKey),
    says:
      type === 'Pessimistic' || type === 'Lock'
        ? t('locked')
        : t('{change}, if {primary} commits', { change, primary: shown(primary) }),
    note: paragraph([
      startWords(world, startTs),
      isPrimary
        ? t('This key is its primary.')
        : t('Its primary is {primary}.', { primary: shown(primary) }),
    ]),
    lock: { isPrimary },
  };
}

function versionOf(world: World, cf: Cf, key: Bytes) {
  const userKey = decodeKey(truncateTs(key), cf);
  const ts = tsOfKey(key, cf);
  return { userKey, ts, name: `${shown(userKey)} @${tsWord(world, ts)}` };
}

function writeRow(world: World, { key, value }: DiskRow): Decoded {
  const { type, shortValue, startTs, txnSource } = decodeWrite(value, key);
  const note = startWords(world, startTs, txnSource === AUTOCOMMIT_SOURCE);
  const says = changeWords(type, shortValue);
  return { ...versionOf(world, 'write', key), says, note };
}

function defaultRow(world: World, { key, value }: DiskRow): Decoded {
  const userKey = decodeRawKey(key);
  if (userKey === null) {
    const version = versionOf(world, 'default', key);
    return { ...version, says: shown(value), note: startWords(world, version.ts) };
  }
  const raw = decodeRawValue(value);
  const name = shown(userKey);
  const note =
    raw === null
      ? t(
          'Deleting a raw key leaves this marker. It does not affect a transactional key of the same name.',
        )
      : t('{name} is a raw key, so it has no versions.', { name });
  return { userKey, name, says: raw === null ? t('raw key, deleted') : shown(raw), note };
}
