// Adds transaction names to a “Why?” explanation, so that the user can find its clients in the Transactions tab.

import { t } from '../../../../language/translate.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { listed, nodeName } from '../../../state/format.ts';
import type { TrackedTxn } from '../../../state/mvcc.ts';
import { operation } from '../../../topics/cluster/selectors.ts';
import { during, instantAt, type Query } from '../../../topics/journal/search.ts';
import { txnOf } from '../../../topics/transactions/transaction.ts';
import type { WhySummary } from '../answer/summary.ts';
import type { ChainStep } from '../answer/chain.ts';
import { nameWord } from '../../../topics/transactions/txn-words.ts';

/** The maximum number of transactions to name, to keep the list short. The clients in the summary take priority. */
const NAMED_MAX = 4;

/** A journal record that the explanation cites. */
interface Citation {
  readonly at: Micros;
  readonly n: number;
  readonly node?: NodeId | null;
}

/** Adds a sentence that names the transactions of the cited clients, if any of those clients ran a transaction. */
export function withTransactionNames(
  query: Query,
  summary: WhySummary,
  chain: readonly ChainStep[],
): WhySummary {
  const { reason, trace, steps } = summary;
  const cited: Citation[] = [
    ...('n' in reason.root ? [reason.root] : []),
    ...steps,
    ...chain.map(({ at, n, record }) => ({ at, n, node: record.node })),
  ];
  const tracedTxn = trace && runningAt(query, trace.client, trace.to);
  const found = [tracedTxn, ...cited.map((each) => transactionAt(query, each))];
  const named = [...new Set(found.filter((txn) => txn !== null))].slice(0, NAMED_MAX);
  if (named.length === 0) return summary;
  const names = named
    .toSorted((a, b) => a.startTs - b.startTs)
    .map(({ name, client }) =>
      t('{txn} ({client})', { txn: nameWord(name), client: nodeName(client) }),
    );
  const transactionNames = t(
    '{count, plural, one {The transaction here is} other {The transactions here are}} {names}.',
    { count: names.length, names: listed(names) },
  );
  return { ...summary, transactionNames };
}

function transactionAt(query: Query, { at, n, node }: Citation): TrackedTxn | null {
  const [issued] = during(query, 'command/given', instantAt(at), (record) => record.n === n);
  if (issued === undefined) return node ? runningAt(query, node, at) : null;
  // Look up the transaction by operation and not by time, because the request may have been queued.
  const found = operation(query.world, issued.event.op ?? -1);
  return found?.txnTs === undefined ? null : txnOf(query.world, found.txnTs);
}

const runningAt = ({ world }: Query, node: NodeId, at: Micros): TrackedTxn | null =>
  world.transactions.list.findLast(
    ({ client, begunAt, endedAt }) => client === node && begunAt <= at && at <= (endedAt ?? at),
  ) ?? null;
