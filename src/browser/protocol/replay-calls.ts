// Implements the background calls that do not need a live cluster. Most replay a run in memory to grade it, modify it,
// or turn it into a lesson or demo. Others search for a run that reproduces a violation.

import { t } from '../../language/translate.ts';
import { must } from '../../base/assert.ts';
import { doJob } from '../../base/thread-pool.ts';
import type { Exercise } from '../../exercises/exercise.ts';
import type { checkTask } from '../../grading/task-judges.ts';
import type { StepPicture } from '../../exercises/reproduction-pictures.ts';
import type { RefereeProgress, RuleVerdict } from '../../exercises/verdict.ts';
import type { Film } from '../../grading/review-film.ts';
import type { StudentRun } from '../../grading/review-runs.ts';
import type { TaskJudges } from '../../grading/work-grader.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import type { handoutOf } from '../../scenes/handout.ts';
import type { checkDraft } from '../../scenes/draft-check.ts';
import type { StepSuggestions } from '../../scenes/questions/suggest-questions.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import type { WhatIfChange } from '../../lab/verbs/verb.ts';
import type { PlayableWhatIf } from '../../lab/what-if/frames.ts';
import type { Perspective } from '../../projections/topics/wording/perspective.ts';
import type { Recording } from '../../sim/recording.ts';
import { runTrial } from '../../scenes/range-or-hash.ts';
import type { LessonProgress } from '../../scenes/from-run/reenact.ts';
import type { sceneFromRun } from '../../scenes/from-run/scene-from-run.ts';
import type { demoFromRun } from '../../scenes/from-run/demo-from-run.ts';
import { playToEnding } from '../../scenes/play-scene.ts';
import type { HandleMove, TryResult } from '../../scenes/scene-try.ts';
import { startTry, type TryPlayer } from '../../scenes/try-player.ts';
import type { recordingOfScript } from '../../scenes/script-recording.ts';
import type { SearchProgress } from '../../storm/shrink/find-reproduction.ts';
import type { ReproductionAnswer } from '../../storm/shrink/reproduction-answer.ts';
import { nextTask, type RpcHandlers } from './rpc.ts';

export interface RuleTestResult {
  readonly verdict: RuleVerdict;
  /** The diagrams that illustrate the failing run, if the test found one. */
  readonly pictures: readonly StepPicture[] | null;
}

export interface ReplayCalls {
  gradeRun: TaskJudges['run'];
  markRule: TaskJudges['rule'];
  markPuzzle: TaskJudges['puzzle'];
  questionsOf: TaskJudges['questions'];
  isSolvable: TaskJudges['isSolvable'];
  filmOf(scene: StudentRun['scene'], run: StudentRun | null): Film | null;
  checkTask: typeof checkTask;
  sceneFromRun: typeof sceneFromRun;
  lessonProgress(): LessonProgress | null;
  demoFromRun: typeof demoFromRun;
  recordingOfScript: typeof recordingOfScript;
  handoutOf: typeof handoutOf;
  checkDraft: typeof checkDraft;
  /** Steps that are not reached within `ms` of real time are left out. */
  suggestQuestions(scene: Scene, ms: number): StepSuggestions[];
  endingOf: typeof playToEnding;
  runTrial: typeof runTrial;
  /** Runs one job of an experiment. The call is untyped here, because the thread pool supplies the types. */
  experimentJob(kind: string, job: unknown): unknown;
  /** Plays a lesson up to a “Try it” exercise. Later `playTry` calls continue from that point. */
  startTry(...args: Parameters<typeof startTry>): TryPlayer['before'];
  playTry(moves: readonly HandleMove[]): TryResult;
  /** Searches for a violation by running randomized fault tests with the rule disabled, starting at seed `from`. */
  findReproduction(rule: string, from: number): ReproductionAnswer;
  reproductionProgress(): SearchProgress | null;
  /** Cancels a running reproduction search or rule test. */
  stopReproduction(): void;
  testRule(exercise: Exercise, text: string): RuleTestResult;
  ruleProgress(): RefereeProgress | null;
  /** Runs a “What if” comparison. A newer call cancels one that is still running. */
  whatIf(recording: Recording, change: WhatIfChange, perspective: Perspective): PlayableWhatIf;
  /** Returns the progress of the latest `whatIf` call, from 0 to 1. */
  whatIfProgress(): number;
}

/** How long a comparison or replay may run before yielding to other calls. */
const BUSY_MS = 40;

/** Returns a function that yields at most once per `BUSY_MS`, because each yield costs a timer delay. */
export function throttledYield(): () => Promise<void> {
  let yieldedMs = performance.now();
  return async () => {
    if (performance.now() - yieldedMs < BUSY_MS) return;
    // Yield to the event loop. Without workers this is the page's own thread, which long jobs would otherwise freeze.
    await nextTask();
    yieldedMs = performance.now();
  };
}

export function replayTable(): RpcHandlers<ReplayCalls> {
  let loaded: Promise<TaskJudges> | undefined;
  const judges = () =>
    (loaded ??= import('../../grading/task-judges.ts').then(({ judgesOf }) =>
      judgesOf(__BUILD_ID__, throttledYield()),
    ));
  let searchProgress: SearchProgress | null = null;
  let ruleProgress: RefereeProgress | null = null;
  let lessonProgress: LessonProgress | null = null;
  let isStopped = false;
  let player: Promise<TryPlayer> | null = null;
  let latestWhatIf = { done: 0 };
  return {
    async findReproduction(rule, from) {
      const { searchReproduction } = await import('../../storm/shrink/reproduction-answer.ts');
      return searchReproduction(rule, from, __BUILD_ID__, async (now) => {
        searchProgress = now;
        await nextTask();
        return isStopped ? 'stop' : undefined;
      });
    },
    async testRule(exercise, text) {
      const [{ judgeRule }, { reproductionPictures }] = await Promise.all([
        import('../../exercises/referee.ts'),
        import('../../exercises/reproduction-pictures.ts'),
      ]);
      const judged = await judgeRule(exercise, text, async (now) => {
        ruleProgress = now;
        await nextTask();
        if (isStopped) throw new Error(t('The test was stopped.'));
      });
      if (!judged.ok) throw new Error(mistakeWords(judged.problem.mistake));
      const { verdict } = judged;
      return {
        verdict,
        pictures: verdict.story && (await reproductionPictures(exercise, verdict.story)),
      };
    },
    ruleProgress: () => ruleProgress,
    reproductionProgress: () => searchProgress,
    stopReproduction: () => void (isStopped = true),
    gradeRun: async (...args) => (await judges()).run(...args),
    markRule: async (...args) => (await judges()).rule(...args),
    markPuzzle: async (...args) => (await judges()).puzzle(...args),
    questionsOf: async (...args) => (await judges()).questions(...args),
    isSolvable: async (...args) => (await judges()).isSolvable(...args),
    filmOf: async (scene, run) =>
      (await import('../../grading/review-film.ts')).filmOf(scene, run, throttledYield()),
    checkTask: async (...args) => (await import('../../grading/task-judges.ts')).checkTask(...args),
    async sceneFromRun(recording, options) {
      const module = await import('../../scenes/from-run/scene-from-run.ts');
      return module.sceneFromRun(recording, options, (now) => {
        lessonProgress = now;
        return nextTask();
      });
    },
    lessonProgress: () => lessonProgress,
    recordingOfScript: async (...args) =>
      (await import('../../scenes/script-recording.ts')).recordingOfScript(...args),
    handoutOf: async (...args) => (await import('../../scenes/handout.ts')).handoutOf(...args),
    demoFromRun: async (...args) =>
      (await import('../../scenes/from-run/demo-from-run.ts')).demoFromRun(...args),
    checkDraft: async (scene) => (await import('../../scenes/draft-check.ts')).checkDraft(scene),
    async suggestQuestions(scene, ms) {
      const { suggestQuestions } = await import('../../scenes/questions/suggest-questions.ts');
      const deadline = performance.now() + ms;
      return suggestQuestions(scene, () => performance.now() > deadline);
    },
    endingOf: playToEnding,
    runTrial,
    experimentJob: async (kind, job) =>
      doJob((await import('../../experiments/jobs.ts')).JOBS, kind, job),
    startTry: async (...args) => (await (player = startTry(...args))).before,
    playTry: async (moves) => (await (await must(player, 'a try')).play(moves)).tried,
    whatIf: async (recording, change, perspective) => {
      const current = (latestWhatIf = { done: 0 });
      let yieldedMs = performance.now();
      const onProgress = async (done: number): Promise<void> => {
        current.done = done;
        if (performance.now() - yieldedMs < BUSY_MS) return;
        await nextTask();
        yieldedMs = performance.now();
        if (latestWhatIf !== current) throw new Error(t('A newer comparison replaced this one.'));
      };
      const { playableWhatIf } = await import('../../lab/what-if/frames.ts');
      return playableWhatIf(recording, change, { perspective, onProgress });
    },
    whatIfProgress: () => latestWhatIf.done,
  };
}
