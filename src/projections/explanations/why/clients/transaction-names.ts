// Matches the clients in a Why answer to their transactions, because the Transactions tab uses transaction names.

import { t } from '../../../../language/translate.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { listed, nodeName } from '../../../state/format.ts';
import type { Transaction } from '../../../state/mvcc.ts';
import { operation } from '../../../topics/cluster/questions.ts';
import { during, instantAt, type Asked } from '../../../topics/journal/search.ts';
import { txnOf } from '../../../topics/transactions/transaction.ts';
import type { Brief } from '../answer/brief.ts';
import type { Step } from '../answer/chain.ts';

/** A longer list would bury the answer. The summary's clients come first, so they are always included. */
const NAMED_MAX = 4;

/** A record that the answer cites. */
interface Citation {
  readonly at: Micros;
  readonly n: number;
  readonly node?: NodeId | null;
}

/** Adds a sentence that names the transactions of the answer's clients, unless none of them ran one. */
export function withTransactionNames(asked: Asked, brief: Brief, chain: readonly Step[]): Brief {
  const { reason, trace, steps } = brief;
  const cited: Citation[] = [
    ...('n' in reason.root ? [reason.root] : []),
    ...steps,
    ...chain.map(({ at, n, record }) => ({ at, n, node: record.node })),
  ];
  const own = trace && runningAt(asked, trace.client, trace.to);
  const found = [own, ...cited.map((each) => transactionAt(asked, each))];
  const named = [...new Set(found.filter((txn) => txn !== null))].slice(0, NAMED_MAX);
  if (named.length === 0) return brief;
  const names = named
    .toSorted((a, b) => a.startTs - b.startTs)
    .map(({ name, client }) => t('{txn} ({client})', { txn: name, client: nodeName(client) }));
  const transactionNames = t(
    '{count, plural, one {The transaction here is} other {The transactions here are}} {names}.',
    { count: names.length, names: listed(names) },
  );
  return { ...brief, transactionNames };
}

function transactionAt(asked: Asked, { at, n, node }: Citation): Transaction | null {
  const [given] = during(asked, 'command/given', instantAt(at), (record) => record.n === n);
  if (given === undefined) return node ? runningAt(asked, node, at) : null;
  // A request may be queued, so the time of its command does not show which transaction it belongs to.
  const found = operation(asked.world, given.event.op ?? -1);
  return found?.txnTs === undefined ? null : txnOf(asked.world, found.txnTs);
}

const runningAt = ({ world }: Asked, node: NodeId, at: Micros): Transaction | null =>
  world.transactions.list.findLast(
    ({ client, begunAt, endedAt }) => client === node && begunAt <= at && at <= (endedAt ?? at),
  ) ?? null;
