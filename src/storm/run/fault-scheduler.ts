// Lets a randomized fault test inject faults right after a chosen protocol step, and ends them a little later. Random
// timing alone would rarely hit the few milliseconds between two steps.

import type { Command } from '../../sim/command.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

export type ProtocolStep = JournalRecord['event']['type'];

export class FaultScheduler {
  /** The steps to stop at. */
  wanted: readonly ProtocolStep[] = [];
  /** The first record of a `wanted` step, until `advance` returns it. */
  #reached: JournalRecord | null = null;
  #endings: { readonly at: Micros; readonly node: NodeId | null; readonly command: Command }[] = [];

  note(record: JournalRecord): void {
    if (this.wanted.includes(record.event.type)) this.#reached ??= record;
  }

  /** Advances time, stopping early at a step in `wanted`. Returns that step's record, or null if none occurred. */
  async advance(
    conductor: Conductor,
    to: Micros,
    alsoStopsIf?: () => boolean,
  ): Promise<JournalRecord | null> {
    const isReached = () => this.#reached !== null || alsoStopsIf?.() === true;
    if (!(await conductor.advance(to, this.wanted.length === 0 ? alsoStopsIf : isReached)))
      return null;
    const reached = this.#reached;
    this.wanted = [];
    this.#reached = null;
    return reached;
  }

  /** Schedules the command that ends a fault. `isStruck(node)` is true until then. */
  endAt(at: Micros, node: NodeId | null, command: Command): void {
    this.#endings.push({ at, node, command });
  }

  isStruck(node: NodeId): boolean {
    return this.#endings.some((ending) => ending.node === node);
  }

  /** Ends the faults whose time is up. */
  async endDue(conductor: Conductor): Promise<void> {
    for (const { at, command } of this.#endings)
      if (at <= conductor.now) await conductor.give(command);
    this.#endings = this.#endings.filter(({ at }) => at > conductor.now);
  }
}
