// What people read of each command: a table per family. A command without an entry does not compile.

import type { Command } from '../../../sim/command.ts';
import type { EventLine } from '../wording/event-line.ts';
import type { Circumstances } from '../../state/acts.ts';
import type { WithPds } from '../../state/format.ts';

/** A command in two or three words: it breaks something, mends something, or asks for something. */
export interface CommandMark {
  readonly text: string;
  readonly kind: 'fault' | 'mend' | 'asked';
}

export const breaks = (text: string): CommandMark => ({ text, kind: 'fault' });
export const mends = (text: string): CommandMark => ({ text, kind: 'mend' });
export const asks = (text: string): CommandMark => ({ text, kind: 'asked' });

/**
 * What a line says besides the command itself. A line never sees the world, so that the page can write it again in a
 * lesson's voice. If it needs another fact, add that in given.ts.
 */
export interface Telling extends Circumstances {
  /** Who gave the command, as a sentence begins: `You`, `The lesson`. */
  readonly actor: string;
  readonly isRuleSecret: boolean;
}

/** What a mark needs besides the command itself. */
export type MarkFacts = WithPds & Pick<Circumstances, 'restoresLinks'>;

export interface CommandWords<C> {
  /** Its line in the event list, or null if an event tells it. */
  readonly line: ((command: C, told: Telling) => EventLine) | null;
  readonly mark: (command: C, world: MarkFacts) => CommandMark;
}

export type WordsTable<Type extends Command['type']> = {
  readonly [Each in Type]: CommandWords<Extract<Command, { readonly type: Each }>>;
};
