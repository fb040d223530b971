// Grades and validates an assignment's tasks in the calling thread.

import { ENGLISH, inEnglish, languageNow, t } from '../language/translate.ts';
import { mistakeWords } from '../projections/topics/wording/expression-mistake-words.ts';
import type { Assignment, Task } from './assignment.ts';
import { judgeAnswer } from '../puzzles/judge-puzzle.ts';
import {
  checkExperimentTask,
  checkPuzzleTask,
  checkSceneTask,
  isSolvable,
  type TaskFinding,
} from './check-assignment.ts';
import { Grader, type YieldHook } from './grade.ts';
import { questionsOf, type TaskJudges } from './work-grader.ts';
import { checkExercise } from '../exercises/check-exercise.ts';
import { exerciseOfTask, exerciseFileOf } from './custom-rule.ts';
import { judgeRule } from '../exercises/referee.ts';

export function judgesOf(build: string, onYield: YieldHook = () => undefined): TaskJudges {
  // Caches each challenge's latest grader, so that students with the same seed share one run of the script.
  const latest = new Map<string, { readonly json: string; readonly grader: Grader }>();
  return {
    run(scene, moment) {
      const json = JSON.stringify(scene);
      const cached = latest.get(scene.id);
      const grader = cached?.json === json ? cached.grader : new Grader(scene, build);
      latest.set(scene.id, { json, grader });
      return grader.grade(moment, onYield);
    },
    questions: questionsOf,
    isSolvable,
    puzzle: judgeAnswer,
    async rule(task, text) {
      const judged = await judgeRule(exerciseOfTask(task), text);
      const note = (): string => {
        if (!judged.ok) return mistakeWords(judged.problem.mistake);
        const { label, text: explanation } = judged.wording(exerciseOfTask(task));
        return t('{label}. {explanation}', { label, explanation });
      };
      return {
        verdict: judged.ok ? judged.verdict.kind : 'mistake',
        note: { [languageNow().locale]: note(), [ENGLISH.locale]: inEnglish(note) },
      };
    },
  };
}

/** Checks that a task is ready for a class. `roster` lists the names whose seeds should be tried, if known. */
export async function checkTask(
  assignment: Pick<Assignment, 'id'>,
  task: Task,
  roster: readonly string[] = [],
): Promise<TaskFinding[]> {
  if (task.kind === 'experiment') return [await checkExperimentTask(task)];
  if (task.kind === 'puzzle') return checkPuzzleTask(task);
  if (task.kind !== 'rule') return checkSceneTask(assignment, task, roster);
  if (task.own === null) return [{ ok: true, says: t('a built-in rule exercise') }];
  const checks = await checkExercise(
    exerciseFileOf(task.own.file ?? task.own.forStudents),
    exerciseOfTask(task),
  );
  const failed = checks.filter(({ ok }) => !ok);
  return failed.length > 0 ? failed : [{ ok: true, says: t('your answer passes the referee') }];
}
