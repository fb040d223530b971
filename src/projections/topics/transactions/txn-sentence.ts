// What transactions are doing, in a sentence or two over the picture.

import { paragraph, t } from '../../../language/translate.ts';
import { circleOf, lockedKeys, txnOf, txnState, type TxnState } from './transaction.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { listed, shown } from '../../state/format.ts';
import { keysWord, txnName } from './txn-words.ts';

/** The two most urgent things about these transactions. Null means that there is nothing to say. */
export function transactionsSentence(
  world: World,
  transactions: readonly Transaction[],
): string | null {
  const circle = transactions.map((txn) => circleOf(world, txn)).find((found) => found !== null);
  if (circle !== undefined) return circleWords(circle);
  const inState = (...states: TxnState[]) =>
    transactions.filter((txn) => states.includes(txnState(txn)));
  const waiting = inState('waiting');
  const committed = inState('committed');
  const sentences = [
    ...(committed.length === 0 ? [] : [committedWords(committed)]),
    ...(waiting.length > 2
      ? [t('{count, number} transactions wait for locks.', { count: waiting.length })]
      : waiting.map((txn) => waitWords(world, txn))),
    ...inState('committing').map(({ name }) => t('{txn} is about to commit.', { txn: name })),
    ...inState('abandoned')
      .filter(({ startTs }) => waiting.every(({ waits }) => waits?.lockTs !== startTs))
      .map((txn) =>
        t('{txn} left {keys} locked.', { txn: txn.name, keys: keysWord(lockedKeys(txn)) }),
      ),
    ...inState('locking', 'locked').map(lockingWords),
  ];
  return sentences.length === 0 ? null : paragraph(sentences.slice(0, 2));
}

const committedWords = (transactions: readonly Transaction[]): string =>
  t('{txns} {count, plural, one {is} other {are}} committed.', {
    txns: listed(transactions.toSorted((a, b) => a.startTs - b.startTs).map(({ name }) => name)),
    count: transactions.length,
  });

function waitWords(world: World, { name: txn, waits }: Transaction): string {
  const other = txnOf(world, waits?.lockTs ?? 0);
  const holder = txnName(world, waits?.lockTs ?? 0);
  const key = shown(waits?.key ?? '');
  if (other?.phase === 'abandoned')
    return t('{txn} waits for {holder}, whose client died and left {key} locked.', {
      txn,
      holder,
      key,
    });
  return other !== null && txnState(other) === 'committing'
    ? t('{txn} waits for {holder}, which is about to commit.', { txn, holder })
    : t('{txn} waits for {holder}, which holds the lock on {key}.', { txn, holder, key });
}

function lockingWords(txn: Transaction): string {
  const keys = keysWord(txn.buffer.map(([key]) => key));
  return txnState(txn) === 'locked'
    ? t('{txn} has locked {keys}. Nothing is committed yet.', { txn: txn.name, keys })
    : t('{txn} is locking {keys}.', { txn: txn.name, keys });
}

function circleWords(circle: readonly Transaction[]): string {
  const refused = circle.find(({ deadlock }) => deadlock !== null);
  const txns = listed(circle.map(({ name }) => name).toSorted());
  return paragraph([
    circle.length === 2
      ? t('{txns} wait for each other, which is a deadlock.', { txns })
      : t('{txns} wait in a circle, which is a deadlock.', { txns }),
    refused === undefined
      ? null
      : t('{txn} closed the circle, so {txn} has to give way.', { txn: refused.name }),
  ]);
}
