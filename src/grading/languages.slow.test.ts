// Tests that the UI language does not affect submissions, grades or exported tables.

// @ci
import { beforeAll, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { writeAssignmentLink } from './assignment-link.ts';
import { writeAssignmentText } from './assignment-text.ts';
import { revisionOf } from './challenge-revision.ts';
import { rowNoteWords } from './review-notes.ts';
import { noteWords } from './diagnosis-words.ts';
import { readTable } from './files/table.ts';
import { gradebookOf } from './gradebook.ts';
import { listCsv, listSpreadsheet } from './hand-in-list.ts';
import { writeHandIn } from './hand-in.ts';
import { readRoster } from './roster.ts';
import { gradebookCsv, resultsCsv } from './tables.ts';
import { writeWork, type StudentWork } from './work.ts';
import type { LinkedMoment } from '../lab/recording/moment-link.ts';
import { playScene } from '../scenes/play-scene.ts';
import { assignmentWith, linkOf } from '../testing/fixtures/class.ts';
import { entriesOf, markerOf, type Files } from '../testing/fixtures/graded.ts';
import { inScrambled } from '../testing/scrambled-language.ts';
import { LIBRARY } from '../lessons/library.ts';

const weekOf = () =>
  assignmentWith([
    { challenge: 'two-leaders', seed: 'fixed' },
    { challenge: 'stop-writes' },
    { rule: 1 },
  ]);

const folderOf = (student: string, file: string): string =>
  `${student}_7_assignsubmission_file/${file}`;

/** Plays the runs, and writes every kind of submission. */
async function classFiles(): Promise<Files> {
  const scene = LIBRARY.revisions('two-leaders').at(-1)!;
  const revision = revisionOf(scene);
  const momentOf = async (lines: readonly string[]): Promise<LinkedMoment> => {
    const { lab } = await playScene(scene);
    for (const line of lines) await lab.run(line);
    return { recording: lab.conductor.recording(), hash: lab.hash(), build: 'test' };
  };
  const solved = await momentOf([...must(scene.challenge?.solution[0], 'a solution'), 'wait 5s']);
  const idle = await momentOf(['wait 1ms']);
  const overBudget = await momentOf(['pause s2', 'resume s2', 'pause s2', 'resume s2', 'pause s2']);
  const workOf = (by: string, moment: LinkedMoment, id = 'two-leaders'): StudentWork => ({
    assignment: 'week-1',
    by,
    tasks: { [`challenge:${id}`]: { kind: 'challenge', revision, hints: 0, moment } },
  });
  const ann = workOf('Ann Lee', solved);
  const noRecording = {
    ...idle,
    recording: { format: 'loom-recording/1' },
  } as unknown as LinkedMoment;
  const assignment = writeAssignmentLink(weekOf());
  return {
    [folderOf('Ann Lee', 'work.json')]: writeWork(ann),
    [folderOf('Ann Lee', 'again.txt')]: linkOf(ann),
    [folderOf('Ann Lee', 'screen.png')]: Buffer.from('\x89PNG', 'latin1'),
    [folderOf('Bo Kim', 'link.txt')]: linkOf(ann),
    'diazcy_LATE_8_5001_run.json': writeHandIn({
      challenge: scene.id,
      by: 'Cy Diaz',
      hints: 1,
      moment: solved,
    }),
    'dee.json': writeWork(workOf('Dee Fox', idle)),
    'ed.json': writeWork(workOf('Ed Gray', overBudget)),
    'flo.json': writeWork(workOf('Flo Hay', { ...idle, hash: solved.hash })),
    'gus.json': writeWork(workOf('Gus Ide', idle, 'stop-writes')),
    'hal.txt': linkOf(workOf('Hal Joy', idle)).slice(0, 200),
    'ida.json': writeWork(workOf('Ida Kay', noRecording)),
    'jo.json': writeWork(workOf('Jo Lam', idle)).slice(0, 90),
    [folderOf('Kai Moe', 'screen.png')]: Buffer.from('\x89PNG', 'latin1'),
    [folderOf('Lu Ng', 'all.zip')]: Buffer.from('PK\x03\x04', 'latin1'),
    [folderOf('Mo Orr', 'task.txt')]: assignment.ok ? assignment.fragment : '',
    'ned.json': writeWork({ ...ann, by: 'Ned Poe', assignment: 'week-2' }),
    'oz.json': writeHandIn({ challenge: 'depose', by: 'Oz Rao', hints: 0, moment: idle }),
    'form.csv': 'Name,Link\nZoë Sun,Sorry\n,Later',
    'old.csv': Buffer.from('Name,Link\nZo\xEB Sun,Sorry', 'latin1'),
  };
}

async function gradeAll(files: Files) {
  const week = weekOf();
  const entries = await entriesOf(markerOf(week), files);
  const books = ['', 'Ann Lee\nBo Kim\nCy Diaz\nHal Joy\nKai Moe\nUma Vo'].map((roster) =>
    gradebookOf(week, entries, readRoster(roster)),
  );
  return {
    facts: books.map((book) => ({
      kinds: book.outcomes.map(({ diagnosis }) => diagnosis.kind),
      reviewItems: book.reviewItems.map(({ concern }) => concern.kind),
      decisionKeys: book.waiting.map(({ unknown }) => unknown?.key),
      tables: [gradebookCsv, resultsCsv, listCsv, listSpreadsheet].map((write) => write(book)),
    })),
    shown: books.flatMap(({ outcomes, reviewItems, short }) => [
      ...outcomes.map(({ diagnosis }) => noteWords(diagnosis)).filter(Boolean),
      ...reviewItems.map(({ concern }) => rowNoteWords(concern, short)),
    ]),
  };
}

let files: Files;
let english: Awaited<ReturnType<typeof gradeAll>>;

beforeAll(async () => {
  files = await classFiles();
  english = await gradeAll(files);
});

test('each kind of hand-in is told apart', () => {
  const { kinds, tables } = must(english.facts[0], 'a gradebook');
  const names = readTable(tables[2] ?? '')
    .slice(1)
    .map(({ cells }) => cells[0]);
  expect(kinds.map((kind, i) => `${names[i]}: ${kind}`)).toEqual([
    'Ann Lee: solved',
    'Ann Lee: solved',
    'Ann Lee: picture',
    'Bo Kim: copied',
    'Cy Diaz: solved',
    'Dee Fox: not-solved',
    'Ed Gray: not-solved',
    'Flo Hay: edited',
    'Gus Ide: other-seed',
    'Hal Joy: cut',
    'Ida Kay: damaged',
    'Jo Lam: damaged',
    'Kai Moe: picture',
    'Lu Ng: damaged',
    'Mo Orr: assignment',
    'Ned Poe: other-assignment',
    'Oz Rao: other-challenge',
    'Zoë Sun: nothing',
    'form, row 3: nothing',
    'old: damaged',
  ]);
});

test('another language changes the displayed notes, but not the grades or the exported tables', async () => {
  const scrambled = await inScrambled(() => gradeAll(files));
  expect(scrambled.facts).toEqual(english.facts);
  expect(scrambled.shown.filter((text) => english.shown.includes(text))).toEqual([]);
});

test('hand-ins and assignments that are made in another language are the same bytes', async () => {
  expect(await inScrambled(classFiles)).toEqual(files);
  expect(await inScrambled(() => writeAssignmentText(weekOf()))).toBe(
    writeAssignmentText(weekOf()),
  );
});
