// Runs the judges over every record of the page's cluster, and reports violations. While a rule is switched off, time
// moves one input at a time, so that it can stop directly after a violation. (determinism.md#single-steps)
//
// The first screen's cluster starts before the judges' code has arrived. Its records wait here, and are judged then.

import { must } from '../../base/assert.ts';
import type { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { sameId } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Objection } from '../protocol/session-types.ts';

function witnessesOf({ witnesses }: Violation, known: readonly JournalRecord[]): JournalRecord[] {
  const found = witnesses.map((id) => known.findLast((record) => sameId(record.id, id)));
  return found.filter((record) => record !== undefined);
}

/** A cluster must not run on without its judges beyond this many records. */
const UNJUDGED_MAX = 50_000;

export class Judging {
  readonly #newMonitor: () => InvariantMonitor | null;
  #monitor: InvariantMonitor | null = null;
  #unjudged: JournalRecord[] = [];
  readonly #broken = new Set<string>();
  #violations: readonly Objection[] = [];

  /** `newMonitor` returns null until the judges' code has arrived. */
  constructor(newMonitor: () => InvariantMonitor | null) {
    this.#newMonitor = newMonitor;
  }

  get #bench(): InvariantMonitor | null {
    return (this.#monitor ??= this.#newMonitor());
  }

  /** For a structured clone. */
  save() {
    const { violations } = this;
    const bench = this.#bench?.save() ?? null;
    return { bench, unjudged: this.#unjudged, broken: [...this.#broken], violations };
  }

  /** For judges that have seen nothing yet. */
  load({ bench, unjudged, broken, violations }: ReturnType<Judging['save']>): void {
    if (bench !== null) must(this.#bench, 'the judges').load(bench);
    this.#unjudged = [...unjudged];
    for (const rule of broken) this.#broken.add(rule);
    this.#violations = violations;
  }

  /** The violations so far, oldest first, at most one per judge. It is a new array whenever it has grown. */
  get violations(): readonly Objection[] {
    return this.#violations;
  }

  /** A rule is broken on purpose. */
  get onGuard(): boolean {
    return this.#broken.size > 0;
  }

  /** Time must not move until the judges are there. */
  get needsJudges(): boolean {
    return this.#bench === null && (this.onGuard || this.#unjudged.length > UNJUDGED_MAX);
  }

  /**
   * The next records of the journal, in order and without a gap; `kept` gives the newest ones, these among them. True: a
   * promise was broken in them.
   */
  take(records: readonly JournalRecord[], kept: () => readonly JournalRecord[]): boolean {
    for (const { event } of records) {
      if (event.type === 'world/started')
        for (const rule of event.cluster.broken ?? []) this.#broken.add(rule);
      if (event.type !== 'command/given') continue;
      const { command } = event;
      if (command.type !== 'mutate' && command.type !== 'write-rule') continue;
      // Untranslated: it is a key of a set.
      const [name, isOn] =
        command.type === 'mutate'
          ? [command.rule, command.on]
          : [`written ${command.rule}`, command.text !== null];
      if (isOn) this.#broken.add(name);
      else this.#broken.delete(name);
    }
    const found = this.#observe(records);
    if (found.length === 0) return false;
    const known = kept();
    const objections = found.map((violation) => {
      return { violation, witnesses: witnessesOf(violation, known) };
    });
    this.#violations = [...this.#violations, ...objections];
    return true;
  }

  #observe(records: readonly JournalRecord[]): Violation[] {
    const bench = this.#bench;
    if (bench !== null && this.#unjudged.length === 0) return bench.observe(records);
    for (const record of records) this.#unjudged.push(record);
    return bench?.observe(this.#unjudged.splice(0)) ?? [];
  }
}
