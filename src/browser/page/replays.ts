// Replays runs for the page, in threads that have no cluster: a run that becomes a lesson, handouts, and storms
// in search of a reproduction.

import type { Exercise } from '../../exercises/exercise.ts';
import type { RefereeProgress } from '../../exercises/verdict.ts';
import type { handoutOf } from '../../scenes/handout.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import type { sceneFromRun } from '../../scenes/scene-from-run.ts';
import type { SearchProgress } from '../../storm/shrink/find-reproduction.ts';
import type { ReproductionAnswer } from '../../storm/shrink/tell-reproduction.ts';
import { startConductor } from '../worker/conductor-thread.ts';
import type { ReplayCalls, Tested } from '../protocol/replay-calls.ts';
import { connect } from '../protocol/rpc.ts';

/** As in scenes/scene-from-run.ts. */
export async function sceneOfRun(
  ...args: Parameters<typeof sceneFromRun>
): ReturnType<typeof sceneFromRun> {
  const { call, end } = await startReplays();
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
  const { call, end } = await startReplays();
  try {
    for (const scene of scenes) {
      if (signal.aborted) return;
      told(scene, await call.handoutOf(scene));
    }
  } finally {
    end();
  }
}

export type { SearchProgress, ReproductionAnswer, Tested };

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
  const { call, end } = await startReplays();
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
    call.stopReproduction().catch(() => undefined);
    end();
  }
}

/** As in storm/shrink/tell-reproduction.ts. */
export const searchReproduction = (
  { rule, from }: { readonly rule: string; readonly from: number },
  onProgress: (progress: SearchProgress) => void,
  signal: AbortSignal,
): Promise<ReproductionAnswer | null> =>
  watched(
    (call) => call.findReproduction(rule, from),
    (call) => call.reproductionProgress(),
    onProgress,
    signal,
  );

/** As in exercises/referee.ts, with the pictures of the reproduction. */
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

/** A thread for the calls of `ReplayCalls`. The caller ends it. */
export async function startReplays() {
  const thread = await startConductor();
  const caller = connect<ReplayCalls>(thread.port);
  void thread.ended.then((reason) => caller.fail(new Error(reason)));
  const end = (): void => {
    caller.abandon();
    thread.end();
  };
  return { call: caller.call, end };
}
