// What becomes of a run besides its hash: what the judges say of the journal, and what the clients were told, in the order
// in which one could have told them.

import type { Steps } from '../base/steps.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import { isCheckedIn } from '../sim/judges/bank.ts';
import { InvariantMonitor } from '../sim/judges/invariant-monitor.ts';
import { OperationHistory, operationHistoryText } from '../sim/judges/operation-history.ts';
import { checkLinearizableInSteps } from '../sim/judges/linearizable.ts';
import type { JournalRecord } from '../sim/record.ts';
import { clock, plural } from '../projections/state/format.ts';

const OWN_FAULT =
  'Your program can be the cause. As in TiKV, stores trust a client to follow the transaction protocol. See “When a program fails a safety check” in the manual’s page on the playground.';

/** Looks at one journal, records as they come. */
export class Judged {
  readonly #bench = new InvariantMonitor();
  readonly #operationHistory = new OperationHistory();
  #hasOutsideTransactions = false;
  #cluster: Pick<ClusterConfig, 'accounts'> = {};

  take(records: readonly JournalRecord[]): void {
    for (const { event } of records)
      if (event.type === 'world/started') this.#cluster = event.cluster;
    this.#bench.observe(records);
    this.#operationHistory.observe(records);
    this.#hasOutsideTransactions ||= records.some(
      ({ event }) => event.type === 'client/outside-sent' && event.message.type === 'txn-request',
    );
  }

  /** The operation history as a file: see README.md. */
  operationHistory(): string {
    return operationHistoryText(this.#operationHistory.entries());
  }

  /**
   * What is said of the run, line by line; `broken` where a promise of the database was. `fromEmpty` is false where the
   * cluster began with something on its disks.
   */
  *words(
    fromEmpty: boolean,
  ): Steps<{ readonly lines: readonly string[]; readonly broken: boolean }> {
    const verdicts = this.#bench.verdicts().filter((each) => isCheckedIn(this.#cluster, each));
    const lines: string[] = [];
    for (const { id, name, violation } of verdicts) {
      if (violation === undefined) continue;
      const { at, record, text, witnesses } = violation;
      const shown = witnesses.map(({ node, n }) => `${node}#${n}`).join(', ');
      lines.push(`${id} ${name} was broken at ${clock(at)}, record ${record}: ${text}`);
      lines.push(`  seen in ${shown}`);
    }
    const isAboutTransactions = verdicts.some(
      ({ id, holds }) => !holds && /^inv:(?:M|safe-ts)/.test(id),
    );
    if (isAboutTransactions && this.#hasOutsideTransactions) lines.push(OWN_FAULT);
    const holding = verdicts.filter((verdict) => verdict.holds).length;
    lines.push(`rules ${holding} of ${verdicts.length} hold`);
    const entries = this.#operationHistory.entries();
    const order = yield* checkLinearizableInSteps(entries, { fromEmpty });
    const operations = plural(entries.length, 'operation');
    // Transactions have an operation history of another kind, which is not looked at here.
    if (entries.length === 0)
      lines.push('history no raw reads or writes, so there is nothing to check');
    else if (order.verdict === 'violated') lines.push(`history ${operations}: ${order.text}`);
    else if (order.verdict === 'undecided')
      lines.push(
        `history ${operations}: undecided, because there are too many possible orders to try`,
      );
    else lines.push(`history ${operations}: linearizable`);
    const broken = holding < verdicts.length || order.verdict === 'violated';
    return { lines, broken };
  }
}
