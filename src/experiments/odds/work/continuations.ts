// Runs the continuations (reruns) from which the Odds screen measures an outcome's odds. Each starts from a checkpoint
// with a new seed, and issues the original run's later commands at their recorded times.

import type { Plain } from '../../../base/plain.ts';
import { writeRecording } from '../../../lab/recording/recording-format.ts';
import { commandsWith } from '../../../lab/what-if/change.ts';
import { fitConversion } from '../../../lab/what-if/conversion.ts';
import { Conductor, type ConductorOptions } from '../../../sim/conductor.ts';
import { actionAround } from '../../../sim/mark.ts';
import { memoryHosts, type MemoryHosts } from '../../../sim/memory-hosts.ts';
import { keyAt, rebase, withoutKeptInputs, type HistoryPosition } from '../../../sim/rebase.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { planOf, type Recording, type TimedCommand } from '../../../sim/recording.ts';
import { replayOn } from '../../../sim/replay.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { counterpartOf, drawnValue, drawsIn } from './draws.ts';
import { outcomeName } from './outcome.ts';
import type { OddsQuestion } from './scan-run.ts';
import type { DrawPoint } from './trace.ts';
import { newWatcher, resultOf, type OutcomeWatcher } from './outcome-watchers.ts';

/**
 * Reruns from every moment use the same seeds, so that noise does not distort the curve. The seeds start high, to stay
 * clear of those that users choose.
 */
const FIRST_SEED = 1_000_001;
const EXTRA_TIME: Micros = 1_000_000;

interface Checkpoint {
  /** The saved simulation state, or null if the cluster has not started yet. */
  readonly saved: Plain | null;
  readonly images: NonNullable<Recording['base']>;
  readonly commands: readonly TimedCommand[];
  readonly watch: OutcomeWatcher;
}

type Listener = Pick<ConductorOptions, 'onRecords' | 'isHashed'>;

async function resume(
  recording: Recording,
  { saved, images, commands }: Checkpoint,
  listener: Listener,
): Promise<{ conductor: Conductor; hosts: MemoryHosts }> {
  const hosts = memoryHosts({ images });
  const options = { hosts, ...planOf(recording), ...listener };
  const starting =
    saved === null ? Conductor.start(options) : Conductor.load(options, saved, commands);
  return { conductor: await starting, hosts };
}

async function advanceCheckpoint(
  recording: Recording,
  from: Checkpoint,
  to: DrawPoint,
): Promise<Checkpoint> {
  if (to.records === 0) return from;
  const watch = from.watch.copy();
  const { conductor, hosts } = await resume(recording, from, {
    onRecords: (records) => watch.take(records),
  });
  const commands = recording.commands.slice(0, to.commands);
  await replayOn(conductor, { ...recording, commands, end: to }, {});
  return { saved: await conductor.save(), images: hosts.images(), commands, watch };
}

/** Each thread caches the checkpoint at which the search begins, and the one that it used last. */
let cached: { key: string; first: Checkpoint; last: Checkpoint; records: number } | null = null;

async function checkpointAt(question: OddsQuestion, moment: DrawPoint): Promise<Checkpoint> {
  const { recording, hash, outcome } = question;
  const key = [hash, recording.edition, outcomeName(outcome)].join();
  const cacheHit = cached?.key === key ? cached : null;
  if (cacheHit?.records === moment.records) return cacheHit.last;
  const start = {
    saved: null,
    images: recording.base ?? [],
    commands: [],
    watch: newWatcher(outcome, recording),
  };
  const first = cacheHit?.first ?? (await advanceCheckpoint(recording, start, question.first));
  const from = cacheHit !== null && cacheHit.records < moment.records ? cacheHit.last : first;
  const last = await advanceCheckpoint(recording, from, moment);
  cached = { key, first, last, records: moment.records };
  return last;
}

async function fork(
  recording: Recording,
  from: Checkpoint,
  run: number,
  listener: Listener,
): Promise<Conductor> {
  const seed = FIRST_SEED + run;
  const hasStarted = from.saved !== null;
  const source = hasStarted ? recording : { ...recording, seed };
  const { conductor } = await resume(source, from, listener);
  if (hasStarted) await conductor.give({ type: 'reseed', seed });
  return conductor;
}

/** Issues the commands at their recorded times, and runs until `end` or `isDone`. Returns true if any was rejected. */
async function runCommands<Timed extends TimedCommand>(
  conductor: Conductor,
  commands: readonly Timed[],
  end: HistoryPosition,
  {
    isDone = () => false,
    onGiving,
  }: { isDone?: () => boolean; onGiving?: (timed: Timed) => void } = {},
): Promise<boolean> {
  const advanceTo = async (place: HistoryPosition): Promise<boolean> => {
    if (isDone() || (await conductor.advance(place.at - 1, isDone, 'window'))) return false;
    await conductor.advanceBefore(keyAt(place));
    conductor.moveTo(place.at);
    return true;
  };
  let hasSkipped = false;
  for (const timed of commands) {
    // Skip recorded reseeds, which would give all reruns the same random numbers again.
    if (timed.command.type === 'reseed') continue;
    if (timed.at > end.at || !(await advanceTo(timed))) break;
    onGiving?.(timed);
    const result = await conductor.give(withoutKeptInputs(timed.command), { mark: timed.mark });
    hasSkipped ||= !result.ok;
  }
  await advanceTo(end);
  return hasSkipped;
}

/**
 * Adapts the remaining commands that convert the sample keys, because a rerun may have different keys by then. Returns
 * null if the recorded commands work as is, or if no conversion begins before `until`. `moment.commands` and
 * `moment.records` count the commands and journal records before the moment at which the rerun starts.
 */
async function adaptCommands(
  { question: { recording, horizon }, moment, run }: Continuation,
  until: Micros,
): Promise<{ readonly later: TimedCommand[]; readonly hasSkipped: boolean } | null> {
  const { commands, end } = recording;
  const actionStartOf = (index: number): number => actionAround(commands, index).from;
  const isReplaceable = (index: number): boolean => actionStartOf(index) >= moment.commands;
  const next = commands.findIndex(({ mark }, i) => mark?.role === 'convert' && isReplaceable(i));
  if ((commands[actionStartOf(next)]?.at ?? Infinity) > until) return null;
  const seed = FIRST_SEED + run;
  const past = { ...recording, commands: commands.slice(0, moment.commands), end: moment };
  const { replaced, leftOut } = await fitConversion(recording, {
    isReplaceable,
    // Replay from the beginning instead of the checkpoint, because a trial run must also observe the earlier writes.
    async run(replacements, options) {
      const hasStarted = moment.records > 0;
      const source = hasStarted ? past : { ...past, seed, end: null };
      const { conductor } = await rebase(source, null, options);
      if (hasStarted) await conductor.give({ type: 'reseed', seed });
      const later = commandsWith(recording, replacements).slice(moment.commands);
      // Allow extra time after the recording's end, so that a slower key conversion does not count as failed.
      const extendedEnd = { at: (end ?? horizon).at + EXTRA_TIME, after: null };
      await runCommands(conductor, later, extendedEnd, {
        onGiving: ({ index }) => options.onGiving?.(index),
      });
    },
  });
  const later = commandsWith(recording, replaced).slice(moment.commands);
  return replaced.size === 0 ? null : { later, hasSkipped: leftOut.size > 0 };
}

/** A batch of reruns from one moment. `runs` holds their numbers, which start at 0. */
export interface OddsBatch {
  readonly question: OddsQuestion;
  readonly moment: DrawPoint;
  readonly runs: readonly number[];
}

export interface ContinuationResult {
  /** Null if the condition could not be evaluated. */
  readonly holds: boolean | null;
  /** Whether the rerun had to skip a recorded command that no longer applied. */
  readonly hasSkipped: boolean;
}

export async function continueRuns(batch: OddsBatch): Promise<ContinuationResult[]> {
  const { question, moment, runs } = batch;
  const { recording, horizon } = question;
  const checkpoint = await checkpointAt(question, moment);
  const play = async (run: number, later: readonly TimedCommand[]) => {
    const watch = checkpoint.watch.copy();
    const conductor = await fork(recording, checkpoint, run, {
      isHashed: false,
      onRecords: (records) => watch.take(records),
    });
    const hasSkipped = await runCommands(conductor, later, horizon, {
      isDone: () => watch.known !== null,
    });
    const result = resultOf(watch, conductor.now);
    return { holds: result.ok ? result.holds : null, hasSkipped, until: conductor.now };
  };
  const continued: ContinuationResult[] = [];
  for (const run of runs) {
    // Try the recorded commands first. Adapting them is slow, and most outcomes are decided before it is needed.
    const asRecorded = await play(run, recording.commands.slice(moment.commands));
    const adapted = await adaptCommands({ question, moment, run }, asRecorded.until);
    const { holds, hasSkipped } = adapted === null ? asRecorded : await play(run, adapted.later);
    continued.push({ holds, hasSkipped: hasSkipped || adapted?.hasSkipped === true });
  }
  return continued;
}

/** For each rerun, returns the random values that it drew in place of the original draws at the `next` moment. */
export async function redraw(
  job: OddsBatch & { readonly next: DrawPoint },
): Promise<(number | null)[][]> {
  const { question, moment, next } = job;
  const checkpoint = await checkpointAt(question, moment);
  const between = question.recording.commands.slice(moment.commands, next.commands);
  const values: (number | null)[][] = [];
  for (const run of job.runs) {
    const records: JournalRecord[] = [];
    const conductor = await fork(question.recording, checkpoint, run, {
      isHashed: false,
      onRecords: (batch) => records.push(...batch),
    });
    await runCommands(conductor, between, next);
    const others = drawsIn(records.filter(({ at }) => at === next.at));
    const counterparts = next.draws.map((draw) => counterpartOf(draw, next.draws, others));
    values.push(counterparts.map((draw) => (draw === undefined ? null : drawnValue(draw))));
  }
  return values;
}

export type Continuation = Omit<OddsBatch, 'runs'> & { readonly run: number };

/** Returns one continuation as the text of a recording, with its hash. */
export async function recordContinuation({ question, moment, run }: Continuation): Promise<string> {
  const { recording, horizon } = question;
  const conductor = await fork(recording, await checkpointAt(question, moment), run, {});
  const adapted = await adaptCommands({ question, moment, run }, horizon.at);
  const later = adapted?.later ?? recording.commands.slice(moment.commands);
  await runCommands(conductor, later, horizon);
  return writeRecording(conductor.recording(), conductor.hash());
}
