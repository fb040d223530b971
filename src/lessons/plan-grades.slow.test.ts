// Tests grading of the teaching plans: what guessing earns, what a wrong prediction costs, and batches that mix
// revisions.

// @ci
import { describe, expect, test } from 'vitest';
import { keyOf, type Assignment, type Task } from '../grading/assignment.ts';
import { rowNoteWords } from '../grading/review-notes.ts';
import { gradeColumns } from '../grading/grade-columns.ts';
import { gradebookOf, scoreIn, sectionsOf } from '../grading/gradebook.ts';
import { judgesOf } from '../grading/task-judges.ts';
import { isPrediction } from '../grading/lesson-credit.ts';
import { lessonRevisionOf } from '../grading/lesson-revision.ts';
import { WorkGrader } from '../grading/work-grader.ts';
import { exportGrades } from '../grading/grade-export.ts';
import { readRoster, rosterTable } from '../grading/roster.ts';
import { emptySheet } from '../grading/score-sheet.ts';
import { cellWords, gradebookCsv, resultsCsv } from '../grading/tables.ts';
import { writeWork, type TaskWork } from '../grading/work.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { entriesOf, graded, markerOf } from '../testing/fixtures/graded.ts';
import { sampled } from '../testing/harness/whole-matrix.ts';
import { answerKeysOf } from './answer-keys.ts';
import { LIBRARY } from './library.ts';
import { newerPlan, otherRevisions } from './plan-copies.ts';
import { MEETINGS } from './plans.ts';
import { ITEMS } from './road.ts';
import { assignmentOf, plannedRevisions } from './schedule.ts';
import { placeOfTask, taskAt } from './tasks.ts';

type Luck = 'right' | 'wrong' | 'unsure';

function answersTo(task: Task, luck: Luck): TaskWork | null {
  const pick = (options: readonly string[], right: string | null): string | null =>
    ({ right, wrong: options.find((id) => id !== right)!, unsure: null })[luck];
  if (task.kind === 'experiment') {
    const { x, ask } = task.experiment;
    return {
      kind: 'experiment',
      guess: x.values.map(() => 1),
      answer: pick(
        ask.options.map(({ id }) => id),
        ask.answer,
      ),
    };
  }
  if (task.kind !== 'lesson') return null;
  const answers = answerKeysOf(task.id)
    .at(-1)!
    .map(({ id, options, right }) => [id, pick(options, right)]);
  return {
    kind: 'lesson',
    revision: lessonRevisionOf(task.scene),
    answers: Object.fromEntries(answers),
  };
}

/** Builds the submission of a student who answers every question, but solves no challenge or rule exercise. */
function handIn(
  assignment: Assignment,
  by: string,
  luck: (task: Task) => Luck = () => 'right',
): string {
  const tasks = assignment.tasks
    .map((task) => [keyOf(task), answersTo(task, luck(task))])
    .filter(([, work]) => work !== null);
  return writeWork({ ...emptySheet(assignment, by).work, tasks: Object.fromEntries(tasks) });
}

test.each(sampled(MEETINGS.slice(0, 1), [...MEETINGS]))(
  'in $id, guessing earns at most 40%, and a wrong prediction costs nothing',
  async (meeting) => {
    const assignment = assignmentOf(meeting);
    const inLessons = (luck: Luck) => (task: Task) =>
      placeOfTask(task)?.kind === 'lesson' ? luck : 'right';
    const { rows } = await graded(markerOf(assignment), {
      'a.json': handIn(assignment, 'Ann'),
      'b.json': handIn(assignment, 'Bo', inLessons('wrong')),
      'c.json': handIn(assignment, 'Cy', inLessons('unsure')),
    });
    const [lucky, ...others] = rows.map(scoreIn);
    expect(lucky).toBeGreaterThan(0);
    expect(lucky).toBeLessThanOrEqual(40);
    expect(others).toEqual([lucky, lucky]);
  },
);

test('every built-in question is a prediction, except in cases and true stories', () => {
  for (const place of ITEMS) {
    const task = taskAt(place);
    if (task?.kind !== 'lesson') continue;
    for (const { id } of answerKeysOf(task.id).flat())
      expect(isPrediction(task, id), task.id).toBe(!['challenge', 'story'].includes(place.kind));
  }
});

test('a wrong answer to a puzzle or an experiment earns nothing', async () => {
  const week = assignmentWith(
    [
      { lesson: 'elect' },
      { lesson: 'case-lost-write' },
      { lesson: 'story-witness' },
      { experiment: 'replicas' },
    ],
    { predictions: 'made' },
  );
  const { rows } = await graded(markerOf(week), { 'a.json': handIn(week, 'Ann', () => 'wrong') });
  expect(rows[0]?.cells.map((cell) => cellWords(cell, String))).toEqual([
    'Solved: 0 of 2 right, 2 credited',
    'Not solved: 0 of 1 right',
    'Not solved: 0 of 1 right',
    'Not solved: wrong',
  ]);
});

describe('with two revisions', () => {
  const [first, second] = plannedRevisions('raft-90') as [Assignment, Assignment];
  const marker = new WorkGrader(second, LIBRARY, judgesOf(__BUILD_ID__), [first]);
  const old = {
    'a.json': handIn(first, 'Ann Lee'),
    'b.json': handIn(first, 'Bo Kim', () => 'wrong'),
  };
  const recent = {
    'c.json': handIn(second, 'Bo Kim'),
    'd.json': handIn(second, 'Cy Roy', () => 'wrong'),
  };

  test('old submissions alone produce the tables for their revision', async () => {
    const now = await graded(marker, old);
    const before = await graded(markerOf(first), old);
    expect(gradebookCsv(now)).toBe(gradebookCsv(before));
    expect(resultsCsv(now)).toBe(resultsCsv(before));
    expect(gradebookCsv(now) + resultsCsv(now)).not.toContain('revision');
  });

  test('a mixed batch grades each student by the revision with the best score', async () => {
    const roster = 'Name,Email\nAnn Lee,a@x.org\nBo Kim,b@x.org\nCy Roy,c@x.org\nDi Fox,d@x.org\n';
    const entries = await entriesOf(marker, {
      ...old,
      ...recent,
      'e.json': handIn(second, 'Ann Lee'),
    });
    const book = gradebookOf(second, entries, readRoster(roster));
    expect(book.rows.map(scoreIn)).toEqual([57, 20, 20, 0]);
    expect(sectionsOf(book).map(({ rows }) => rows.length)).toEqual([3, 1]);
    expect(book.reviewItems.map(({ concern }) => rowNoteWords(concern, String))).toEqual([
      expect.stringContaining('57% in revision 1 and 20% in revision 2'),
      expect.stringContaining('20% in revision 2 and 0% in revision 1'),
    ]);
    expect(resultsCsv(book)).toMatch(/^Ann Lee,Solved,.*lesson:power-cut,1\r?$/m);
    const saved = gradebookCsv(book);
    expect(saved).toContain('points,points possible,revision,Name');
    expect(saved).toMatch(/^Ann Lee,4,57,,,,,100,.*,4,7,1,Ann Lee/m);
    expect(saved).toMatch(/^Cy Roy,3,20,100,.*,3,15,2,Cy Roy/m);
    const table = rosterTable(roster)!;
    const column = gradeColumns(table, 'Raft').at(-1)!;
    const { csv } = exportGrades(book, table, column, { maximum: 10, replaces: false });
    expect(csv.match(/(?<=org,).*/g)).toEqual(['5.71', '2', '2', '']);
  });

  test('an assignment file rejects work from another revision', async () => {
    const entries = [
      ...(await entriesOf(markerOf(first), recent)),
      ...(await entriesOf(markerOf(second), old)),
    ];
    expect(entries.map(({ problem }) => problem)).toEqual(
      [2, 2, 1, 1].map((revision) => ({ kind: 'other-revision', revision })),
    );
    // The first revision keeps the old format, because versions of Loom that predate revisions reject any other.
    expect(old['a.json']).toContain('loom-work/1');
    expect(recent['c.json']).toContain('loom-work/2');
  });

  test('the new plan keeps the teacher’s title, and either revision grades the other’s work', () => {
    const edited = { ...first, tasks: first.tasks.slice(1) };
    expect(newerPlan({ ...first, title: 'Monday' })).toEqual({ ...second, title: 'Monday' });
    expect(otherRevisions(second, [])).toEqual([first]);
    expect(otherRevisions(second, [edited])).toEqual([edited]);
    expect(otherRevisions(edited, [])).toEqual([second]);
  });
});
