// Checks that each built-in lesson still produces the answers in its answer keys, so that no change regrades stored work.

// @ci
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { questionCount } from '../grading/assignment.ts';
import { lessonRevisionOf, revisionOfQuestions } from '../grading/lesson-revision.ts';
import { questionsOf, type PlayedQuestion } from '../grading/work-grader.ts';
import { answerKeysOf } from './answer-keys.ts';
import { LIBRARY } from './library.ts';

const LESSONS = LIBRARY.sceneIds
  .map((id) => must(LIBRARY.revisions(id).at(-1), id))
  .filter((scene) => scene.challenge === null && questionCount(scene) > 0);

function rowOf(lesson: string, questions: readonly PlayedQuestion[]): string {
  const fields = questions.map(({ id, options, right }) => {
    const wrong = options.filter((option) => option !== right);
    return [id, [right, ...wrong].join(' ')];
  });
  return JSON.stringify([lesson, Object.fromEntries(fields)]);
}

test.each(LESSONS.map((scene) => [scene.id, scene] as const))(
  '%s has an answer key, and its correct answers have not changed',
  async (lesson, scene) => {
    const questions = await questionsOf(scene);
    const keys = answerKeysOf(lesson);
    for (const { id, right } of keys.flat())
      expect(
        questions.find((question) => question.id === id)?.right ?? right,
        `Stored work counts ${right} as the answer to ${id}. If this is another question now, give its step a new id.`,
      ).toBe(right);
    expect(
      keys.map(revisionOfQuestions),
      `These questions are a new revision. Add ${rowOf(lesson, questions)} at the end of lessons/answer-keys.ts.`,
    ).toContain(lessonRevisionOf(scene));
  },
);
