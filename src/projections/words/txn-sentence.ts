// What transactions are doing, in a sentence or two over the picture.

import { circleOf, lockedKeys, txnOf, txnState, type TxnState } from '../facts/transaction.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { listed, plural, shown } from '../state/format.ts';
import { keysWord, txnName } from './txn-words.ts';

/** Of these transactions, the most urgent first; null: there is nothing to say. */
export function transactionsSentence(
  world: World,
  transactions: readonly Transaction[],
): string | null {
  const circle = transactions.map((txn) => circleOf(world, txn)).find((found) => found !== null);
  if (circle !== undefined) return circleWords(circle);
  const of = (...states: TxnState[]) =>
    transactions.filter((txn) => states.includes(txnState(txn)));
  const waiting = of('waiting');
  const committed = of('committed');
  const parts = [
    ...(committed.length === 0 ? [] : [`${namesOf(committed)} committed.`]),
    ...(waiting.length > 2 ? [`${plural(waiting.length, 'transaction')} wait for locks.`] : []),
    ...(waiting.length > 2 ? [] : waiting.map((txn) => waitWords(world, txn))),
    ...of('committing').map(({ name }) => `${name} is about to commit.`),
    ...of('abandoned')
      .filter(({ startTs }) => waiting.every(({ waits }) => waits?.lockTs !== startTs))
      .map((txn) => `${txn.name} left ${keysWord(lockedKeys(txn))} locked.`),
    ...of('locking', 'locked').map(lockingWords),
  ];
  return parts.length === 0 ? null : parts.slice(0, 2).join(' ');
}

const namesOf = (transactions: readonly Transaction[]): string =>
  `${listed(transactions.toSorted((a, b) => a.startTs - b.startTs).map(({ name }) => name))} ${transactions.length === 1 ? 'is' : 'are'}`;

function waitWords(world: World, { name, waits }: Transaction): string {
  const holder = txnOf(world, waits?.lockTs ?? 0);
  const other = txnName(world, waits?.lockTs ?? 0);
  const key = shown(waits?.key ?? '');
  if (holder?.phase === 'abandoned')
    return `${name} waits for ${other}, whose client died and left ${key} locked.`;
  const does =
    holder !== null && txnState(holder) === 'committing'
      ? 'is about to commit'
      : `holds the lock on ${key}`;
  return `${name} waits for ${other}, which ${does}.`;
}

function lockingWords(txn: Transaction): string {
  const keys = keysWord(txn.buffer.map(([key]) => key));
  return txnState(txn) === 'locked'
    ? `${txn.name} has locked ${keys}. Nothing is committed yet.`
    : `${txn.name} is locking ${keys}.`;
}

function circleWords(circle: readonly Transaction[]): string {
  const refused = circle.find(({ deadlock }) => deadlock !== null);
  const all =
    circle.length === 2
      ? `${listed(circle.map(({ name }) => name).toSorted())} wait for each other.`
      : `${listed(circle.map(({ name }) => name).toSorted())} wait in a circle.`;
  return refused === undefined
    ? all
    : `${all} ${refused.name} closed the circle, so ${refused.name} has to give way.`;
}
