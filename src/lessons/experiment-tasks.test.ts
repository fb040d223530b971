// Tests experiments as homework: what a teacher may assign, what students can see, and how guesses and answers are
// graded.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { writeExperimentText } from '../experiments/experiment-text.ts';
import { assignmentBody, readAssignmentBody } from '../grading/assignment-link.ts';
import { readText } from '../scenes/format-text.ts';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import {
  assignmentFormat,
  studentsCopy,
  withheldProblem,
  type Assignment,
  type AssignmentRead,
} from '../grading/assignment.ts';
import type { ExperimentTask } from '../grading/experiment-task.ts';
import { responseIn, progressOn, withResponse } from '../grading/experiment-work.ts';
import { readTable } from '../grading/files/table.ts';
import { checkTask } from '../grading/task-judges.ts';
import { questionOf } from '../grading/work-grader.ts';
import { emptySheet, packSheet, scoreOf, unpackSheet, withWork } from '../grading/score-sheet.ts';
import { gradebookCsv, resultsCsv } from '../grading/tables.ts';
import { tallyOf } from '../grading/tally.ts';
import { writeWork, type StudentWork } from '../grading/work.ts';
import { assignmentWith, linkOf } from '../testing/fixtures/class.ts';
import { graded, markerOf } from '../testing/fixtures/graded.ts';
import { CUSTOM_EXPERIMENT } from '../testing/fixtures/custom-experiment.ts';
import { LIBRARY } from './library.ts';

const week = assignmentWith([{ experiment: CUSTOM_EXPERIMENT }]);
const KEY = 'experiment:voters';

const taskOf = ({ tasks }: Assignment): ExperimentTask => tasks[0] as ExperimentTask;

function unwrap(read: AssignmentRead): Assignment {
  if (!read.ok) throw new Error(read.reason);
  return read.assignment;
}

/** Parses an assignment with this one experiment. `mine` is the content of a neighboring file, `mine.yaml`. */
function parseWith(experiment: string, mine = ''): AssignmentRead {
  const text = `format: loom-assignment/1\nid: week-1\ntitle: Week 1\ntasks:\n  - experiment: ${experiment}`;
  return readText(
    assignmentFormat(LIBRARY, (name) => (name === 'mine.yaml' ? mine : null)),
    text,
  );
}

const textWith = (changes: object): string =>
  writeExperimentText({ file: { ...CUSTOM_EXPERIMENT, ...changes } });

const reasonOf = (read: AssignmentRead): string => (read.ok ? '' : read.reason);

// Never change a released row, because submissions store an option's id and a guess for each column.
test('the built-in experiments keep their answers, options, guessed measures and columns', () => {
  const rows = LIBRARY.experimentIds.toSorted().map((id) => {
    const { ask, measures, x } = taskOf(assignmentWith([{ experiment: id }])).experiment;
    const options = ask.options.map((option) => option.id).toSorted();
    return `${id}: ${ask.answer} of ${options.join()}; ${measures[0].name} at ${x.values.join()}`;
  });
  expect(rows).toEqual([
    'commit-paths: entry of entry,nothing,wait; latency at 2,10,25,50,100',
    'distance: round-trip of never,one-way,round-trip,same; latency at 5,20,40,60,100,150,200',
    'election-range: wider of narrower,same,wider; downtime at 5,10,25,50,150,500,1500',
    'hot-keys: hash of hash,splits,stores; busiest at 3,5,7',
    'replicas: five of five,four,six,three; written at 1,2,3,4,5,6,7',
    'scale-out: fewer of double,fewer,more,same; done at 3,4,5,6',
    'split-chance: 100 of 100,200,300,50; split at 50,100,200,300',
  ]);
});

test('a teacher’s file is embedded in the assignment, which round-trips', () => {
  expect(unwrap(parseWith('mine.yaml', textWith({})))).toEqual(week);
  const both = assignmentWith([
    { experiment: 'Replicas', points: 2 },
    { experiment: CUSTOM_EXPERIMENT, answers: 'shown' },
  ]);
  expect(writeAssignmentText(both)).toContain('- experiment: replicas\n');
  expect(unwrap(readText(assignmentFormat(LIBRARY), writeAssignmentText(both)))).toEqual(both);
  expect(studentsCopy(both)).toEqual(both);
});

test('an experiment without a question is rejected, and the suggested fix works', () => {
  const text = textWith({ ask: undefined });
  const [problem, remedy] = reasonOf(parseWith('mine.yaml', text)).split('such as: ');
  expect(problem).toMatch(/^Line 5, .*mine\.yaml: The experiment voters has no `ask`/);
  expect(withheldProblem(unwrap(parseWith('mine.yaml', text + remedy)).tasks)).toBeNull();
});

test('other mistakes are reported with their position', async () => {
  expect(reasonOf(parseWith('replica'))).toMatch(/^Line 5, .*use one of: .*replicas/);
  expect(reasonOf(parseWith('replicas\n    answers: hidden'))).toMatch(/Remove `answers`/);
  expect(reasonOf(parseWith('mine.yaml', textWith({ seeds: '2' })))).toMatch(
    /mine\.yaml: Line .*quotes/,
  );
  const cut = writeAssignmentText(week).replace("leader('r1') != null", "! leader('r1')");
  expect(reasonOf(readText(assignmentFormat(LIBRARY), cut))).toMatch(/^Line \d+.*quotes/);
  const script = [{ until: '1ms', expect: '$stores == 1' }, ...CUSTOM_EXPERIMENT.script];
  const failing = unwrap(parseWith('mine.yaml', textWith({ script })));
  expect(await checkTask(week, taskOf(failing))).toEqual([
    { ok: false, says: expect.stringContaining('$stores = 3 and seed 1 failed') },
  ]);
  expect(await checkTask(week, taskOf(week))).toMatchObject([{ ok: true }]);
});

test('the students’ copy omits the conclusion and notes, and has the answer only if it scores itself', () => {
  const sent = (scoresItself: boolean): Assignment =>
    unwrap(readAssignmentBody(assignmentBody(studentsCopy(week, { scoresItself })), LIBRARY));
  expect(JSON.stringify(sent(false))).not.toMatch(/SECRET|"answer":"/);
  expect(withheldProblem(sent(false).tasks)).toMatch(/has no `answer`/);
  expect(JSON.stringify(sent(true))).not.toContain('SECRET');
  expect(taskOf(sent(true)).experiment.ask.answer).toBe('all');
});

test('a score sheet keeps the first guess and answer, including through an LMS', () => {
  const { experiment } = taskOf(week);
  const guessed = withResponse(experiment, undefined, { guess: [0.5, 9] });
  const right = withResponse(experiment, guessed, { guess: [1, 3], answer: 'all' });
  const wrong = withResponse(experiment, guessed, { answer: 'two' });
  expect(right).toMatchObject({ kind: 'experiment', guess: [0.5, 9], answer: 'all' });
  expect(withResponse(experiment, wrong, { answer: 'all' })).toEqual(wrong);
  const sheets = [guessed, wrong, right].map((work) =>
    withWork(emptySheet(week, 'Bo'), KEY, work, progressOn(experiment, work)),
  );
  expect(sheets.map((sheet) => scoreOf(week, sheet))).toEqual([0, 0, 100]);
  expect(sheets.map((sheet) => unpackSheet(packSheet(sheet, 4096), null))).toEqual(sheets);
  expect(progressOn(taskOf(studentsCopy(week)).experiment, wrong)).toEqual([1, 1]);
  const wider = unwrap(parseWith('mine.yaml', textWith({ vary: { $stores: [1, 3, 5] } })));
  expect(responseIn(taskOf(wider).experiment, right)).toEqual({ guess: null, answer: 'all' });
});

test('the answer is graded, and the guess only has to be present', async () => {
  const workOf = (by: string, guess: number[], answer: string | null): StudentWork => ({
    assignment: week.id,
    by,
    tasks: { [KEY]: { kind: 'experiment', guess, answer } },
  });
  const book = await graded(markerOf(week), {
    '1.txt': linkOf(workOf('Ann', [9, 0.5], 'all')),
    '2.json': writeWork(workOf('Bo', [1, 3], null)),
    '3.json': writeWork(workOf('Bo', [1, 3], 'two')),
    '4.json': writeWork(workOf('Cy', [2, 2], null)),
    '5.json': writeWork(workOf('Dee', [], 'all')),
    '6.json': writeWork(workOf('Eve', [7, 7], 'all')).replace('7,7', '1e999,7'),
  });
  const rows = readTable(gradebookCsv(book)).map(({ cells }) => [2, 4, 7, 8].map((i) => cells[i]));
  expect(rows).toEqual([
    ['score (%)', 'Who votes?', 'Who votes? (guess)', 'Who votes? (answer)'],
    ['100', 'Solved: right', 'Stores = 1: 9; Stores = 3: 0.5', '<b>All</b>'],
    ['0', 'Not solved: wrong', 'Stores = 1: 1; Stores = 3: 3', "'=1+1"],
    ['0', 'Not solved: no answer', 'Stores = 1: 2; Stores = 3: 2', ''],
    ['0', 'Not solved: no guess', '', '<b>All</b>'],
    ['0', 'Cannot be read: damaged', '', ''],
  ]);
  expect(must(readTable(resultsCsv(book))[1], 'a row').cells.join()).toMatch(
    /^Ann,Solved,1 of 1,.*0\.5\. The answer was “<b>All<\/b>”\.,1\.txt,experiment:voters$/,
  );
  const tally = tallyOf(book, taskOf(week), questionOf(taskOf(week)));
  expect(tally.map(({ count }) => count)).toEqual([1, 2, 2]);
});
