// Replays runs for the page, in threads that have no cluster: hand-ins to grade, a run that becomes a lesson, and
// storms in search of a story.

import type { Exercise } from '../../exercises/exercise.ts';
import type { RefereeProgress } from '../../exercises/verdict.ts';
import { ungraded, type Grade } from '../../grading/grade.ts';
import type { FoundHandIn } from '../../grading/hand-in.ts';
import type { handoutOf } from '../../scenes/handout.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import type { sceneFromRun } from '../../scenes/scene-from-run.ts';
import type { SearchProgress } from '../../storm/find-story.ts';
import type { StoryAnswer } from '../../storm/tell-story.ts';
import { startConductor } from '../worker/conductor-thread.ts';
import type { ReplayCalls, Tested } from '../protocol/replay-calls.ts';
import { connect } from '../protocol/rpc.ts';

/** More would take memory, not time: phones and laptops have few fast cores. */
export const WORKERS_MAX = 4;

/** Hears of the grade of the run at `index`, as soon as it is there. */
type Told = (index: number, grade: Grade) => void;

/** Grades all of them, and resolves after the last one. An aborted signal ends it early. */
export async function gradeAll(
  found: readonly FoundHandIn[],
  challenges: readonly Scene[],
  { told, signal }: { readonly told: Told; readonly signal: AbortSignal },
): Promise<void> {
  const count = Math.min(WORKERS_MAX, found.length, Math.max(1, navigator.hardwareConcurrency - 1));
  const left = [...found.entries()].toReversed();
  /** One thread after the other: a run that crashes its thread takes no other run with it. */
  const work = async (): Promise<void> => {
    while (left.length > 0 && !signal.aborted) {
      const { call, end } = await startReplays(challenges);
      signal.addEventListener('abort', end);
      for (let one = left.pop(); one !== undefined; one = left.pop()) {
        const [index, run] = one;
        const grade = await call.grade(run).catch(() => null);
        told(index, grade ?? ungraded(run, 'unreadable', 'Replaying this run crashed.'));
        if (grade === null) break;
      }
      signal.removeEventListener('abort', end);
      end();
    }
  };
  await Promise.all(Array.from({ length: count }, work));
}

/** As in scenes/scene-from-run.ts. */
export async function sceneOfRun(
  ...args: Parameters<typeof sceneFromRun>
): ReturnType<typeof sceneFromRun> {
  const { call, end } = await startReplays([]);
  try {
    return await call.sceneFromRun(...args);
  } finally {
    end();
  }
}

/** As in scenes/handout.ts, of one lesson after the other. An aborted signal ends it early. */
export async function handOut(
  scenes: readonly Scene[],
  {
    told,
    signal,
  }: {
    readonly told: (scene: Scene, made: Awaited<ReturnType<typeof handoutOf>>) => void;
    readonly signal: AbortSignal;
  },
): Promise<void> {
  const { call, end } = await startReplays([]);
  try {
    for (const scene of scenes) {
      if (signal.aborted) return;
      told(scene, await call.handoutOf(scene));
    }
  } finally {
    end();
  }
}

export type { SearchProgress, StoryAnswer, Tested };

const PROGRESS_MS = 250;

type Call = Awaited<ReturnType<typeof startReplays>>['call'];

/** Long work in a thread of its own, which is asked for its progress. An aborted signal ends it, and the answer is null. */
async function watched<Answer, Progress>(
  work: (call: Call) => Promise<Answer>,
  progressOf: (call: Call) => Promise<Progress | null>,
  onProgress: (progress: Progress) => void,
  signal: AbortSignal,
): Promise<Answer | null> {
  const aborted = new Promise<null>((done) => signal.addEventListener('abort', () => done(null)));
  const { call, end } = await startReplays([]);
  let isOver = false;
  const poll = async (): Promise<void> => {
    const progress = await progressOf(call).catch(() => null);
    if (progress !== null && !signal.aborted && !isOver) onProgress(progress);
  };
  const timer = setInterval(() => void poll(), PROGRESS_MS);
  try {
    return await Promise.race([work(call), aborted]);
  } finally {
    isOver = true;
    clearInterval(timer);
    // Without workers the work runs in the page's own thread, which `end` cannot stop.
    call.stopStory().catch(() => undefined);
    end();
  }
}

/** As in storm/tell-story.ts. */
export const searchStory = (
  { rule, from }: { readonly rule: string; readonly from: number },
  onProgress: (progress: SearchProgress) => void,
  signal: AbortSignal,
): Promise<StoryAnswer | null> =>
  watched(
    (call) => call.findStory(rule, from),
    (call) => call.storyProgress(),
    onProgress,
    signal,
  );

/** As in exercises/referee.ts, with the pictures of the story. */
export const testRule = (
  exercise: Exercise,
  text: string,
  onProgress: (progress: RefereeProgress) => void,
  signal: AbortSignal,
): Promise<Tested | null> =>
  watched(
    (call) => call.testRule(exercise, text),
    (call) => call.ruleProgress(),
    onProgress,
    signal,
  );

/** A thread for the calls of `ReplayCalls`. Whoever starts it ends it. */
export async function startReplays(challenges: readonly Scene[]) {
  const thread = await startConductor();
  const caller = connect<ReplayCalls>(thread.port);
  void thread.ended.then((reason) => caller.fail(new Error(reason)));
  await caller.call.know(challenges);
  return { call: caller.call, end: () => thread.end() };
}
