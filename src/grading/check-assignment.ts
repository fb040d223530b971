// Validates an assignment before a teacher hands it out. Above all, a challenge with a different seed for each student
// must be solvable with every seed.

import { THIS_THREAD } from '../experiments/jobs.ts';
import { runExperiment } from '../experiments/run-experiment.ts';
import { failureWords as failedRunWords } from '../experiments/value-words.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { t } from '../language/translate.ts';
import { checkScene } from '../scenes/check-scene.ts';
import { attemptWith } from '../scenes/play-attempt.ts';
import { playScene } from '../scenes/play-scene.ts';
import { failureWords } from '../scenes/scene-run.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import { checkPuzzle } from '../puzzles/judge-puzzle.ts';
import {
  questionCount,
  type Assignment,
  type ChallengeTask,
  type LessonTask,
  type PuzzleTask,
} from './assignment.ts';
import type { ExperimentTask } from './experiment-task.ts';
import { seededScene } from './names.ts';

export const SEEDS_TRIED = 20;
/** The number of seeds used to check that doing nothing fails the challenge. It is small because that check is slow. */
const IDLE_TRIED = 2;

// Untranslated: the seeds are derived from these names.
const SAMPLE_NAMES = Array.from({ length: SEEDS_TRIED }, (_, i) => `student ${i + 1}`);

export interface TaskFinding extends SceneFinding {
  /** Set if a fixed seed would solve the problem. */
  readonly needsFixedSeed?: true;
}

/** Only a few seeds are tried, because script errors show up early and running all of them could take minutes. */
const EXPERIMENT_SEEDS_TRIED = 3;

export async function checkExperimentTask(task: ExperimentTask): Promise<TaskFinding> {
  const { experiment, isOwn } = task;
  if (!isOwn) return { ok: true, says: t('a built-in experiment') };
  const seeds = Math.min(experiment.seeds, EXPERIMENT_SEEDS_TRIED);
  const runs = await runExperiment(experiment, { threads: THIS_THREAD, to: seeds });
  const failed = runs.find((run) => !run.ok);
  if (failed !== undefined) return { ok: false, says: failedRunWords(experiment, failed) };
  return {
    ok: true,
    says: t('runs at every point with {seeds, plural, one {# seed} other {# seeds}}', { seeds }),
  };
}

export async function checkPuzzleTask({ puzzle, isOwn }: PuzzleTask): Promise<TaskFinding[]> {
  if (!isOwn) return [{ ok: true, says: t('a built-in puzzle') }];
  const { problems } = await checkPuzzle(puzzle);
  return problems.length === 0
    ? [{ ok: true, says: t('it can be broken and fixed') }]
    : problems.map((says) => ({ ok: false, says }));
}

export async function checkSceneTask(
  assignment: Pick<Assignment, 'id'>,
  task: ChallengeTask | LessonTask,
  roster: readonly string[],
): Promise<TaskFinding[]> {
  const found = task.isOwn ? await checkScene(task.scene) : [];
  const wrong = found.filter(({ ok }) => !ok);
  if (wrong.length > 0) return wrong;
  if (task.kind === 'lesson') {
    const count = questionCount(task.scene);
    const says =
      count === 0
        ? t('no questions, so it counts once it is played to the end')
        : t('{count, plural, one {# question} other {# questions}}', { count });
    return [{ ok: true, says }, ...found.filter(({ isAdvice }) => isAdvice)];
  }
  if (task.seed === 'fixed') return [{ ok: true, says: t('every student gets the same seed') }];
  if (task.needsFixedSeed === true && roster.length === 0)
    return needsFixedSeed(t('with some seeds its solution fails'));
  const names = roster.length > 0 ? roster : SAMPLE_NAMES;
  for (const [i, name] of names.entries()) {
    const seed = roster.length > 0 ? t('the seed of {name}', { name }) : t('another seed');
    const problem = await seedProblem(seededScene(assignment, task, name), seed, i < IDLE_TRIED);
    if (problem !== null) return needsFixedSeed(problem);
  }
  const count = names.length;
  const says = t('solved with each of {count, plural, one {# seed} other {# seeds}}', { count });
  return [{ ok: true, says }];
}

const needsFixedSeed = (reason: string): TaskFinding[] => [
  {
    ok: false,
    says: t('this challenge needs a fixed seed, because {reason}', { reason }),
    needsFixedSeed: true,
  },
];

export const isSolvable = async (scene: Scene): Promise<boolean> =>
  (await seedProblem(scene, '', false)) === null;

/** Returns a clause that describes the problem, or null if the scene is fair. `seed` is a phrase for the scene's seed. */
async function seedProblem(scene: Scene, seed: string, triesIdle: boolean): Promise<string | null> {
  const played = await playScene(scene);
  const failed = played.steps.find((step) => !step.ok);
  if (failed !== undefined && !failed.ok)
    return t('with {seed} its script fails ({failure})', { seed, failure: failureWords(failed) });
  let failure: string | null = null;
  for (const lines of scene.challenge?.solution ?? []) {
    const { solved, says } = await attemptWith(scene, lines);
    if (solved)
      return triesIdle && (await attemptWith(scene, [])).solved
        ? t('with {seed} doing nothing solves it', { seed })
        : null;
    failure ??= says;
  }
  return t('with {seed} its solution fails ({failure})', { seed, failure: failure ?? '' });
}
