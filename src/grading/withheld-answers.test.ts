// Tests that what a class receives has no more of a lesson's withheld answers than it needs.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { readBody } from '../lab/recording/link-body.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { assignmentData, studentsCopy, type LessonTask } from './assignment.ts';
import { classContent } from './class-file.ts';
import { questionsOf } from './work-grader.ts';

const LESSON = {
  format: 'loom/1',
  id: 'quiz',
  title: 'Quiz',
  seed: 1,
  cluster: { stores: 3 },
  script: [
    { id: 'start', until: '100ms', say: 'All are up.' },
    {
      id: 'kill',
      ask: {
        question: 'Will S3 stay?',
        options: [
          { id: 'yes', text: 'Yes', why: 'SECRET' },
          { id: 'no', text: 'No' },
        ],
        answer: "store('s3').up ? 'yes' : 'no'",
        rule: 'SECRET',
      },
      do: 'kill s3',
      until: '1ms',
      title: 'SECRET',
      say: 'SECRET',
    },
  ],
};
const WEEK = assignmentWith([{ lesson: LESSON }]);

test('a SCORM package can score a lesson, and explains its answers only if the teacher shows them', async () => {
  const packaged = studentsCopy(WEEK, { scoresItself: true });
  const { scene } = packaged.tasks[0] as LessonTask;
  expect(await questionsOf(scene)).toMatchObject([{ id: 'kill', right: 'no' }]);
  expect(JSON.stringify(assignmentData(packaged))).not.toContain('SECRET');
  const shown = assignmentWith([{ lesson: LESSON, answers: 'shown' }]);
  expect(JSON.stringify(studentsCopy(shown, { scoresItself: true }))).toContain('SECRET');
});

test('a class file’s course does not reveal the answers that its assignment hides', () => {
  const { scene } = WEEK.tasks[0] as LessonTask;
  const listed = (assignment: typeof WEEK | null): string => {
    const link = must(classContent(assignment, [scene]).lessons[0], 'a link');
    return JSON.stringify(readBody(link.slice('#s='.length), 'lesson'));
  };
  expect(listed(null)).toContain('SECRET');
  expect(listed(WEEK)).not.toMatch(/SECRET|\? 'yes'/);
});
