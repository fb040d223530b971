// Transactions and their timestamps. A timestamp is shown by its position among those that PD has issued.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { txnOf } from './transaction.ts';
import { ordinalOf } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { listed, shown } from '../../state/format.ts';

/** The timestamp's position, such as `412`, or the timestamp itself if its position is no longer known. */
export const tsWord = (world: World, ts: PlainTs): string =>
  ordinalOf(world.transactions, ts) ?? `${ts}`;

export const keysWord = (keys: readonly Bytes[]): string => listed(keys.map(shown));

/** `A`, or `412` if its name is not known. It is meant for a message that has the word “transaction” already. */
export const txnLabel = (world: World, startTs: PlainTs): string =>
  txnOf(world, startTs)?.name ?? tsWord(world, startTs);

/** `A`, or `transaction 412`. */
export const txnName = (world: World, startTs: PlainTs): string =>
  txnOf(world, startTs)?.name ?? t('transaction {txn}', { txn: tsWord(world, startTs) });
