// Checks that a command-line run satisfies the invariants, and that its clients' operations are linearizable.

import type { Steps } from '../base/steps.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import { isCheckedIn } from '../sim/judges/bank.ts';
import { InvariantMonitor } from '../sim/judges/invariant-monitor.ts';
import { OperationHistory, operationHistoryText } from '../sim/judges/operation-history.ts';
import { checkLinearizableInSteps } from '../sim/judges/linearizable.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { OperationEntry } from '../sim/judges/operation-entry.ts';
import { clock, plural, shown } from '../projections/state/format.ts';

const CLIENT_FAULT_HINT =
  'Your program can be the cause. As in TiKV, stores trust a client to follow the transaction protocol. See “When a program fails a safety check” in the manual’s page on the playground.';

const KEYS_NAMED = 5;

function skippedLine(skipped: readonly OperationEntry[]): string {
  const keys = [...new Set(skipped.flatMap((entry) => ('to' in entry ? [] : shown(entry.key))))];
  const named = keys.length > KEYS_NAMED ? [...keys.slice(0, KEYS_NAMED), '…'] : keys;
  const names = named.length === 0 ? '' : ` (${named.join(', ')})`;
  return `  the linearizability check skipped ${plural(skipped.length, 'operation')}, because a transaction or delete-range also writes their keys${names}`;
}

/** Checks one journal, record by record. */
export class RunChecker {
  readonly #monitor = new InvariantMonitor();
  readonly #operationHistory = new OperationHistory();
  #hasOutsideTransactions = false;
  #cluster: Pick<ClusterConfig, 'accounts'> = {};

  take(records: readonly JournalRecord[]): void {
    for (const { event } of records)
      if (event.type === 'world/started') this.#cluster = event.cluster;
    this.#monitor.observe(records);
    this.#operationHistory.observe(records);
    this.#hasOutsideTransactions ||= records.some(
      ({ event }) => event.type === 'client/outside-sent' && event.message.type === 'txn-request',
    );
  }

  /** Returns the operation history in the file format described in README.md. */
  operationHistory(): string {
    return operationHistoryText(this.#operationHistory.entries());
  }

  /**
   * Returns the report's lines, and whether a guarantee was violated. `fromEmpty` is false if the cluster started with
   * data on its disks.
   */
  *words(
    fromEmpty: boolean,
  ): Steps<{ readonly lines: readonly string[]; readonly broken: boolean }> {
    const verdicts = this.#monitor.verdicts().filter((each) => isCheckedIn(this.#cluster, each));
    const lines: string[] = [];
    for (const { id, name, violation } of verdicts) {
      if (violation === undefined) continue;
      const { at, record, text, witnesses } = violation;
      const places = witnesses.map(({ node, n }) => `${node}#${n}`).join(', ');
      lines.push(`${id} ${name} was broken at ${clock(at)}, record ${record}: ${text}`);
      lines.push(`  seen in ${places}`);
    }
    const isAboutTransactions = verdicts.some(
      ({ id, holds }) => !holds && /^inv:(?:M|safe-ts)/.test(id),
    );
    if (isAboutTransactions && this.#hasOutsideTransactions) lines.push(CLIENT_FAULT_HINT);
    const holding = verdicts.filter((verdict) => verdict.holds).length;
    lines.push(`rules ${holding} of ${verdicts.length} hold`);
    const entries = this.#operationHistory.entries();
    const linearizability = yield* checkLinearizableInSteps(entries, { fromEmpty });
    const operations = plural(entries.length, 'operation');
    const skipped = this.#operationHistory.skipped();
    if (entries.length === 0 && skipped.length > 0) lines.push('history no operations to check');
    else if (entries.length === 0)
      lines.push('history no reads or writes outside transactions, so there is nothing to check');
    else if (linearizability.verdict === 'violated')
      lines.push(`history ${operations}: ${linearizability.text}`);
    else if (linearizability.verdict === 'undecided')
      lines.push(
        `history ${operations}: undecided, because there are too many possible orders to try`,
      );
    else lines.push(`history ${operations}: linearizable`);
    if (skipped.length > 0) lines.push(skippedLine(skipped));
    const broken = holding < verdicts.length || linearizability.verdict === 'violated';
    return { lines, broken };
  }
}
