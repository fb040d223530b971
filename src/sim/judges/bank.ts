// Checks the bank invariant: money moves between the accounts in the cluster's configuration, but the total never changes.

import { phrase } from '../../base/phrase.ts';
import { isInRange, type Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import type { ClusterConfig } from '../cluster-config.ts';
import type { RecordId } from '../record-id.ts';
import type { RaftPast } from './raft-past.ts';
import { judgeOf, type Judge } from './judge.ts';
import { isLostKey } from './losses.ts';
import { isData } from './txn-past.ts';
import { isRewrite, txnWords } from './txns.ts';

/** One transaction's change to the balances. All its writes count as applied at its first commit record. */
interface Change {
  readonly startTs: Ts;
  readonly commitTs: Ts;
}

export const SAME_TOTAL = 'same-total';

/** Checks whether an invariant applies to this cluster, so that an irrelevant one is not reported as passing. */
export const isCheckedIn = (
  { accounts = [] }: Pick<ClusterConfig, 'accounts'>,
  { name }: Pick<Judge, 'name'>,
): boolean => name !== SAME_TOTAL || accounts.length > 0;

/** Checks that transactions never change the sum of all accounts, starting once every account has a balance. */
export function sameTotal(): Judge {
  /** The balance of each account, or null if it has not been written yet. */
  const accounts = new Map<Bytes, number | null>();
  const memory = {
    accounts,
    total: null as { readonly sum: number; readonly by: RecordId } | null,
    change: null as Change | null,
  };

  const setBalance = (key: Bytes, type: string, value: Bytes | null): void => {
    if (accounts.has(key) && isData({ type })) accounts.set(key, amountOf(value));
  };
  const applyLockedValues = (past: RaftPast, startTs: Ts): void => {
    for (const key of accounts.keys()) {
      const lock = past.txns.keys.get(key)?.lock;
      if (lock?.startTs === startTs) setBalance(key, lock.type, lock.value);
    }
  };

  return judgeOf({
    id: 'inv:bank',
    name: SAME_TOTAL,
    reads: [
      'world/started',
      'mvcc/write-written',
      'mvcc/range-deleted',
      'raftstore/range-destroyed',
      'raftstore/applied',
    ],
    memory,
    // After data loss, checking resumes once every account has been written again.
    forget(_, losses) {
      const isLost = (key: Bytes) => losses.some((loss) => isLostKey(loss, 'txn', key));
      if (![...accounts.keys()].some(isLost)) return;
      for (const key of accounts.keys()) accounts.set(key, null);
      memory.total = null;
    },
    find({ event, id }, past) {
      if (event.type === 'world/started') {
        for (const key of event.cluster.accounts ?? []) accounts.set(key, null);
        return null;
      }
      if (accounts.size === 0) return null;
      if ('region' in event && !past.isFirst(event.region, id.node)) return null;
      if (event.type === 'mvcc/range-deleted' || event.type === 'raftstore/range-destroyed') {
        // These accounts were deleted outside a transaction. Checking resumes once they are written again.
        for (const key of accounts.keys())
          if (isInRange(key, event)) {
            accounts.set(key, null);
            memory.total = null;
          }
        return null;
      }
      if (event.type === 'mvcc/write-written') {
        if (event.writeType === 'Rollback' || isRewrite(event, past.txns.keys.get(event.key)))
          return null;
        const startTs = tsOf(event.startTs);
        const commitTs = tsOf(event.commitTs);
        if (past.txns.torn.has(startTs)) memory.total = null;
        if (!past.txns.txns.get(startTs)?.commit) applyLockedValues(past, startTs);
        setBalance(event.key, event.writeType, event.shortValue);
        memory.change = { startTs, commitTs };
        return null;
      }
      // A one-phase commit writes all its records in one entry, so check only after the entry is applied.
      const { change, total } = memory;
      memory.change = null;
      if (change === null) return null;
      const amounts = [...accounts.values()];
      if (amounts.includes(null)) return null;
      const sum = amounts.reduce<number>((all, amount) => all + (amount ?? 0), 0);
      if (total === null) memory.total = { sum, by: id };
      if (total === null || total.sum === sum) return null;
      const { startTs, commitTs } = change;
      const accountList = [...accounts.keys()].map(printable).join(', ');
      return {
        says: phrase('{txn} changes the total of {accounts} from {before} to {sum}.', {
          txn: txnWords(past, startTs),
          accounts: accountList,
          before: total.sum,
          sum,
        }),
        facts: { startTs, commitTs, total: total.sum, sum },
        witnesses: [total.by],
      };
    },
  });
}

/** A value that is not an integer counts as 0. */
const amountOf = (value: Bytes | null): number =>
  value !== null && /^-?\d{1,12}$/.test(value) ? Number(value) : 0;
