// The journal's consumers in `loom run`: the cluster state, the event printer, the checkers, the trace and the exports.

import { writeSync } from 'node:fs';
import type { ClusterLab } from '../lab/lab.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import type { JournalRecord } from '../sim/record.ts';
import { EffectPrinter } from './effect-printer.ts';
import type { Exports } from './exports.ts';
import { RunChecker } from './run-checker.ts';
import { OperationLog } from './operation-log.ts';

interface ReaderOptions {
  readonly trace: number | null;
  readonly quiet: boolean;
  readonly openExports?: () => Exports;
}

export class RunReaders {
  readonly lab: ClusterLab;
  checker = new RunChecker();
  operations = new OperationLog();
  /** Prints each command's effects. Null with `--quiet`. */
  printer: EffectPrinter | null;
  exports: Exports | undefined;
  readonly #openExports: (() => Exports) | undefined;
  /** The trace's file descriptor. */
  readonly #trace: number | null;

  constructor(lab: ClusterLab, options: ReaderOptions) {
    this.lab = lab;
    this.printer = options.quiet ? null : new EffectPrinter();
    this.#trace = options.trace;
    this.#openExports = options.openExports;
    this.exports = options.openExports?.();
  }

  /** Resets the journal readers when the script switches histories. The trace is not reset, because it may be a pipe. */
  reset(): void {
    this.checker = new RunChecker();
    this.operations = new OperationLog();
    this.exports?.end();
    this.exports = this.#openExports?.();
    this.printer &&= new EffectPrinter();
  }

  readonly onRecords = (records: readonly JournalRecord[]): void => {
    const { lab } = this;
    for (const record of records) {
      this.printer?.take(lab, record);
      lab.take([record]);
      this.operations.take(lab, record);
    }
    this.checker.take(records);
    this.exports?.take(records, lab.world);
    if (this.#trace === null || records.length === 0) return;
    writeSync(this.#trace, `${records.map((record) => canonicalJson(record)).join('\n')}\n`);
  };
}
