// What the side panel shows of a selected transaction. Its steps are those of its client's card, and its reason is the narrator's.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { txnStory } from '../../../projections/explanations/narrator/transactions.ts';
import type { Step } from '../../../projections/pictures/cluster/parts.ts';
import { txnWork } from '../../../projections/pictures/cluster/txn-work.ts';
import { shown } from '../../../projections/state/format.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import { transferOf } from '../../../projections/topics/bank/accounts.ts';
import { txnStages } from '../../../projections/topics/transactions/stages.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import { tsWord } from '../../../projections/topics/transactions/txn-words.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';

export interface TransactionModel {
  readonly client: NodeId;
  readonly steps: readonly Step[];
  /** The index of the step that ends at the commit point, or −1 if it writes nothing. */
  readonly deciding: number;
  /** Empty unless it moves money. */
  readonly accounts: readonly Bytes[];
  /** The transactions that it waits for, or that wait for it. */
  readonly rivals: readonly Pick<Transaction, 'name' | 'startTs'>[];
  readonly reason: string | null;
  readonly keys: readonly { readonly key: Bytes; readonly cells: readonly string[] }[];
  readonly fields: readonly (readonly [name: string, value: string])[];
}

const KEY_STATES = {
  locked: () => t('locked'),
  committed: () => t('committed'),
  'rolled-back': () => t('rolled back'),
  unlocked: () => t('unlocked'),
};

/** The version that it read, the value that it writes, and where that value is. */
function cellsOf(
  world: World,
  { reads, buffer, keys, endedAt }: Transaction,
  key: Bytes,
): string[] {
  const version = reads.findLast((each) => each.key === key)?.commitTs;
  const value = buffer.find(([each]) => each === key)?.[1];
  const held = keys.find((each) => each.key === key);
  const unsent = value === undefined || endedAt !== null ? '' : t('in the client');
  return [
    version === undefined ? '' : version === null ? t('not found') : tsWord(world, version),
    value === null ? t('deleted') : value === undefined ? '' : shown(value),
    held === undefined ? unsent : KEY_STATES[held.end ?? 'locked'](),
  ];
}

export function transactionModel(
  world: World,
  now: Micros,
  startTs: number,
): TransactionModel | null {
  const txn = txnOf(world, startTs);
  if (txn === null) return null;
  const { client, commitTs, primary, path, buffer, reads, keys } = txn;
  const { steps } = txnWork(world, txn);
  const move = txn.move ?? transferOf(world, txn);
  const touched = [...buffer.map(([key]) => key), ...[...keys, ...reads].map(({ key }) => key)];
  return {
    client,
    steps,
    deciding: txnStages(world, txn).findIndex(({ decides }) => decides),
    accounts: move === null ? [] : [move.from, move.to],
    rivals: world.transactions.list
      .filter((each) => each.startTs === txn.waits?.lockTs || each.waits?.lockTs === startTs)
      .map((each) => ({ name: each.name, startTs: each.startTs })),
    reason: txnStory(world, now, txn).told.then,
    keys: [...new Set(touched)].toSorted().map((key) => ({ key, cells: cellsOf(world, txn, key) })),
    fields: Object.entries({
      start_ts: tsWord(world, startTs),
      ...(commitTs !== null && { commit_ts: tsWord(world, commitTs) }),
      ...(primary !== null && { primary: shown(primary), path }),
    }),
  };
}
