// Defines the tables that describe commands in words, one per command family. The compiler requires an entry for every
// command.

import { t, type TextPart } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { EventLine } from '../wording/event-line.ts';
import type { Circumstances } from '../../state/acts.ts';
import { nameIn, type WithPds } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { textOfParts } from '../wording/line.ts';

/** A command's two- or three-word label, and whether the command is a fault, a repair or a request. */
export interface CommandMark {
  readonly text: string;
  readonly kind: 'fault' | 'mend' | 'asked';
}

/** The names of what a command acts on, which most of its wordings need. Each is empty if the command has none. */
export interface CommandNames {
  /** `S1` */
  readonly node: string;
  /** `S1 to S2` */
  readonly link: string;
}

export const linkName = (world: WithPds, from: NodeId, to: NodeId): string =>
  t('{from} to {to}', { from: nameIn(world, from), to: nameIn(world, to) });

/**
 * The facts that a line needs besides the command itself. A line never reads the world, so that the page can rewrite it
 * from a lesson's perspective. If it needs another fact, add that in issued-command.ts.
 */
export interface LineFacts extends Circumstances, CommandNames {
  /** Who issued the command, worded to start a sentence: `You`, `The lesson`. */
  readonly actor: string;
  readonly isRuleSecret: boolean;
}

/** The facts that a mark needs besides the command itself. */
export type MarkFacts = WithPds & Pick<Circumstances, 'restoresLinks'>;

/** A line's glyph follows from the command's fault, and its nodes are those that the command names, unless it says otherwise. */
export type CommandLine = TextPart[] | (Partial<EventLine> & Pick<EventLine, 'parts'>);

/** The icons of commands. A button for several commands gets the first one that any of them has. */
export const COMMAND_ICONS = [
  'kill',
  'restart',
  'freeze',
  'cut',
  'add',
  'merge',
  'send',
  'eye',
  'heal',
  'trash',
  'slow',
] as const;

export type CommandIcon = (typeof COMMAND_ICONS)[number];

/** The phrases from which “What if” builds its sentences about a command. */
export interface WhatIfWords {
  /** `the kill` */
  readonly noun: string;
  /** It follows the actor: `kill S1`, `kills S1`. */
  readonly does: string;
  /** It follows “had”: `killed S1`. */
  readonly done: string;
}

/** A verb agrees with who gave the command: “you kill”, but “the lesson kills”. */
export interface WhatIfActor {
  readonly isYou: boolean;
  readonly isRuleSecret: boolean;
}

export interface CommandWords<C> {
  /** The command's line in the event list, or null if another event reports it. */
  readonly line: ((command: C, facts: LineFacts) => CommandLine) | null;
  /** Two or three words, for the timeline and for diagrams. */
  readonly mark: (command: C, world: MarkFacts & CommandNames) => string;
  readonly icon: CommandIcon | ((command: C) => CommandIcon | null) | null;
  /** The clause that Why continues with its effect. `bold` takes the line's bold part, and null the whole line. */
  readonly clause: ((command: C, facts: LineFacts) => string | null) | 'bold' | null;
  /** The label of the button that gives it in a lesson made from a run. Null takes the mark. */
  readonly button: ((command: C, world: World, isOneOfSeveral: boolean) => string) | null;
  /** With null, “What if” quotes its console line. */
  readonly whatIf: ((command: C, names: WhatIfActor & CommandNames) => WhatIfWords | null) | null;
}

/** For a command whose line and mark serve everywhere. */
export const LINE_ONLY = { clause: null, button: null, whatIf: null } as const;

export const boldText = (parts: readonly TextPart[]): string =>
  parts.find(({ tone }) => tone === 'strong')?.text ?? textOfParts(parts);

export type CommandOf<Type> = Extract<Command, { readonly type: Type }>;

export type WordsTable<Type extends Command['type']> = {
  readonly [Each in Type]: CommandWords<CommandOf<Each>>;
};
