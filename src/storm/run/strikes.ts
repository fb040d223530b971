// Faults that hit right after a chosen step of a protocol, and that end on their own a little later. Random timing rarely finds
// the few milliseconds between two steps.

import type { Command } from '../../sim/command.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

export type Step = JournalRecord['event']['type'];

export class Strikes {
  /** The steps to stop at. */
  wanted: readonly Step[] = [];
  #reached: JournalRecord | null = null;
  #endings: { readonly at: Micros; readonly node: NodeId | null; readonly command: Command }[] = [];

  note(record: JournalRecord): void {
    if (this.wanted.includes(record.event.type)) this.#reached ??= record;
  }

  /** Moves time, and stops early at a wanted step. Returns that step's record, or null if no node took it. */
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

  /** Schedules the command that ends a strike. `isStruck` reports `node` until then. */
  endAt(at: Micros, node: NodeId | null, command: Command): void {
    this.#endings.push({ at, node, command });
  }

  isStruck(node: NodeId): boolean {
    return this.#endings.some((ending) => ending.node === node);
  }

  /** Ends the strikes whose time is up. */
  async endDue(conductor: Conductor): Promise<void> {
    for (const { at, command } of this.#endings)
      if (at <= conductor.now) await conductor.give(command);
    this.#endings = this.#endings.filter(({ at }) => at > conductor.now);
  }
}
