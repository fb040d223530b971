// What a playground and the tabs that follow it say to each other, as JSON over a WebSocket. A tab replays the commands
// in its own copy of the cluster. It asks for each stretch, so the playground keeps nothing for a tab that lags.

import * as v from 'valibot';
import type { Command } from '../../sim/command.ts';
import type { Plan, Recording, TimedCommand } from '../../sim/recording.ts';
import type { RunAnswer } from '../verbs/answers.ts';

export interface PlaygroundStatus {
  /** PD's address, such as `127.0.0.1:2379`. */
  readonly pd: string;
  /** Open connections to PD. */
  readonly programs: number;
  readonly paused: boolean;
}

/** The next commands of a segment, and the place up to which they are complete. */
export interface FeedStretch {
  readonly type: 'stretch';
  readonly commands: readonly TimedCommand[];
  readonly end: NonNullable<Recording['end']>;
  /** The playground's hash at `end`. Null if the playground is already farther. */
  readonly hash: string | null;
  /** How far the playground's clock is ahead of `end`, in microseconds. */
  readonly ahead: number;
}

/** A segment begins. `skipped` counts the commands of the last one that this tab never asked for. */
export interface FeedSegment {
  /** The name of a segment on the wire. */
  readonly type: 'history';
  readonly plan: Plan;
  readonly skipped: number;
}

export type FromPlayground =
  | { readonly type: 'status'; readonly status: PlaygroundStatus; readonly mayCommand: boolean }
  | FeedSegment
  | FeedStretch
  /** The tab shows the answer once its copy has reached `records`. */
  | {
      readonly type: 'answer';
      readonly id: number;
      readonly answer: RunAnswer;
      readonly records: number;
    };

const ORDER = v.variant('type', [
  // The lab's gate checks the rest of a command.
  v.object({
    type: v.literal('give'),
    command: v.custom<Command>((value) => v.is(v.looseObject({ type: v.string() }), value)),
  }),
  v.object({ type: v.literal('pause'), on: v.boolean() }),
  v.object({ type: v.literal('step') }),
]);

const FROM_TAB = v.variant('type', [
  v.object({ type: v.literal('next') }),
  v.object({ type: v.literal('order'), id: v.number(), order: ORDER }),
]);

// These are written out, because the package's public types reach this file and must not need valibot.
export type FeedOrder =
  | { readonly type: 'give'; readonly command: Command }
  | { readonly type: 'pause'; readonly on: boolean }
  | { readonly type: 'step' };
export type FromTab =
  | { readonly type: 'next' }
  | { readonly type: 'order'; readonly id: number; readonly order: FeedOrder };

/** Null if the text is not a message of a tab. */
export function readFromTab(text: string): FromTab | null {
  try {
    return v.parse(FROM_TAB, JSON.parse(text));
  } catch {
    return null;
  }
}

/** The most bytes in one message from a tab. */
export const TAB_MESSAGE_MAX = 1024 * 1024;

/** A cluster that runs elsewhere, of which a lab has a copy. Commands go there, and time comes from there. */
export interface Upstream {
  give(command: Command): Promise<RunAnswer>;
  step(): Promise<boolean>;
  /** Resolves once the copy has moved on, or might have. */
  more(): Promise<void>;
  /** Makes `more` resolve, even though nothing has happened. */
  wake(): void;
}
