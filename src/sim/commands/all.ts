// Combines the handlers of all command families into one table.

import type { NodeId } from '../../tikv/ids.ts';
import type { Command } from '../command.ts';
import { clientCommands } from './clients.ts';
import type { CommandFault } from './fault.ts';
import { networkCommands } from './network.ts';
import { nodes } from './nodes.ts';
import { pdCommands } from './pd.ts';
import { raftCommands } from './raft.ts';
import { settingsCommands } from './settings.ts';
import type { CommandHandler, CommandTable } from './table.ts';

const COMMANDS: CommandTable<Command> = {
  ...nodes,
  ...networkCommands,
  ...raftCommands,
  ...pdCommands,
  ...clientCommands,
  ...settingsCommands,
};

/** Each handler matches its own command type, but TypeScript cannot infer that through the lookup. */
export const handlerOf = ({ type }: Command): CommandHandler<Command> =>
  COMMANDS[type] as unknown as CommandHandler<Command>;

/** The nodes that a command names, which must exist. */
export const nodesOf = (command: Command): readonly NodeId[] => handlerOf(command).nodes(command);

export const faultOf = (command: Command): CommandFault | null =>
  handlerOf(command).fault?.(command) ?? null;
