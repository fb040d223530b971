// Formats transaction names and timestamps. A timestamp is shown as its position among those that PD has issued.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { txnOf } from './transaction.ts';
import { ordinalOf } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { listed, shown } from '../../state/format.ts';
import { plainWriteOf } from './plain-writes.ts';

/** Returns the timestamp's sequence number among those that PD has issued, such as `412`, or the raw value if unknown. */
export const tsWord = (world: World, ts: PlainTs): string =>
  ordinalOf(world.transactions, ts) ?? `${ts}`;

export const keysWord = (keys: readonly Bytes[]): string => listed(keys.map(shown));

/** Translates the names that built-in lessons give their transactions as words. Any other name is shown as it is. */
export function nameWord(name: string): string {
  if (name === 'audit') return t('audit (context: a transaction’s name)');
  return name === 'transfer' ? t('transfer (context: a transaction’s name)') : name;
}

/** Returns `A`, or `412` if the name is unknown, for a message that already contains the word “transaction”. */
export const txnLabel = (world: World, startTs: PlainTs): string =>
  nameWord(txnOf(world, startTs)?.name ?? tsWord(world, startTs));

/** Returns `A`, `c1’s write` for a plain write, or `transaction 412` if the name is unknown. */
export function txnName(world: World, startTs: PlainTs): string {
  const txn = txnOf(world, startTs);
  if (txn !== null) return nameWord(txn.name);
  const client = plainWriteOf(world, startTs)?.client;
  return client === undefined
    ? t('transaction {txn}', { txn: tsWord(world, startTs) })
    : t('{client}’s write', { client });
}
