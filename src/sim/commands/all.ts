// Combines the handlers of all command families into one table.

import type { NodeId } from '../../tikv/ids.ts';
import type { Command } from '../command.ts';
import { clients } from './clients.ts';
import type { CommandFault } from './fault.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { pd } from './pd.ts';
import { raft } from './raft.ts';
import { settings } from './settings.ts';
import type { CommandHandler, CommandTable } from './table.ts';

const COMMANDS: CommandTable<Command> = {
  ...nodes,
  ...network,
  ...raft,
  ...pd,
  ...clients,
  ...settings,
};

/** Each handler matches its own command type, but TypeScript cannot infer that through the lookup. */
export const handlerOf = ({ type }: Command): CommandHandler<Command> =>
  COMMANDS[type] as unknown as CommandHandler<Command>;

/** The nodes that a command names, which must exist. */
export const nodesOf = (command: Command): readonly NodeId[] => handlerOf(command).nodes(command);

export const faultOf = (command: Command): CommandFault | null =>
  handlerOf(command).fault?.(command) ?? null;
