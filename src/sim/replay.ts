// Replays a recorded run. Given the same seed and cluster, issuing each command after the same simulator input (such as a
// message, timer or finished disk write) reproduces the same journal.

import type { Micros } from '../tikv/ids.ts';
import type { Command } from './command.ts';
import type { CommandRefusal } from './commands/refusal.ts';
import { Conductor, type ConductorOptions } from './conductor.ts';
import { compareKeys, justAfter, startOf, type InputKey } from './input-key.ts';
import { planOf, type ClusterStart, type Recording, type TimedCommand } from './recording.ts';

export interface ReplayOptions extends Omit<ConductorOptions, keyof ClusterStart> {
  /** Stop before this key instead of at the recording's end. Later commands are left out. */
  readonly until?: InputKey;
  /** Called periodically with the number of commands completed and the time reached. It may yield to the event loop. */
  readonly onProgress?: (done: { commands: number; at: number }) => void | Promise<void>;
}

/** The virtual time between two calls of `onProgress`. */
const PROGRESS_INTERVAL = 1_000_000;

/** Identifies a recording's command. `number` starts at 1, because it is shown to users. */
interface NumberedCommand {
  readonly number: number;
  readonly type: Command['type'];
}

/** The ways a replay can fail. The error messages for them are in `projections`. */
export type ReplayMismatch =
  | ({ readonly kind: 'differs-before-command' } & NumberedCommand)
  | ({ readonly kind: 'command-refused'; readonly refusal: CommandRefusal } & NumberedCommand)
  | { readonly kind: 'differs-before-end' | 'history-differs' }
  | { readonly kind: 'engine-failed'; readonly error: string };

/** Thrown when a recording does not replay, because it came from another engine version or was edited by hand. */
export class ReplayRefused extends Error {
  override readonly name = 'ReplayRefused';
  readonly misfit: ReplayMismatch;

  constructor(misfit: ReplayMismatch) {
    super(`The recording does not replay: ${JSON.stringify(misfit)}`);
    this.misfit = misfit;
  }
}

/**
 * Returns the conductor at the recording's end, or before `until`. Throws `ReplayRefused` with the number of any command
 * that cannot run at its recorded position.
 */
export async function replay(recording: Recording, options: ReplayOptions): Promise<Conductor> {
  const conductor = await Conductor.start({ ...options, ...planOf(recording) });
  await replayOn(conductor, recording, options);
  return conductor;
}

/** Replays the rest of a recording on a conductor that has already carried out the first commands. */
export async function replayOn(
  conductor: Conductor,
  recording: Recording,
  { until, onProgress }: Pick<ReplayOptions, 'until' | 'onProgress'>,
): Promise<void> {
  const done = conductor.commands.length;
  const run = (to: InputKey, commands: number): Promise<void> =>
    runBefore(conductor, to, (at) => onProgress?.({ commands, at }));
  for (const [i, timed] of recording.commands.entries()) {
    if (i < done) continue;
    const position = timed.after === null ? startOf(timed.at) : justAfter(timed.after);
    if (until !== undefined && compareKeys(position, until) > 0) break;
    await run(position, i);
    const { type } = timed.command;
    moveOrThrow(conductor, timed.at, { kind: 'differs-before-command', number: i + 1, type });
    await reissue(conductor, timed, i + 1);
    await onProgress?.({ commands: i + 1, at: timed.at });
  }
  if (until !== undefined) await run(until, recording.commands.length);
  else if (recording.end !== null) {
    const { at, after } = recording.end;
    await run(after === null ? startOf(0) : justAfter(after), recording.commands.length);
    moveOrThrow(conductor, at, { kind: 'differs-before-end' });
  }
}

/** Runs every input before `to` and reports progress at intervals. Intervals without inputs are skipped. */
export async function runBefore(
  conductor: Conductor,
  to: InputKey,
  onInterval: (at: Micros) => void | Promise<void>,
): Promise<void> {
  for (;;) {
    const stop = startOf((conductor.nextAt() ?? to[0]) + PROGRESS_INTERVAL);
    if (compareKeys(stop, to) >= 0) return conductor.advanceBefore(to);
    await conductor.advanceBefore(stop);
    await onInterval(stop[0]);
  }
}

/** Moves the clock to `at`, or throws `ReplayRefused` with this mismatch if an input is due earlier. */
function moveOrThrow(conductor: Conductor, at: Micros, mismatch: ReplayMismatch): void {
  if ((conductor.nextAt() ?? Infinity) < at) throw new ReplayRefused(mismatch);
  conductor.moveTo(at);
}

async function reissue(
  conductor: Conductor,
  { command, mark }: TimedCommand,
  number: number,
): Promise<void> {
  const result = await conductor.give(command, { mark });
  if (result.ok) return;
  const { refusal } = result;
  throw new ReplayRefused({ kind: 'command-refused', number, type: command.type, refusal });
}

/** A point in a recording, given as a virtual time and optionally a number of journal records. */
export interface Cut {
  readonly at: Micros;
  /** The journal's length at that moment, or null for all records up to `at`. The last record is at or before `at`. */
  readonly records: number | null;
}

/**
 * Returns a conductor at a past moment, with the recording up to that point. An input is never half processed, so if it
 * produced several records and the cut falls among them, all of them are included.
 */
export async function replayTo(
  recording: Recording,
  cut: Cut,
  options: Omit<ReplayOptions, 'until'>,
): Promise<Conductor> {
  const conductor = await Conductor.start({ ...options, ...planOf(recording) });
  await replayOnTo(conductor, recording, cut, options);
  return conductor;
}

/** Like `replayTo`, but on a conductor that has already replayed part of the way. */
export async function replayOnTo(
  conductor: Conductor,
  recording: Recording,
  { at, records }: Cut,
  options: Pick<ReplayOptions, 'onProgress'>,
): Promise<void> {
  await replayBefore(conductor, recording, records === null ? at + 1 : at, options);
  if (records !== null) {
    const due = recording.commands
      .slice(conductor.commands.length)
      .filter((timed) => timed.at === at);
    while (conductor.records < records && (await runNext(conductor, due, at)));
  }
  conductor.moveTo(at);
}

/** Replays every input and command before an instant. */
export function replayBefore(
  conductor: Conductor,
  recording: Recording,
  instant: Micros,
  options: Pick<ReplayOptions, 'onProgress'>,
): Promise<void> {
  const commands = recording.commands.filter(({ at }) => at < instant);
  const before = { ...recording, commands, end: null };
  return replayOn(conductor, before, { ...options, until: startOf(instant) });
}

/** Runs this instant's next command or input, whichever comes first. Returns false if none is left. */
async function runNext(conductor: Conductor, due: TimedCommand[], at: Micros): Promise<boolean> {
  const [next] = due;
  const after = conductor.recording().end?.after ?? null;
  const isDue =
    next !== undefined &&
    (next.after === null || (after !== null && compareKeys(next.after, after) <= 0));
  if (isDue) {
    due.shift();
    conductor.moveTo(at);
    await reissue(conductor, next, conductor.commands.length + 1);
    return true;
  }
  return conductor.nextAt() === at && conductor.step();
}
