// Defines the WebSocket messages between a playground (a simulated cluster that serves real clients) and the browser tabs
// that mirror it. A tab replays the commands in its own copy of the cluster. Tabs pull each batch, so the playground
// buffers nothing for a slow one.

import type { Dialect } from '../../projections/state/dialect.ts';
import * as v from 'valibot';
import type { Command } from '../../sim/command.ts';
import type { ClusterStart, Recording, TimedCommand } from '../../sim/recording.ts';
import type { RunAnswer } from '../verbs/answers.ts';

export interface FeedStatus {
  /** PD's address, such as `127.0.0.1:2379`. */
  readonly pd: string;
  /** The number of open connections to PD. */
  readonly programs: number;
  readonly paused: boolean;
}

/** The next batch of commands. It includes every command up to the position `end`. */
export interface FeedBatch {
  readonly type: 'stretch';
  readonly commands: readonly TimedCommand[];
  readonly end: NonNullable<Recording['end']>;
  /** The playground's hash at `end`, or null if the playground has already moved past it. */
  readonly hash: string | null;
  /** How far the playground's clock is ahead of `end`, in microseconds. */
  readonly ahead: number;
}

/** Tells the tab to start a new segment (a fresh recording). `skipped` counts the commands that it missed in the last one. */
export interface FeedSegment {
  /** The wire protocol calls a segment a `history`. */
  readonly type: 'history';
  readonly plan: ClusterStart;
  /** What lines mean in the playground's console, and so in the tab's. */
  readonly dialect: Dialect;
  readonly skipped: number;
}

export type FromPlayground =
  | { readonly type: 'status'; readonly status: FeedStatus; readonly mayCommand: boolean }
  | FeedSegment
  | FeedBatch
  /** A command's result, which the tab shows once its copy of the journal has reached a length of `records`. */
  | {
      readonly type: 'answer';
      readonly id: number;
      readonly answer: RunAnswer;
      readonly records: number;
    };

/** What a tab can ask the playground to do: issue a command, pause or resume, or take one step. */
const ORDER = v.variant('type', [
  // The lab validates the rest of the command (gate.ts).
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

// Declared by hand instead of inferred from the schemas, so that the package's public types do not depend on valibot.
export type FeedOrder =
  | { readonly type: 'give'; readonly command: Command }
  | { readonly type: 'pause'; readonly on: boolean }
  | { readonly type: 'step' };
export type FromTab =
  | { readonly type: 'next' }
  | { readonly type: 'order'; readonly id: number; readonly order: FeedOrder };

/** Returns null if the text is not a valid message from a tab. */
export function readFromTab(text: string): FromTab | null {
  try {
    return v.parse(FROM_TAB, JSON.parse(text));
  } catch {
    return null;
  }
}

/** The maximum size of a message from a tab, in bytes. */
export const TAB_MESSAGE_MAX = 1024 * 1024;

/** A remote cluster that a lab mirrors. Commands are sent to it, and it controls time. */
export interface Upstream {
  give(command: Command): Promise<RunAnswer>;
  step(): Promise<boolean>;
  /** Resolves once the local copy has advanced, or might have. */
  more(): Promise<void>;
  /** Resolves a pending `more()` early, without any progress. */
  wake(): void;
}
