// What people read of each command, and what takes it back: a table per family. A command without an entry does not compile.

import type { Command } from '../../sim/command.ts';
import type { EventLine } from '../words/event-line.ts';
import type { WithPds } from '../state/format.ts';
import type { World } from '../state/world.ts';

/** A command in two or three words: it breaks something, mends something, or asks for something. */
export interface CommandMark {
  readonly text: string;
  readonly kind: 'fault' | 'mend' | 'asked';
}

export const breaks = (text: string): CommandMark => ({ text, kind: 'fault' });
export const mends = (text: string): CommandMark => ({ text, kind: 'mend' });
export const asks = (text: string): CommandMark => ({ text, kind: 'asked' });

/** The commands that lead back, in order; or why there are none. Null: nobody would want to take it back. */
export type Back = readonly Command[] | string | null;

export interface CommandWords<C> {
  /** Its line in the list of events; null: something else tells it. `world` is as it was before the command. */
  readonly line: (command: C, world: World) => EventLine | null;
  readonly mark: (command: C, world: WithPds) => CommandMark;
  /** `world` is as it was before the command. */
  readonly back: (command: C, world: World) => Back;
}

export type WordsTable<Type extends Command['type']> = {
  readonly [Each in Type]: CommandWords<Extract<Command, { readonly type: Each }>>;
};

export const notTakenBack = (): null => null;
