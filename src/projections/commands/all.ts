// All commands: the families joined.

import type { WithNodes } from '../state/format.ts';
import type { Command } from '../../sim/command.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { pd } from './pd.ts';
import { raft } from './raft.ts';
import { settings } from './settings.ts';
import type { CommandMark, CommandWords, WordsTable } from './table.ts';

const COMMANDS: WordsTable<Command['type']> = {
  ...nodes,
  ...network,
  ...raft,
  ...pd,
  ...clients,
  ...settings,
};

/** An entry fits its own command, which the compiler cannot see in a look-up. */
export const commandWords = ({ type }: Command): CommandWords<Command> =>
  COMMANDS[type] as unknown as CommandWords<Command>;

/** A command in two or three words. */
export const commandMark = (command: Command, world: WithNodes = { nodes: {} }): CommandMark =>
  commandWords(command).mark(command, world);
