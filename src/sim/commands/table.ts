// Defines the handler that validates and executes a command. Each command family has a table of handlers, and a missing
// entry is a compile error.

import type { NodeId } from '../../tikv/ids.ts';
import type { Hosts } from '../host.ts';
import type { Marked } from '../mark.ts';
import type { MissableCommand } from '../node-lifecycle.ts';
import type { RecordId } from '../record-id.ts';
import type { Simulation, AnyCommand } from '../simulation.ts';
import type { CommandFault } from './fault.ts';
import type { CommandRefusal } from './refusal.ts';
import type { ValidationContext } from './validation.ts';

export interface IssueOptions extends Marked {
  /** For a power cut, supplies the new hosts (workers and disks) on which the nodes restart. */
  readonly swap?: () => Promise<Hosts>;
}

export interface CommandHandler<C> {
  /** The nodes that the command names. */
  readonly nodes: (command: C) => readonly NodeId[];
  /**
   * Whether `activeFaultCommands` must replay this command when a cluster restarts from its disks. False if a power cut
   * ends the effect, as with a pause, or if the disks or the cluster's configuration already preserve it.
   */
  readonly lasts: boolean;
  /** Describes what the command breaks, repairs or steers. Null for client work and administrative commands. */
  readonly fault: ((command: C) => CommandFault) | null;
  /** Returns why the command cannot run now, or null if it can. All the nodes it names are known to exist. */
  readonly refusal: (command: C, world: ValidationContext) => CommandRefusal | null;
  /** Executes and journals the command. Returns the number of the operation that it starts, or null. */
  readonly carryOut: (sim: Simulation, command: C, options: IssueOptions) => Promise<number | null>;
}

export type CommandTable<Family extends AnyCommand> = {
  readonly [Each in Family['type']]: CommandHandler<Extract<Family, { readonly type: Each }>>;
};

/** Builds an executor for a command that changes the nodes' environment. The command is journaled before its effects. */
export const journaled =
  <C extends AnyCommand>(
    change: (
      sim: Simulation,
      command: C,
      context: { readonly cause: RecordId; readonly options: IssueOptions },
    ) => Promise<void> | void,
  ) =>
  async (sim: Simulation, command: C, options: IssueOptions): Promise<null> => {
    const recorded = withoutMissed(command);
    const cause = sim.emit({ type: 'command/given', command: recorded, op: null }, null);
    await change(sim, command, { cause, options });
    return null;
  };

/** Strips `missed` (the nodes that died while starting) from a command, because those deaths are journaled separately. */
function withoutMissed({ missed: _missed, ...command }: MissableCommand): AnyCommand {
  return command;
}

/** The validator for commands that can always run. */
export const neverRefused = (): null => null;
