// All commands: the families joined.

import { LONE_PD, type WithPds } from '../state/format.ts';
import { newWorld } from '../state/world.ts';
import { wordsOf } from '../words/line.ts';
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
export const commandMark = (command: Command, world: WithPds = LONE_PD): CommandMark =>
  commandWords(command).mark(command, world);

const NO_WORLD = newWorld();

/** A command's line without what its node was doing then, which may be outdated: `You killed S1`. Null if it has none. */
export function commandText(command: Command, { settings }: WithPds = LONE_PD): string | null {
  const members = { 'pd.members': settings['pd.members'] ?? 1 };
  const world = { ...NO_WORLD, settings: { ...NO_WORLD.settings, ...members } };
  const line = commandWords(command).line(command, world);
  return line === null ? null : wordsOf(line.pieces);
}
