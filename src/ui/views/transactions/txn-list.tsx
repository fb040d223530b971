// The transactions under way, or the newest ones: how far each is, what comes next, and why. Below them the locks, with who
// waits for them.

import { Fragment, useState, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { SETUP_TXN } from '../../../projections/state/samples.ts';
import {
  transactionsInSight,
  heldLocks,
  lockedKeys,
  txnState,
} from '../../../projections/topics/transactions/transaction.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import { nodeName, shown } from '../../../projections/state/format.ts';
import { txnNextWords } from '../../../projections/topics/transactions/txn-next-words.ts';
import { tsWord, txnName } from '../../../projections/topics/transactions/txn-words.ts';
import { lifeLeft } from '../../../projections/topics/clients/versions-text.ts';
import type { World } from '../../../projections/state/world.ts';
import { LOAD_TXN } from '../../../tikv/client/load.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { Button } from '../../components/button.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { toneOf } from './txn-tone.ts';
import { txnStateWords } from '../../../projections/topics/transactions/progress-words.ts';

const LOCKS_SHOWN = 8;
const TRANSACTIONS_SHOWN = 4;

const isAsked = ({ name }: Transaction): boolean => name !== SETUP_TXN && name !== LOAD_TXN;

function modelOf(world: World, now: Micros, withEnded: boolean, most: number) {
  const under = transactionsInSight(world, now).filter(
    (txn) => isAsked(txn) && (txn.endedAt === null || lockedKeys(txn).length > 0),
  );
  const newest = withEnded
    ? world.transactions.list.filter(isAsked).slice(-TRANSACTIONS_SHOWN).toReversed()
    : [];
  const listed = under.length > 0 ? under.slice(0, most) : newest;
  return {
    title:
      under.length > 0
        ? t('{count, plural, one {# transaction} other {# transactions}} under way', {
            count: under.length,
          })
        : t('Transactions, newest first'),
    transactions: listed
      .toSorted((a, b) => (under.length > 0 ? a.startTs - b.startTs : b.startTs - a.startTs))
      .map((txn) => rowOf(world, txn, under.length > 0)),
    moreTransactions: Math.max(0, under.length - most),
  };
}

const rowOf = (world: World, txn: Transaction, explains: boolean) => ({
  startTs: txn.startTs,
  name: txn.name,
  words: t('{store}, start {ts}', { store: nodeName(txn.client), ts: tsWord(world, txn.startTs) }),
  tone: toneOf(txnState(txn)),
  state: txnStateWords(world, txn),
  next: explains ? txnNextWords(world, txn) : null,
});

/** With `withEnded`, it lists the newest transactions while none is under way. */
export function TxnList({ withEnded = false }: { readonly withEnded?: boolean }) {
  const [most, setMost] = useState(TRANSACTIONS_SHOWN);
  const { title, transactions, moreTransactions } = useModel(
    (world, now) => modelOf(world, now, withEnded, most),
    [withEnded, most],
  );
  if (transactions.length === 0) return null;
  return (
    <section aria-label={t('Transactions')}>
      <h3 className="job-label">{title}</h3>
      <ul className="txn-rows">
        {transactions.map(({ startTs, name, words, tone, state, next }) => (
          <li key={startTs} className="txn-row">
            <Button
              look="text"
              className="txn-name"
              aria-label={t('Transaction {name}', { name })}
              data-txn={startTs}
              onClick={() => select({ type: 'transaction', startTs })}
            >
              {name}
            </Button>
            <span>{words}</span>
            <span className="txn-state" data-tone={tone}>
              {state}
            </span>
            {next !== null && <p className="txn-next">{next}</p>}
          </li>
        ))}
        {moreTransactions > 0 && (
          <li className="job-note">
            <Button look="text" onClick={() => setMost(most + moreTransactions)}>
              {t('and {count} more', { count: moreTransactions })}
            </Button>
          </li>
        )}
      </ul>
      <LockedKeys />
    </section>
  );
}

function locksOf(world: World) {
  const held = heldLocks(world);
  return {
    rows: held.slice(0, LOCKS_SHOWN).map(({ key, lock, waiting }) => ({
      key,
      startTs: Number(lock.startTs),
      by: txnName(world, lock.startTs),
      left: lifeLeft(world, lock),
      waiting: waiting.map(({ name, startTs }) => ({ name, startTs })),
    })),
    more: Math.max(0, held.length - LOCKS_SHOWN),
  };
}

const TxnButton = ({ startTs, name }: Pick<Transaction, 'startTs' | 'name'>): ReactNode => (
  <Button look="text" data-txn={startTs} onClick={() => select({ type: 'transaction', startTs })}>
    <strong>{name}</strong>
  </Button>
);

/** Who holds which key, for how long at most, and who waits for it. */
function LockedKeys() {
  const { rows, more } = useModel(locksOf);
  if (rows.length === 0) return null;
  const heads = [t('Locked key'), t('By'), t('Expires in'), t('Waiting')];
  return (
    <table className="inspector-table txn-locks">
      <thead>
        <tr>
          {heads.map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ key, startTs, by, left, waiting }) => (
          <tr key={key}>
            <td>
              <Button look="text" className="txn-key" onClick={() => select({ type: 'key', key })}>
                <code>{shown(key)}</code>
              </Button>
            </td>
            <td>
              <TxnButton startTs={startTs} name={by} />
            </td>
            <td data-expired={left === null || undefined}>{left ?? t('expired')}</td>
            <td>
              {waiting.map((txn, i) => (
                <Fragment key={txn.startTs}>
                  {i > 0 && ', '}
                  <TxnButton {...txn} />
                </Fragment>
              ))}
            </td>
          </tr>
        ))}
        {more > 0 && (
          <tr>
            <td colSpan={heads.length}>{t('and {count} more', { count: more })}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
