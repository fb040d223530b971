// What the simulation knows of each command: a table per family. A command without an entry does not compile.

import type { NodeId } from '../../tikv/ids.ts';
import type { Hosts } from '../host.ts';
import type { Marked } from '../mark.ts';
import type { Missable } from '../node-lifecycle.ts';
import type { RecordId } from '../record-id.ts';
import type { Simulation, AnyCommand } from '../simulation.ts';
import type { CommandFault } from './fault.ts';
import type { Refusal } from './refusal.ts';
import type { Refusing } from './refusing.ts';

export interface GiveOptions extends Marked {
  /** For a power cut: the hosts that run the nodes from now on. */
  readonly swap?: () => Promise<Hosts>;
}

export interface CommandHandler<C> {
  /** The nodes that it names. */
  readonly nodes: (command: C) => readonly NodeId[];
  /**
   * Whether `standingFaults` must replay it for a cluster that continues from its disks. That is false if a power cut
   * ends its effect, as with a pause, or if the disks or the cluster's configuration keep the effect.
   */
  readonly lasts: boolean;
  /** What it breaks, repairs or steers. Null for work and administration. */
  readonly fault: ((command: C) => CommandFault) | null;
  /** Why it cannot be done now; null if it can. The nodes that it names are all there. */
  readonly refusal: (command: C, world: Refusing) => Refusal | null;
  /** Does it, and tells the journal. Gives the number of the operation that it begins; null: it begins none. */
  readonly carryOut: (sim: Simulation, command: C, options: GiveOptions) => Promise<number | null>;
}

export type CommandTable<Family extends AnyCommand> = {
  readonly [Each in Family['type']]: CommandHandler<Extract<Family, { readonly type: Each }>>;
};

/** For a command that changes the world around the nodes: the journal tells it first, then what it led to. */
export const told =
  <C extends AnyCommand>(
    change: (
      sim: Simulation,
      command: C,
      of: { readonly cause: RecordId; readonly options: GiveOptions },
    ) => Promise<void> | void,
  ) =>
  async (sim: Simulation, command: C, options: GiveOptions): Promise<null> => {
    const cause = sim.emit({ type: 'command/given', command: asWanted(command), op: null }, null);
    await change(sim, command, { cause, options });
    return null;
  };

/** The command without the nodes that died while starting. The journal reports those deaths when they happen. */
function asWanted({ missed: _missed, ...wanted }: Missable): AnyCommand {
  return wanted;
}

/** For commands that can always be done. */
export const never = (): null => null;
