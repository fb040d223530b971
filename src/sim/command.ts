// Defines the commands that a click, scene, storm or console line can issue to the simulation. They are recorded in this
// form, and lab/commands/print-command.ts prints them as console lines. Queries and advancing time are not commands.

import type { ClientsCommand } from './commands/clients.ts';
import type { NetworkCommand } from './commands/network.ts';
import type { NodesCommand } from './commands/nodes.ts';
import type { PdRequestCommand } from './commands/pd.ts';
import type { ReplicaCommand } from './commands/raft.ts';
import type { SettingsCommand } from './commands/settings.ts';

/** Each family is declared in `sim/commands`, and has one table there, in `lab/commands` and in `projections/topics/commands`. */
export type Command =
  | NodesCommand
  | NetworkCommand
  | ReplicaCommand
  | PdRequestCommand
  | ClientsCommand
  | SettingsCommand;

/** Loom records these commands by itself, and nobody can type them. */
export const isAutomatic = ({ type }: Command): boolean =>
  type === 'upgrade' || type === 'power-cut' || type === 'crash';

/** The other commands are issued only by Loom or by an outside program. */
export const isUserIssuable = (command: Command): boolean =>
  !isAutomatic(command) && command.type !== 'outside';
