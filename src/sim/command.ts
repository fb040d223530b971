// Everything that a click, a scene, a storm or a console line can ask of the simulation. Commands are recorded as this
// data; queries and moving time are not commands. lab/commands/print-command.ts turns them into console lines.

import type { ClientsCommand } from './commands/clients.ts';
import type { NetworkCommand } from './commands/network.ts';
import type { NodesCommand } from './commands/nodes.ts';
import type { AskPd } from './commands/pd.ts';
import type { RaftCommand } from './commands/raft.ts';
import type { SettingsCommand } from './commands/settings.ts';

/** Each family is declared in `sim/commands`, and has one table there, in `lab/commands` and in `projections/topics/commands`. */
export type Command =
  | NodesCommand
  | NetworkCommand
  | RaftCommand
  | AskPd
  | ClientsCommand
  | SettingsCommand;

/** Loom records these commands by itself, and nobody can type them. */
export const isAutomatic = ({ type }: Command): boolean =>
  type === 'upgrade' || type === 'power-cut' || type === 'crash';

/** Loom or an outside program gives the other commands. */
export const isVisitorsCommand = (command: Command): boolean =>
  !isAutomatic(command) && command.type !== 'outside';
