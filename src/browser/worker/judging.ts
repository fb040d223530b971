// Runs the judges (invariant checkers) on every record of the page's cluster, and reports violations. While a protocol
// rule is disabled, time advances one input at a time, so that it can stop right after a violation.
// (determinism.md#single-steps) The first screen's cluster starts before the judges' code has loaded, so its records are
// buffered here until then.

import { must } from '../../base/assert.ts';
import type { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Violation } from '../../sim/judges/judge.ts';
import { sameId } from '../../sim/record-id.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ProvenViolation } from '../protocol/session-types.ts';

function witnessesOf({ witnesses }: Violation, known: readonly JournalRecord[]): JournalRecord[] {
  const found = witnesses.map((id) => known.findLast((record) => sameId(record.id, id)));
  return found.filter((record) => record !== undefined);
}

/** The maximum number of records that the cluster may produce before the invariant checkers have loaded. */
const UNJUDGED_MAX = 50_000;

export class Judging {
  readonly #newMonitor: () => InvariantMonitor | null;
  #monitor: InvariantMonitor | null = null;
  #unjudged: JournalRecord[] = [];
  /** The names of the protocol rules that are switched off or replaced. */
  readonly #broken = new Set<string>();
  #violations: readonly ProvenViolation[] = [];

  /** `newMonitor` returns null until the invariant checkers' code has loaded. */
  constructor(newMonitor: () => InvariantMonitor | null) {
    this.#newMonitor = newMonitor;
  }

  get #loadedMonitor(): InvariantMonitor | null {
    return (this.#monitor ??= this.#newMonitor());
  }

  /** Returns the current state in a form that survives a structured clone. */
  save() {
    const { violations } = this;
    const bench = this.#loadedMonitor?.save() ?? null;
    return { bench, unjudged: this.#unjudged, broken: [...this.#broken], violations };
  }

  /** Restores a saved state. Call this only before any records have been checked. */
  load({ bench, unjudged, broken, violations }: ReturnType<Judging['save']>): void {
    if (bench !== null) must(this.#loadedMonitor, 'the judges').load(bench);
    this.#unjudged = [...unjudged];
    for (const rule of broken) this.#broken.add(rule);
    this.#violations = violations;
  }

  /** The violations so far, oldest first, at most one per invariant. The array is replaced whenever one is added. */
  get violations(): readonly ProvenViolation[] {
    return this.#violations;
  }

  /** Whether a protocol rule has been switched off or replaced. */
  get hasBrokenRule(): boolean {
    return this.#broken.size > 0;
  }

  /** Whether the simulation must pause until the invariant checkers' code has loaded. */
  get needsJudges(): boolean {
    return (
      this.#loadedMonitor === null && (this.hasBrokenRule || this.#unjudged.length > UNJUDGED_MAX)
    );
  }

  /**
   * Checks the next journal records, which must be in order and without gaps, and returns true on a violation. `kept`
   * returns the newest records, including these.
   */
  take(records: readonly JournalRecord[], kept: () => readonly JournalRecord[]): boolean {
    for (const { event } of records) {
      if (event.type === 'world/started')
        for (const rule of event.cluster.broken ?? []) this.#broken.add(rule);
      if (event.type !== 'command/given') continue;
      const { command } = event;
      if (command.type !== 'mutate' && command.type !== 'write-rule') continue;
      // Untranslated: it is only used as a set key.
      const name = command.type === 'mutate' ? command.rule : `written ${command.rule}`;
      const isBroken = command.type === 'mutate' ? command.on : command.text !== null;
      if (isBroken) this.#broken.add(name);
      else this.#broken.delete(name);
    }
    const found = this.#observe(records);
    if (found.length === 0) return false;
    const known = kept();
    const proven = found.map((violation) => ({
      violation,
      witnesses: witnessesOf(violation, known),
    }));
    this.#violations = [...this.#violations, ...proven];
    return true;
  }

  #observe(records: readonly JournalRecord[]): Violation[] {
    const monitor = this.#loadedMonitor;
    if (monitor !== null && this.#unjudged.length === 0) return monitor.observe(records);
    for (const record of records) this.#unjudged.push(record);
    return monitor?.observe(this.#unjudged.splice(0)) ?? [];
  }
}
