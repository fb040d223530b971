// Runs long jobs for the page in background threads: turning a run into a lesson or demo, checking drafts, building
// handouts, testing students' rules, and searching storms (random fault runs) for a reproduction.

import type { Exercise } from '../../exercises/exercise.ts';
import type { RefereeProgress } from '../../exercises/verdict.ts';
import type { RecordingFile } from '../../lab/recording/recording-format.ts';
import type { handoutOf } from '../../scenes/handout.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import type { LessonProgress } from '../../scenes/from-run/reenact.ts';
import type { LessonOptions } from '../../scenes/from-run/scene-from-run.ts';
import type { Recording } from '../../sim/recording.ts';
import type { SearchProgress } from '../../storm/shrink/find-reproduction.ts';
import type { ReproductionAnswer } from '../../storm/shrink/reproduction-answer.ts';
import { startConductor } from '../worker/conductor-thread.ts';
import type { ReplayCalls, RuleTestResult } from '../protocol/replay-calls.ts';
import { connect } from '../protocol/rpc.ts';

/** Turns a recorded run into a lesson, in a background thread (scenes/from-run/scene-from-run.ts). */
export const sceneOfRun = (
  recording: Recording,
  options: LessonOptions,
  onProgress: (progress: LessonProgress) => void,
  signal: AbortSignal,
) =>
  withProgress(
    (call) => call.sceneFromRun(recording, options),
    (call) => call.lessonProgress(),
    onProgress,
    signal,
  );

/** Turns a recorded run into a demo, in a background thread (scenes/from-run/demo-from-run.ts). */
export const demoOfRun = (file: RecordingFile, build: string, signal: AbortSignal) =>
  inThread((call) => call.demoFromRun(file, build), signal);

/**
 * Checks a draft lesson in a worker (scenes/draft-check.ts). Returns null if workers are unavailable, because an endless
 * lesson would freeze the page.
 */
export const checkOfDraft = (scene: Scene, signal: AbortSignal) =>
  inThread(async (call, isWorker) => (isWorker ? call.checkDraft(scene) : null), signal);

/** Suggests questions for as many lesson steps as can be played in `ms` of real time (scenes/questions/suggest-questions.ts). */
export const questionsFor = (scene: Scene, ms: number, signal: AbortSignal) =>
  inThread((call) => call.suggestQuestions(scene, ms), signal);

interface HandoutCallbacks {
  readonly onReady: (scene: Scene, handout: Awaited<ReturnType<typeof handoutOf>>) => void;
  readonly signal: AbortSignal;
}

/** Builds a handout for each lesson in turn (scenes/handout.ts), until the signal is aborted. */
export async function buildHandouts(
  scenes: readonly Scene[],
  { onReady, signal }: HandoutCallbacks,
): Promise<void> {
  const { call, end } = await startReplays();
  try {
    for (const scene of scenes) {
      if (signal.aborted) return;
      onReady(scene, await call.handoutOf(scene));
    }
  } finally {
    end();
  }
}

export type { SearchProgress, ReproductionAnswer, RuleTestResult };

const PROGRESS_MS = 250;

type Call = Awaited<ReturnType<typeof startReplays>>['call'];

/** Runs a long job in its own thread. Aborting the signal ends the job and returns null. */
async function inThread<Answer>(
  work: (call: Call, isWorker: boolean) => Promise<Answer>,
  signal: AbortSignal,
): Promise<Answer | null> {
  if (signal.aborted) return null;
  const aborted = new Promise<null>((done) => signal.addEventListener('abort', () => done(null)));
  const { call, end, isWorker } = await startReplays();
  try {
    return await Promise.race([work(call, isWorker), aborted]);
  } finally {
    // Stop the search explicitly, because without workers it runs in the page's thread, which `end` cannot terminate.
    call.stopReproduction().catch(() => undefined);
    end();
  }
}

/** Controls a job that may start before its result is needed. */
export interface RunAhead {
  readonly signal: AbortSignal;
  /** Resolves once the user is waiting for the result. */
  readonly needed: Promise<void>;
}

/** Like `inThread`, but rejects if aborted. Without workers the job would stall the page, so it starts only once needed. */
export async function aheadInThread<Answer>(
  work: (call: Call) => Promise<Answer>,
  { signal, needed }: RunAhead,
): Promise<Answer> {
  const done = await inThread(async (call, isWorker) => {
    if (!isWorker) await needed;
    return { answer: await work(call) };
  }, signal);
  if (done === null) throw signal.reason;
  return done.answer;
}

/** Like `inThread`, but also polls the thread for its progress. */
async function withProgress<Answer, Progress>(
  work: (call: Call) => Promise<Answer>,
  progressOf: (call: Call) => Promise<Progress | null>,
  onProgress: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<Answer | null> {
  let isOver = false;
  let timer: ReturnType<typeof setInterval> | undefined;
  const poll = async (call: Call): Promise<void> => {
    const progress = await progressOf(call).catch(() => null);
    if (progress !== null && !signal.aborted && !isOver) onProgress(progress);
  };
  try {
    return await inThread((call) => {
      timer = setInterval(() => void poll(call), PROGRESS_MS);
      return work(call);
    }, signal);
  } finally {
    isOver = true;
    clearInterval(timer);
  }
}

/** Searches for a reproduction of a violation in a background thread. */
export const searchReproduction = (
  { rule, from }: { readonly rule: string; readonly from: number },
  onProgress: (progress: SearchProgress) => void,
  signal: AbortSignal,
): Promise<ReproductionAnswer | null> =>
  withProgress(
    (call) => call.findReproduction(rule, from),
    (call) => call.reproductionProgress(),
    onProgress,
    signal,
  );

/** Tests a student's rule in a background thread (exercises/referee.ts). The result includes the reproduction's diagrams. */
export const testRule = (
  exercise: Exercise,
  text: string,
  onProgress: (progress: RefereeProgress) => void,
  signal: AbortSignal,
): Promise<RuleTestResult | null> =>
  withProgress(
    (call) => call.testRule(exercise, text),
    (call) => call.ruleProgress(),
    onProgress,
    signal,
  );

/** Starts a thread that serves `ReplayCalls`. The caller must end it. */
export async function startReplays() {
  const thread = await startConductor();
  const caller = connect<ReplayCalls>(thread.port);
  void thread.ended.then((reason) => caller.fail(new Error(reason)));
  const end = (): void => {
    caller.abandon();
    thread.end();
  };
  return { call: caller.call, end, isWorker: !(thread.port instanceof MessagePort) };
}
