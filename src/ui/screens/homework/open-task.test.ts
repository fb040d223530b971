// Compares the score on a student's sheet, which a SCORM package reports, with the teacher's score for the same work.

import { expect, test, vi } from 'vitest';
import { assignmentBody } from '../../../grading/assignment-link.ts';
import { keyOf, type LessonTask } from '../../../grading/assignment.ts';
import { scoreIn } from '../../../grading/gradebook.ts';
import { scoreOf } from '../../../grading/score-sheet.ts';
import { writeWork } from '../../../grading/work.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { graded, markerOf } from '../../../testing/fixtures/graded.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { loadHomework, signInAs, useHomework } from './homework-store.ts';
import { followHomework } from './open-task.ts';

// Stub `addEventListener`, because the state stores listen for other tabs as soon as they are imported.
vi.hoisted(() => vi.stubGlobal('addEventListener', vi.fn()));

const WEEK = assignmentWith([{ lesson: 'elect', points: 3 }, { lesson: 'case-lost-write' }], {
  predictions: 'made',
});
const marker = markerOf(WEEK);

// Node has no web workers, so mock the lesson player and grade lessons on this thread.
vi.mock('../../actions/lesson/scene-player.ts', () => ({ playScene: vi.fn() }));
vi.mock('../../../browser/page/judge-pool.ts', () => ({
  startJudges: () => ({ judges: marker, end: vi.fn() }),
}));

test.each([
  ['right', [38, 75, 100]],
  ['wrong', [38, 75, 75]],
  ['unsure', [38, 75, 75]],
] as const)(
  'with credited predictions, the scores agree after each %s answer',
  async (luck, expected) => {
    const body = assignmentBody(WEEK);
    loadHomework(body);
    signInAs(luck);
    const students: number[] = [];
    const teachers: number[] = [];
    for (const task of useHomework.getState().assignment!.tasks as LessonTask[]) {
      await followHomework({ screen: 'task', body, task: keyOf(task) }, `${luck} ${task.id}`);
      for (const { id, options, right } of await marker.questions(task.scene)) {
        const answer = { right, wrong: options.find((each) => each !== right)!, unsure: null }[
          luck
        ];
        useScene.setState({ scene: task.scene, answers: { [id]: answer } });
        const { rows } = await graded(marker, {
          'a.json': writeWork(useHomework.getState().sheet!.work),
        });
        teachers.push(...rows.map(scoreIn));
        students.push(scoreOf(WEEK, useHomework.getState().sheet!));
      }
    }
    expect({ students, teachers }).toEqual({ students: expected, teachers: expected });
  },
);
