// Rebases a recording: reissues its commands at their recorded times, optionally with one edit. Unlike a replay, a rebase
// does not require each command to come right after the same node input as before, so it still works after an edit, with
// another seed, or on a changed engine. The oldest recordings have no hash, so they are rebased whenever a command comes
// after a different input.

import { must } from '../base/assert.ts';
import type { Micros } from '../tikv/ids.ts';
import type { Command } from './command.ts';
import type { CommandRefusal } from './commands/refusal.ts';
import { Conductor } from './conductor.ts';
import { compareKeys, justAfter, startOf, type InputKey } from './input-key.ts';
import { userCommandIndexes, actionAround } from './mark.ts';
import { memoryHosts } from './memory-hosts.ts';
import { planOf, type Recording, type TimedCommand } from './recording.ts';
import { runBefore, type ReplayOptions } from './replay.ts';

/**
 * One change to a recording. `index` is zero-based. A moved or added command goes after any others at the same time.
 * Removing a command removes its whole user action. Moving one moves the action, except for its setup commands.
 */
export type RecordingEdit =
  | { readonly type: 'remove'; readonly index: number }
  | { readonly type: 'move'; readonly index: number; readonly at: Micros }
  | { readonly type: 'add'; readonly command: Command; readonly at: Micros };

/** A command that the cluster refused during the rebase. */
export interface DroppedCommand {
  /** The command's index in the original recording, or null if the edit added it. */
  readonly index: number | null;
  readonly at: Micros;
  readonly command: Command;
  readonly refusal: CommandRefusal;
}

export interface RebaseResult {
  /** The new recording, with only the accepted commands. Replaying it produces `hash`. */
  readonly recording: Recording;
  readonly hash: string;
  readonly dropped: readonly DroppedCommand[];
  /** True if every command, and the end of the recording, came right after the same node input as in the original run. */
  readonly fits: boolean;
  /** The cluster at the end of the new history. */
  readonly conductor: Conductor;
}

export interface RebaseOptions extends Partial<Omit<ReplayOptions, 'until'>> {
  /** Called just before each command is issued. */
  readonly onGiving?: (index: DroppedCommand['index']) => void;
}

/** The fields that show whether a history matches the recorded one. */
export type RebaseCheck = Pick<RebaseResult, 'hash' | 'dropped' | 'fits'>;

/** The position in a history of a command, or of the recording's end. */
export type HistoryPosition = Pick<TimedCommand, 'at' | 'after'>;
type IndexedCommand = TimedCommand & Pick<DroppedCommand, 'index'>;

/**
 * Runs the recording to its end with `edit` applied. If the recording matches this engine, the journal is unchanged up to
 * the edit. The result depends only on `recording` and `edit`; the options only choose hosts and listeners.
 */
export async function rebase(
  recording: Recording,
  edit: RecordingEdit | null = null,
  options: RebaseOptions = {},
): Promise<RebaseResult> {
  const { hosts = memoryHosts({ images: recording.base ?? [] }) } = options;
  const conductor = await Conductor.start({ ...options, hosts, ...planOf(recording) });
  return rebaseOn(conductor, recording, edit, options);
}

/** Like `rebase`, but on a conductor that has already run part of the recording before the edit. */
export async function rebaseOn(
  conductor: Conductor,
  recording: Recording,
  edit: RecordingEdit | null,
  { onProgress, onGiving }: Pick<RebaseOptions, 'onProgress' | 'onGiving'>,
): Promise<RebaseResult> {
  const before = conductor.commands.length;
  const commands = edited(recording.commands, edit);
  const dropped: DroppedCommand[] = [];
  let fits = true;
  const goTo = async (position: HistoryPosition, done: number): Promise<void> => {
    await runBefore(conductor, keyAt(position), (at) => onProgress?.({ commands: done, at }));
    if (!arriveAt(conductor, position)) fits = false;
  };
  for (const [done, { index, at, after, command, mark }] of commands.entries()) {
    if (done < before) continue;
    await goTo({ at, after }, done);
    onGiving?.(index);
    const result = await conductor.give(command, { mark });
    if (!result.ok) dropped.push({ index, at, command, refusal: result.refusal });
    await onProgress?.({ commands: done + 1, at });
  }
  if (recording.end !== null) await goTo(recording.end, commands.length);
  return { recording: conductor.recording(), hash: conductor.hash(), dropped, fits, conductor };
}

/** The input key to run up to before issuing a command. `after` only orders it among the inputs at the same instant. */
export const keyAt = ({ at, after }: HistoryPosition): InputKey =>
  after?.[0] === at ? justAfter(after) : startOf(at);

/** Moves the clock to `at`, once all earlier inputs have run. Returns whether the last input was the expected one (`after`). */
export function arriveAt(conductor: Conductor, { at, after }: HistoryPosition): boolean {
  conductor.moveTo(at);
  const last = conductor.position.after;
  return after === null || (last !== null && compareKeys(last, after) === 0);
}

function edited(original: readonly TimedCommand[], edit: RecordingEdit | null): IndexedCommand[] {
  const commands = original.map((timed, index): IndexedCommand => ({ ...timed, index }));
  if (edit === null) return commands;
  if (edit.type === 'add')
    return inserted(commands, edit.at, [{ ...edit, after: null, index: null }]);
  must(commands[edit.index], `command ${edit.index + 1}`);
  if (edit.type === 'remove') {
    const { from, to } = actionAround(commands, edit.index);
    return commands.toSpliced(from, to - from);
  }
  const part = userCommandIndexes(commands, edit.index);
  const moved = commands
    .filter((_, index) => part.includes(index))
    .map(({ command, index, mark }, i): IndexedCommand => {
      const { continues: _, ...first } = mark ?? {};
      const timed = { at: edit.at, after: null, command: withoutKeptInputs(command), index };
      return mark === undefined ? timed : { ...timed, mark: i === 0 ? first : mark };
    });
  const others = commands.filter((_, index) => !part.includes(index));
  return inserted(others, edit.at, moved);
}

function inserted(
  commands: readonly IndexedCommand[],
  time: Micros,
  added: readonly IndexedCommand[],
): IndexedCommand[] {
  const before = commands.filter(({ at }) => at <= time);
  return [...before, ...added, ...commands.slice(before.length)];
}

/** Clears a crash's `kept` (how far each disk got), which is no longer valid once the crash is moved to another time. */
export function withoutKeptInputs(command: Command): Command {
  if (command.type === 'power-cut') return { ...command, kept: [] };
  return command.type === 'crash' ? { ...command, kept: null } : command;
}
