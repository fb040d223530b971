// Computes the side panel's details for a selected transaction, apart from its steps. The narrator explains its state.

import type { Bytes } from '../../../base/bytes.ts';
import { txnStory } from '../../../projections/explanations/narrator/transactions.ts';
import { shown } from '../../../projections/state/format.ts';
import type { TrackedTxn } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import { transferOf } from '../../../projections/topics/bank/accounts.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import { tsWord } from '../../../projections/topics/transactions/txn-words.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';

export interface TransactionModel {
  readonly client: NodeId;
  /** Whether the user can still add steps manually. */
  readonly isUnfinished: boolean;
  readonly writes: boolean;
  /** Empty unless the transaction moves money. */
  readonly accounts: readonly Bytes[];
  /** The transactions that this one waits for, or that wait for it. */
  readonly rivals: readonly Pick<TrackedTxn, 'name' | 'startTs'>[];
  readonly reason: string | null;
  readonly fields: readonly (readonly [name: string, value: string])[];
}

export function transactionModel(
  world: World,
  now: Micros,
  startTs: number,
): TransactionModel | null {
  const txn = txnOf(world, startTs);
  if (txn === null) return null;
  const { client, commitTs, primary, path, buffer } = txn;
  const move = txn.move ?? transferOf(world, txn);
  return {
    client,
    isUnfinished: txn.move === null && (txn.endedAt === null || Boolean(txn.heldAt)),
    writes: txn.move !== null || buffer.length > 0,
    accounts: move === null ? [] : [move.from, move.to],
    rivals: world.transactions.list
      .filter((each) => each.startTs === txn.waits?.lockTs || each.waits?.lockTs === startTs)
      .map((each) => ({ name: each.name, startTs: each.startTs })),
    reason: txnStory(world, now, txn).narration.then,
    fields: Object.entries({
      start_ts: tsWord(world, startTs),
      ...(commitTs !== null && { commit_ts: tsWord(world, commitTs) }),
      ...(primary !== null && { primary: shown(primary), path }),
    }),
  };
}
