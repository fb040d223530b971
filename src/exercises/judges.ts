// The judges of an assignment's tasks, in the calling thread. They are here because rules need the referee.

import { must } from '../base/assert.ts';
import { gradeRun, questionsOf, type Judges } from '../scenes/course/marks.ts';
import { findExercise } from './catalog.ts';
import { judgeRule } from './referee.ts';

const WORDS = {
  unsafe: 'unsafe',
  stuck: 'too strict',
  differs: 'differs',
  right: 'right',
} as const;

export const judgesOf = (build: string): Judges => ({
  run: (scene, handIn) => gradeRun(scene, handIn, build),
  questions: questionsOf,
  async rule(id, text) {
    const judged = await judgeRule(must(findExercise(id), 'an exercise'), text);
    if (!judged.ok) return { isRight: false, words: 'a mistake', note: judged.problem.message };
    const { kind, label, text: note } = judged.verdict;
    return { isRight: kind === 'right', words: WORDS[kind], note: `${label}. ${note}` };
  },
});
