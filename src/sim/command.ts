// Defines the commands that clicks, lessons, randomized tests and console lines issue to the simulation. They are
// recorded in this form, and lab/commands/print-command.ts prints them as console lines. Querying the cluster and
// advancing time are not commands.

import type { ClientsCommand } from './commands/clients.ts';
import type { NetworkCommand } from './commands/network.ts';
import type { NodesCommand } from './commands/nodes.ts';
import type { PdRequestCommand } from './commands/pd.ts';
import type { ReplicaCommand } from './commands/raft.ts';
import type { SettingsCommand } from './commands/settings.ts';

/**
 * Any command. Each group is declared in `sim/commands`, with handlers there, in `lab/commands` and in
 * `projections/topics/commands`.
 */
export type Command =
  | NodesCommand
  | NetworkCommand
  | ReplicaCommand
  | PdRequestCommand
  | ClientsCommand
  | SettingsCommand;

/** Checks for a command that Loom records automatically and that has no console syntax. */
export const isAutomatic = ({ type }: Command): boolean =>
  type === 'upgrade' || type === 'power-cut' || type === 'crash';

/** Checks whether a user can issue this command, as opposed to only Loom or an external program. */
export const isUserIssuable = (command: Command): boolean =>
  !isAutomatic(command) && command.type !== 'outside';
