// Describes any command in words, by combining the wording tables of all command families.

import type { Command } from '../../../sim/command.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { GivenCommand } from '../../state/acts.ts';
import { nameIn, type WithPds, capital, LONE_PD } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import type { EventLine } from '../wording/event-line.ts';
import { textOfParts } from '../wording/line.ts';
import { OWN_VOICE, type Voice } from '../wording/voice.ts';
import { clients } from './clients.ts';
import { network } from './network.ts';
import { nodes } from './nodes.ts';
import { pd } from './pd.ts';
import { raft } from './raft.ts';
import { settings } from './settings.ts';
import {
  linkName,
  type CommandNames,
  boldText,
  type CommandIcon,
  type CommandMark,
  type CommandWords,
  type MarkFacts,
  type Telling,
  type WhatIfVoice,
  type WhatIfWords,
  type WordsTable,
} from './table.ts';
import { t } from '../../../language/translate.ts';
import { requestWords } from '../clients/request-words.ts';
import { givenEarlier, type LaterWorld, giverOf } from './given.ts';
import { faultOf, nodesOf } from '../../../sim/commands/all.ts';

const COMMANDS: WordsTable<Command['type']> = {
  ...nodes,
  ...network,
  ...raft,
  ...pd,
  ...clients,
  ...settings,
};

/** The compiler cannot tell from a lookup that each entry matches its own command type. */
const commandWords = ({ type }: Command): CommandWords<Command> =>
  COMMANDS[type] as unknown as CommandWords<Command>;

const namesOf = (command: Command, world: WithPds): CommandNames => ({
  node: 'node' in command && command.node ? nameIn(world, command.node) : '',
  link:
    'from' in command && command.from && command.to
      ? linkName(world, command.from, command.to)
      : '',
});

const MARK_KINDS = { break: 'fault', repair: 'mend', steer: 'asked' } as const;

function markKind(command: Command, { restoresLinks }: MarkFacts): CommandMark['kind'] {
  if (restoresLinks) return 'mend';
  const fault = faultOf(command);
  return fault === null ? 'asked' : MARK_KINDS[fault.does];
}

/** Labels a command in two or three words. */
export function commandMark(command: Command, world: MarkFacts = LONE_PD): CommandMark {
  const kind = markKind(command, world);
  // A trap is only a plan. The client's death gets the mark of a fault.
  const isPlan = kind === 'fault' && faultOf(command)?.kind === 'trap';
  const text = commandWords(command).mark(command, { ...world, ...namesOf(command, world) });
  return { text, kind: isPlan ? 'asked' : kind };
}

/** The mark of a command that `world` has already folded. Only a world can tell a repair of a link from a fault. */
export const earlierMark = (world: LaterWorld, at: Micros, command: Command): CommandMark =>
  commandMark(command, givenEarlier(world, { at, command }));

function glyphOf(given: GivenCommand): EventLine['glyph'] {
  const kind = markKind(given.command, given);
  if (kind !== 'mend') return kind === 'fault' ? 'fault' : 'start';
  const starts = ['power', 'pause', 'rule'].includes(faultOf(given.command)?.kind ?? '');
  return starts ? 'start' : 'heal';
}

function lineOf(given: GivenCommand, telling: Telling): EventLine | null {
  const { command } = given;
  const line = commandWords(command).line?.(command, telling);
  if (line === undefined) return null;
  const usual = { glyph: glyphOf(given), family: 'faults', nodes: nodesOf(command) } as const;
  return { ...usual, ...(Array.isArray(line) ? { parts: line } : line) };
}

const tellingOf = (given: GivenCommand, voice: Voice): Telling => ({
  ...given,
  ...namesOf(given.command, given),
  actor: giverOf(given, voice),
  isRuleSecret: voice.isRuleSecret,
});

/** Returns a command's line in the event list, or null if another event reports it. */
export function commandLine(given: GivenCommand, voice = OWN_VOICE): EventLine | null {
  const line = lineOf(given, tellingOf(given, voice));
  return line && { ...line, act: { type: 'command', given } };
}

/** Like `commandLine`, but as plain text: `You killed S1`. */
export function commandText(given: GivenCommand, voice = OWN_VOICE): string | null {
  const line = commandLine(given, voice);
  return line === null ? null : textOfParts(line.parts);
}

/** Like `commandText`, but as a clause with any subject, for use in another sentence: `we killed S1`. */
export function commandClause(given: GivenCommand, actor: string): string {
  const telling = { ...tellingOf(given, OWN_VOICE), actor };
  return textOfParts(lineOf(given, telling)?.parts ?? []);
}

/** The clause that Why uses instead of the command's line. Null if the line serves. */
export function ownClause(given: GivenCommand, voice: Voice): string | null {
  const { clause } = commandWords(given.command);
  if (clause === 'bold') return boldText(commandLine(given, voice)?.parts ?? []);
  return clause?.(given.command, tellingOf(given, voice)) ?? null;
}

export function commandIcon(command: Command): CommandIcon | null {
  const { icon } = commandWords(command);
  return typeof icon === 'function' ? icon(command) : icon;
}

export const commandButton = (command: Command, world: World, isOneOfSeveral: boolean): string =>
  commandWords(command).button?.(command, world, isOneOfSeveral) ??
  capital(commandMark(command, world).text);

export const whatIfWords = (command: Command, voice: WhatIfVoice): WhatIfWords | null =>
  commandWords(command).whatIf?.(command, { ...voice, ...namesOf(command, LONE_PD) }) ?? null;

/** The event list shows only a request's results, so the request itself is worded here. */
export const askedWords = (command: Command): string =>
  command.type === 'request'
    ? t('{client} asks to {operation}', {
        client: command.client,
        operation: requestWords(command.request),
      })
    : '';
