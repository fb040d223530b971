// `window.lab`: the page's end of the lab, always there. The same words as in scenes and on the command line. The page
// keeps this promise (browser); the lab behind it is lab.ts.
//
//   const { op } = await lab.run('put ann 43');             // { ok: true, kind: 'command', op: 4, … }
//   await lab.until(`op(${op}).ended`, { within: '5s' });  // { met: true, … }
//   (await lab.state()).clients.c1.ended.at(-1).outcome;
//
// Times are milliseconds of virtual time with up to three decimals, as on the screen; records and the state hold whole
// microseconds. Nothing here throws for bad input: an answer says what is wrong and what to do. A live session goes on
// while you look; in a stopped one, time stands still between awaited calls.

import type { Divergence } from '../recording/divergence.ts';
import type { Refused } from '../verbs/refusals.ts';
import type { Client } from './client.ts';
import type { World } from '../../projections/state/world.ts';
import type {
  EventsAnswer,
  IdleAnswer,
  LabVersion,
  RunAnswer,
  StepAnswer,
  UntilAnswer,
  UntilOptions,
} from '../verbs/answers.ts';

export interface PageLab {
  readonly version: LabVersion;
  /**
   * Runs one console line. A command is recorded and answered at once, with the operation's number if it started one;
   * the answer does not wait for the operation to end. `wait` moves time and answers when it is over.
   */
  run(line: string): Promise<RunAnswer>;
  /** Moves time one input after another, and stops directly after the input that makes the expression true. */
  until(expression: string, options?: UntilOptions): Promise<UntilAnswer>;
  /** Milliseconds of virtual time. */
  now(): Promise<number>;
  /** Runs exactly one input. */
  step(): Promise<StepAnswer>;
  /** What is true now: the world that the screen is drawn from, as plain data. `flights` is a list, oldest first. */
  state(): Promise<World>;
  /** The records from number `since` on (0: all that are kept). `first` is the number of the oldest one kept. */
  events(since?: number): Promise<EventsAnswer>;
  /** The journal's fingerprint: sixteen hexadecimal digits. */
  hash(): Promise<string>;
  /** Whether nothing is left to wait for: no operation open, no command pending, the newest record drawn. */
  idle(): Promise<IdleAnswer>;
  /** The recording as canonical JSON text. */
  export(): Promise<string>;
  /** Reads, writes and transactions for programs, in the shape of TiKV's own clients (library.md in the manual). */
  readonly client: Client;
  /** Opens a recording, as JSON text or as data. Refused as a whole, with place and remedy, where anything in it is wrong. */
  import(recording: unknown): Promise<ImportAnswer>;
}

/** `differs` is there if the recording replayed to another history than its maker's. */
export type ImportAnswer = { readonly ok: true; readonly differs?: Divergence } | Refused;
