// Declares `window.lab`, the API that the page always exposes to scripts. It accepts the same console lines as lessons
// and the command line. The `browser` folder implements it on top of lab.ts.
//
//   const { op } = await lab.run('put ann 43');             // { ok: true, kind: 'command', op: 4, … }
//   await lab.until(`op(${op}).ended`, { within: '5s' });  // { met: true, … }
//   (await lab.state()).clients.c1.ended.at(-1).outcome;
//
// Times are milliseconds of virtual time with up to three decimals, as on the screen; records and the state hold whole
// microseconds. Nothing here throws for bad input: the result says what is wrong and what to do. A live session keeps
// running between awaited calls, whereas time in a stopped one does not advance.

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
   * Runs one console line. A command is recorded and returns immediately, with the number of any operation that it
   * started, without waiting for that operation to end. `wait` advances time and returns when it is over.
   */
  run(line: string): Promise<RunAnswer>;
  /** Advances the simulation one input (such as a message or timer) at a time, until the expression becomes true. */
  until(expression: string, options?: UntilOptions): Promise<UntilAnswer>;
  /** Returns the current virtual time in milliseconds. */
  now(): Promise<number>;
  /** Processes exactly one simulation input, such as a message or timer. */
  step(): Promise<StepAnswer>;
  /** Returns the cluster state that the UI renders, as plain data. `flights` lists in-flight messages, oldest first. */
  state(): Promise<World>;
  /** The records from number `since` onward, or all retained records for 0. `first` is the oldest retained record's number. */
  events(since?: number): Promise<EventsAnswer>;
  /** The journal's fingerprint: sixteen hexadecimal digits. */
  hash(): Promise<string>;
  /** Whether the lab is idle: no operation is in progress, no command is pending, and the newest record has been rendered. */
  idle(): Promise<IdleAnswer>;
  /** The recording as canonical JSON text. */
  export(): Promise<string>;
  /** A client for reads, writes and transactions, modeled on TiKV's own clients (library.md in the manual). */
  readonly client: Client;
  /**
   * Opens a recording, given as JSON text or as data. An invalid one is rejected with the error's location and a
   * suggested fix.
   */
  import(recording: unknown): Promise<ImportAnswer>;
}

/** `differs` is set if the replay diverged from the original run. */
export type ImportAnswer = { readonly ok: true; readonly differs?: Divergence } | Refused;
