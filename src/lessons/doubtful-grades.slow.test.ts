// Tests that the gradebook flags work, instead of failing it, if its task was edited or was unfair with the student's seed.

// @ci
import { assert, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { assignmentBody, readAssignmentBody } from '../grading/assignment-link.ts';
import { keyOf, studentsCopy, type Assignment, type Task } from '../grading/assignment.ts';
import { revisionOf } from '../grading/challenge-revision.ts';
import { ruleSubmission } from '../grading/custom-rule.ts';
import { withResponse } from '../grading/experiment-work.ts';
import { gradeColumns } from '../grading/grade-columns.ts';
import { exportGrades } from '../grading/grade-export.ts';
import { gradebookOf, scoreIn, type Gradebook } from '../grading/gradebook.ts';
import { listedResult } from '../grading/hand-in-list.ts';
import { withAnswers } from '../grading/lesson-revision.ts';
import { seededScene } from '../grading/names.ts';
import { puzzleWork } from '../grading/puzzle-work.ts';
import { reviewWords } from '../grading/review-notes.ts';
import { rosterTable } from '../grading/roster.ts';
import { cellWords, gradebookCsv } from '../grading/tables.ts';
import { suffersFromChange } from '../grading/task-change.ts';
import { judgesOf } from '../grading/task-judges.ts';
import { WorkGrader, type TaskJudges } from '../grading/work-grader.ts';
import { writeWork, type TaskWork } from '../grading/work.ts';
import { fieldOf } from '../lab/syntax/field-path.ts';
import { playScene } from '../scenes/play-scene.ts';
import { OUTAGE, QUIZ } from '../testing/dom/teacher-fixtures.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { CUSTOM_EXPERIMENT } from '../testing/fixtures/custom-experiment.ts';
import { BREAKING_ORDER, CUSTOM_PUZZLE, LOCKING_FIX } from '../testing/fixtures/custom-puzzle.ts';
import { challengesNamed, entriesOf, graded, markerOf } from '../testing/fixtures/graded.ts';
import { LIBRARY } from './library.ts';

const RULE = {
  format: 'loom-rule/1',
  name: 'mine',
  title: 'Whom do I follow?',
  rule: 'accept',
  answer: 'senderTerm >= myTerm',
};
const ANSWER = { order: BREAKING_ORDER, fix: LOCKING_FIX };
const LONGER_PUZZLE = {
  ...CUSTOM_PUZZLE,
  schedule: CUSTOM_PUZZLE.schedule.replace('r1', 'r1(x) r1'),
};

/** Solves a task as Ann's page does. */
async function solve(assignment: Assignment, task: Task): Promise<TaskWork> {
  if (task.kind === 'puzzle') return puzzleWork(task.puzzle, ANSWER);
  if (task.kind === 'rule') return ruleSubmission(task, RULE.answer, 1);
  if (task.kind === 'experiment')
    return withResponse(task.experiment, undefined, { guess: [1, 3], answer: 'all' });
  if (task.kind === 'lesson')
    return withAnswers(null, { kill: 'no', restart: 'yes' }, task.scene, []);
  const { lab } = await playScene(seededScene(assignment, task, 'Ann'));
  for (const line of ['kill s1', 'kill s2', 'wait 10ms']) await lab.run(line);
  const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: '' };
  return { kind: 'challenge', revision: revisionOf(task.scene), hints: 0, moment };
}

const handIn = (
  tasks: Record<string, TaskWork>,
  assignment = 'week-1',
): Record<string, string> => ({
  'ann.json': writeWork({ assignment, by: 'Ann', tasks }),
});

async function solvedHandIn(given: object): Promise<Record<string, string>> {
  const teachers = assignmentWith([given]);
  const read = readAssignmentBody(assignmentBody(studentsCopy(teachers)), LIBRARY);
  assert(read.ok);
  const task = must(read.assignment.tasks[0], 'a task');
  const work = await solve(read.assignment, task);
  // The students' copy must have the teacher's fingerprint, or every wrong answer would be in doubt.
  const reworded = assignmentWith([
    { ...given, [task.kind]: { ...(fieldOf(given, task.kind) as object), title: 'New' } },
  ]);
  for (const original of [...teachers.tasks, ...reworded.tasks])
    expect(suffersFromChange(original, work, { kind: 'no-run' })).toBe(false);
  return handIn({ [keyOf(task)]: work });
}

/** Judges a rule by comparing it with the teacher's answer, because the referee takes seconds. */
const rule: TaskJudges['rule'] = async ({ own }, text) => ({
  verdict: fieldOf(own?.file, 'answer') === text ? 'right' : 'differs',
  note: '',
});

const gradeBy = (task: object, files: Record<string, string>): Promise<Gradebook> =>
  graded(new WorkGrader(assignmentWith([task]), LIBRARY, { ...judgesOf(''), rule }), files);

/** Returns the words in Ann's first cell, followed by the headings of what needs a look. */
const verdictIn = ({ rows, reviewItems, short }: Gradebook): string[] => [
  cellWords(must(rows[0]?.cells[0], 'a cell'), short),
  ...reviewItems.map(({ concern }) => reviewWords(concern, short).title),
];

const options = [
  { id: 'one', text: 'One' },
  { id: 'three', text: 'Three' },
];
const thirdGoal = { text: 'S3 is down', when: "now > 50 && !store('s3').up" };

test.each([
  ['puzzle', CUSTOM_PUZZLE, LONGER_PUZZLE],
  ['rule', RULE, { answer: 'senderTerm > myTerm' }],
  ['experiment', CUSTOM_EXPERIMENT, { ask: { question: 'How many?', options, answer: 'three' } }],
  ['lesson', QUIZ, { script: QUIZ.script.map((step) => ({ ...step, id: `new-${step.id}` })) }],
  ['challenge', OUTAGE, { challenge: { ...OUTAGE.challenge, goals: [thirdGoal] } }],
])(
  '%s work is flagged if the task changes, but not if it is reworded',
  async (kind, task, edit) => {
    const seed = kind === 'challenge' && { seed: 'fixed' };
    const files = await solvedHandIn({ [kind]: task, ...seed });
    expect(verdictIn(await gradeBy({ [kind]: { ...task, ...edit }, ...seed }, files))).toEqual([
      'In doubt: task changed',
      'Ann worked on another version of a task',
    ]);
  },
);

test('the halves that still work on a changed puzzle keep their credit', async () => {
  const files = await solvedHandIn({ puzzle: CUSTOM_PUZZLE });
  const stricter = await gradeBy({ puzzle: { ...CUSTOM_PUZZLE, avoid: 'wait' } }, files);
  expect([stricter.rows.map(scoreIn), stricter.reviewItems.length]).toEqual([[50], 1]);
  const easier = await gradeBy({ puzzle: { ...CUSTOM_PUZZLE, avoid: [] } }, files);
  expect(verdictIn(easier)).toEqual(['Solved: both halves']);
});

test('puzzle work without a fingerprint keeps its grade, and is flagged if a saved half fails', async () => {
  const files = handIn({ 'puzzle:likes': { kind: 'puzzle', ...ANSWER } });
  expect(verdictIn(await gradeBy({ puzzle: CUSTOM_PUZZLE }, files))).toEqual([
    'Solved: both halves',
  ]);
  expect(verdictIn(await gradeBy({ puzzle: LONGER_PUZZLE }, files))).toEqual([
    'Not solved: neither half',
    'Ann may have worked on another version of a puzzle',
  ]);
  const half = handIn({ 'puzzle:likes': { kind: 'puzzle', ...ANSWER, fix: null } });
  expect(verdictIn(await gradeBy({ puzzle: CUSTOM_PUZZLE }, half))).toEqual([
    'Not solved: only broke it',
  ]);
});

test('a grade in doubt is not sent to the platform', async () => {
  const changed = assignmentWith([{ puzzle: LONGER_PUZZLE }]);
  const table = must(rosterTable('Full name,Grade,Maximum Grade\nAnn,,8.00'), 'a table');
  const entries = await entriesOf(markerOf(changed), await solvedHandIn({ puzzle: CUSTOM_PUZZLE }));
  const book = gradebookOf(changed, entries, table.students);
  const column = must(gradeColumns(table, 'Week 1')[0], 'a column');
  const { csv, notes } = exportGrades(book, table, column, { maximum: 8, replaces: false });
  expect(csv).toContain('Ann,,8.00');
  expect(notes).toContain('Left unchanged, with a grade in doubt: Ann.');
});

test('a challenge that its own solution cannot solve with a student’s seed is in doubt', async () => {
  const withLeader = (leader: string): object => ({
    ...OUTAGE,
    script: [{ id: 'start', until: "leader('r1') != null", say: 'There is a leader.' }],
    challenge: {
      ...OUTAGE.challenge,
      goals: [
        {
          text: 'A store is down, and the chosen one has led',
          when: `seen('node/killed') && seen('raft/became-leader', e => e.node == '${leader}')`,
        },
      ],
    },
  });
  const verdicts: string[] = [];
  for (const leader of ['s1', 's2', 's3'])
    verdicts.push(
      verdictIn(await gradeBy({ challenge: withLeader(leader) }, handIn({}))).join('. '),
    );
  const unfair = 'In doubt: unfair seed. Ann’s seed may have made a challenge unsolvable';
  expect(verdicts.toSorted()).toEqual([unfair, unfair, 'Missing']);
});

test('a hand-in for another assignment is not called unreadable', async () => {
  const files = handIn({}, 'week-2');
  expect(verdictIn(await gradeBy({ rule: 'vote' }, files))).toEqual([
    'For another assignment: week-2',
    'Ann handed in something else',
  ]);
  const csv = gradebookCsv(await gradeBy({ rule: 'vote' }, files));
  expect(csv).toMatch(/^"?Ann"?,0,,,"?For another assignment/m);
  const { outcomes } = await graded(markerOf(challengesNamed('two-leaders')), files);
  expect(outcomes.map(({ diagnosis }) => listedResult(diagnosis))).toEqual([
    'For another assignment',
  ]);
});
