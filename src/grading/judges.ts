// The judges of an assignment's tasks and their check, in the calling thread.

import { mistakeWords } from '../projections/words/expression-mistake-words.ts';
import type { Assignment, Task } from './assignment.ts';
import { checkSceneTask } from './check-assignment.ts';
import { gradeRun, questionsOf, type Judges } from './marks.ts';
import type { Finding } from '../scenes/scene-warnings.ts';
import { checkExercise } from '../exercises/check-exercise.ts';
import { exerciseOfTask, ownFile } from './own-rule.ts';
import { judgeRule } from '../exercises/referee.ts';

const WORDS = {
  unsafe: 'unsafe',
  stuck: 'too strict',
  differs: 'differs',
  right: 'right',
} as const;

export const judgesOf = (build: string): Judges => ({
  run: (scene, handIn) => gradeRun(scene, handIn, build),
  questions: questionsOf,
  async rule(task, text) {
    const judged = await judgeRule(exerciseOfTask(task), text);
    if (!judged.ok)
      return { isRight: false, words: 'a mistake', note: mistakeWords(judged.problem.mistake) };
    const { kind, label, text: note } = judged.verdict;
    return { isRight: kind === 'right', words: WORDS[kind], note: `${label}. ${note}` };
  },
});

/** Whether a task is ready for a class. `roster`: the names whose seeds are tried, if they are known. */
export async function checkTask(
  assignment: Pick<Assignment, 'id'>,
  task: Task,
  roster: readonly string[] = [],
): Promise<Finding[]> {
  if (task.kind !== 'rule') return checkSceneTask(assignment, task, roster);
  if (task.own === null) return [{ ok: true, says: 'a built-in rule exercise' }];
  const checks = await checkExercise(
    ownFile(task.own.file ?? task.own.forStudents),
    exerciseOfTask(task),
  );
  const wrong = checks.filter(({ ok }) => !ok);
  return wrong.length > 0 ? wrong : [{ ok: true, says: 'your answer passes the referee' }];
}
