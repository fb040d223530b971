// Checks an assignment for its teacher. Above all, a challenge that gives each student a seed must be fair to all of them.

import type { Scene } from '../scenes/scene-format.ts';
import { plural } from '../projections/state/format.ts';
import { attemptWith, checkScene } from '../scenes/check-scene.ts';
import { playScene } from '../scenes/play-scene.ts';
import { failureWords } from '../scenes/scene-run.ts';
import type { Finding } from '../scenes/scene-warnings.ts';
import {
  questionCount,
  type Assignment,
  type ChallengeTask,
  type LessonTask,
} from './assignment.ts';
import { seededScene } from './names.ts';

export const SEEDS_TRIED = 20;
/** Waiting for nothing to happen takes longer than solving, so fewer seeds are tried for that. */
const IDLE_TRIED = 2;

const SOME_NAMES = Array.from({ length: SEEDS_TRIED }, (_, i) => `student ${i + 1}`);

export async function checkSceneTask(
  assignment: Pick<Assignment, 'id'>,
  task: ChallengeTask | LessonTask,
  roster: readonly string[],
): Promise<Finding[]> {
  const wrong = task.isOwn ? (await checkScene(task.scene)).filter(({ ok }) => !ok) : [];
  if (wrong.length > 0) return wrong;
  if (task.kind === 'lesson')
    return [{ ok: true, says: plural(questionCount(task.scene), 'question') }];
  if (task.seed === 'fixed') return [{ ok: true, says: 'every student gets the same seed' }];
  if (task.needsFixedSeed === true && roster.length === 0)
    return needsFixedSeed('some seeds its solution fails');
  const names = roster.length > 0 ? roster : SOME_NAMES;
  for (const [i, name] of names.entries()) {
    const problem = await seedProblem(seededScene(assignment, task, name), i < IDLE_TRIED);
    if (problem === null) continue;
    const whose = roster.length > 0 ? `the seed of ${name}` : 'another seed';
    return needsFixedSeed(`${whose} ${problem}`);
  }
  return [{ ok: true, says: `solved with each of ${plural(names.length, 'seed')}` }];
}

const needsFixedSeed = (why: string): Finding[] => [
  {
    ok: false,
    says: `this challenge needs a fixed seed, because with ${why}. Add \`seed: fixed\` to the task`,
  },
];

async function seedProblem(scene: Scene, triesIdle: boolean): Promise<string | null> {
  const played = await playScene(scene);
  const failed = played.steps.find((step) => !step.ok);
  if (failed !== undefined && !failed.ok) return `its script fails (${failureWords(failed)})`;
  let first: string | null = null;
  for (const lines of scene.challenge?.solution ?? []) {
    const { solved, says } = await attemptWith(scene, lines);
    if (solved)
      return triesIdle && (await attemptWith(scene, [])).solved ? 'doing nothing solves it' : null;
    first ??= says;
  }
  return `its solution fails (${first})`;
}
