// All commands: the families joined.

import type { Command } from '../../../sim/command.ts';
import type { GivenCommand } from '../../state/acts.ts';
import { LONE_PD } from '../../state/format.ts';
import type { EventLine } from '../wording/event-line.ts';
import { textOfParts } from '../wording/line.ts';
import { OWN_VOICE } from '../wording/voice.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { pd } from './pd.ts';
import { raft } from './raft.ts';
import { settings } from './settings.ts';
import type { CommandMark, CommandWords, MarkFacts, WordsTable } from './table.ts';
import { t } from '../../../language/translate.ts';
import { requestWords } from '../clients/request-words.ts';
import { giverOf } from './given.ts';

const COMMANDS: WordsTable<Command['type']> = {
  ...nodes,
  ...network,
  ...raft,
  ...pd,
  ...clients,
  ...settings,
};

/** An entry fits its own command, which the compiler cannot see in a look-up. */
const commandWords = ({ type }: Command): CommandWords<Command> =>
  COMMANDS[type] as unknown as CommandWords<Command>;

/** A command in two or three words. */
export const commandMark = (command: Command, world: MarkFacts = LONE_PD): CommandMark =>
  commandWords(command).mark(command, world);

/** A command's line in the event list, or null if an event tells it. */
export function commandLine(given: GivenCommand, voice = OWN_VOICE): EventLine | null {
  const { command } = given;
  const actor = giverOf(given, voice);
  const telling = { ...given, actor, isRuleSecret: voice.isRuleSecret };
  const line = commandWords(command).line?.(command, telling);
  return line === undefined ? null : { ...line, act: { type: 'command', given } };
}

/** The same as plain text: `You killed S1`. */
export function commandText(given: GivenCommand, voice = OWN_VOICE): string | null {
  const line = commandLine(given, voice);
  return line === null ? null : textOfParts(line.parts);
}

/** The same as a clause inside another sentence, with any subject: `we killed S1`. */
export function commandClause(given: GivenCommand, actor: string): string {
  const telling = { ...given, actor, isRuleSecret: false };
  return textOfParts(commandWords(given.command).line?.(given.command, telling).parts ?? []);
}

/** The event list shows only a request's results, so the request itself is worded here. */
export const askedWords = (command: Command): string =>
  command.type === 'request'
    ? t('{client} asks to {operation}', {
        client: command.client,
        operation: requestWords(command.request),
      })
    : '';
