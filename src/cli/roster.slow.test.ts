// Tests that submissions are matched to roster students, that students with the same name are kept separate, and that the
// exported table preserves the whole roster.

// @ci
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { readText } from '../scenes/format-text.ts';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import { assignmentFormat, assignmentData } from '../grading/assignment.ts';
import { withMeta } from '../grading/built-files.ts';
import { classContent } from '../grading/class-file.ts';
import { reviewWords } from '../grading/review-notes.ts';
import { readTable } from '../grading/files/table.ts';
import { gradebookOf, scoreIn, type Gradebook } from '../grading/gradebook.ts';
import { judgesOf } from '../grading/task-judges.ts';
import { WorkGrader } from '../grading/work-grader.ts';
import { readRoster, rosterSeparator } from '../grading/roster.ts';
import { emptySheet, scoreOf } from '../grading/score-sheet.ts';
import { gradebookCsv, resultsCsv, withoutHandIn } from '../grading/tables.ts';
import { writeWork } from '../grading/work.ts';
import { LIBRARY } from '../lessons/library.ts';
import { assignmentWith, linkOf } from '../testing/fixtures/class.ts';
import { entriesOf, type Files } from '../testing/fixtures/graded.ts';
import { assignmentIn, gradeAnything, isAssignment } from './course.ts';

afterEach(() => vi.restoreAllMocks());

const week = assignmentWith([{ rule: 'vote' }]);
const TWO_ANNS_ROSTER = 'Name,Email\nAnn Lee,al1@example.org\nAnn Lee,al2@example.org';

const handInBy = (by: string, text = 'right'): string =>
  writeWork({ assignment: week.id, by, tasks: { 'rule:vote': { kind: 'rule', text, tries: 1 } } });

const twoHandIns = (one: string, other = one): Files => ({
  'a.json': handInBy(one),
  'b.json': handInBy(other, 'wrong'),
});

/**
 * Builds a gradebook with a fake rule checker that takes the answer's text as the verdict, because the real one takes
 * seconds.
 */
async function bookOf(
  files: Files,
  roster: string,
  decisions: Record<string, string> = {},
  assignment = week,
): Promise<Gradebook> {
  const grader = new WorkGrader(assignment, LIBRARY, {
    ...judgesOf(''),
    rule: async (_, text) => ({ verdict: text === 'right' ? 'right' : 'unsafe', note: '' }),
  });
  const entries = await entriesOf(grader, files);
  return gradebookOf(assignment, entries, readRoster(roster), new Map(Object.entries(decisions)));
}

const filesIn = ({ rows }: Gradebook): Record<string, string> =>
  Object.fromEntries(rows.map(({ name, entries }) => [name, entries.map((e) => e.path).join()]));
const waitingKeysIn = ({ waiting }: Gradebook): string[] =>
  waiting.map((row) => row.unknown?.key ?? '');
const reviewTitlesIn = ({ reviewItems, short }: Gradebook): string[] =>
  reviewItems.map(({ concern }) => reviewWords(concern, short).title);

test('each hand-in with an ambiguous name needs its own decision', async () => {
  const book = await bookOf(twoHandIns('Ann Lee'), TWO_ANNS_ROSTER);
  expect(book.waiting.map(({ unknown }) => unknown?.suggestion)).toEqual([null, null]);
  expect(withoutHandIn(book)).toEqual([]);
  const [a = '', b = ''] = waitingKeysIn(book);
  const decisions = { [a]: 'al2@example.org', [b]: 'Ann Lee', 'ann lee ': 'Ann Lee' };
  const decided = await bookOf(twoHandIns('Ann Lee'), TWO_ANNS_ROSTER, decisions);
  expect(filesIn(decided)).toEqual({ 'Ann Lee': 'b.json', 'Ann Lee (2)': 'a.json' });
  expect([decided.rows.map(scoreIn), decided.reviewItems]).toEqual([[0, 100], []]);
  const later = await bookOf(
    { 'a.json': handInBy('Ann Lee', 'other') },
    TWO_ANNS_ROSTER,
    decisions,
  );
  expect(later.waiting).toHaveLength(1);
});

function notesIn(csv: string): string[] {
  const [head, ...rows] = readTable(csv);
  return rows.map(({ cells }) => cells[head?.cells.indexOf('note') ?? 0] ?? '');
}

test.each([
  ['Ann Lee', [true, true, false, false]],
  ['Benny', [false, false, true, false]],
  ['xyz', [true, true, true, false]],
])(
  'both tables note an unassigned hand-in by %s in each row that it may belong to',
  async (by, noted) => {
    const files = { 'a.json': handInBy(by), 'b.json': handInBy('Cy Diaz') };
    const book = await bookOf(files, `${TWO_ANNS_ROSTER}\nBen Sato,\nCy Diaz,`);
    const note = 'A hand-in that may be this student’s is waiting for a decision: a.json.';
    for (const csv of [gradebookCsv(book), resultsCsv(book)])
      expect(
        notesIn(csv)
          .slice(0, 4)
          .map((each) => each.includes(note)),
      ).toEqual(noted);
  },
);

const namesakes = (name: string): string =>
  `Name,Student ID,Email\n${name},2026001,wf1@example.org\n${name},2026002,wf2@example.org`;

test.each([
  ['Wang Fang', 'Wang Fang 2026002'],
  ['Wang Fang', 'Fang Wang (WF2@example.org)'],
  ['Wang Fang', '2026002 Wang Fang'],
  ['王芳', '王芳 2026002'],
  ['王芳', '王芳2026002'],
  ['王芳', '王芳 wf2@example.org'],
  ['王芳', '王芳wf2@example.org'],
])('a namesake of %s who signs as %s needs no decision', async (name, by) => {
  const path = `${by.replaceAll(/[ @.()]+/g, '-')}-week-1.loom.json`;
  const book = await bookOf(
    { [path]: handInBy(by), 'b.json': handInBy(by, 'wrong') },
    namesakes(name),
  );
  expect([book.rows.map(({ entries }) => entries.length), book.reviewItems]).toEqual([[0, 2], []]);
});

test('an ID in a signature only distinguishes students with the same name', async () => {
  const roster = `${namesakes('Wang Fang')}\nBo Kim,2026003,`;
  const folder = { 'Wang Fang_7_assignsubmission_file/a.json': handInBy('Wang Fang 2026002') };
  expect((await bookOf(folder, roster)).rows.map(scoreIn)).toEqual([0, 100, 0]);
  expect(
    waitingKeysIn(await bookOf({ 'a.json': handInBy('Wang Fang 2026003') }, roster)),
  ).toHaveLength(1);
});

test('a student’s number counts in any column of the roster', async () => {
  const roster = 'Name,ID,Campus card\nWang Fang,1,2026001\nWang Fang,2,2026002';
  const book = await bookOf({ 'a.json': handInBy('Wang Fang 2026002') }, roster);
  expect(book.rows.map(scoreIn)).toEqual([0, 100]);
});

test('a name is shortened only to a word that no classmate’s name has', async () => {
  const names = ['Li Wei', 'Wei Li', 'Chen Jie', 'Bo Kim', 'CHEN, Yu'];
  const { short } = await bookOf({}, names.join('\n'));
  expect(names.map(short)).toEqual(names.with(3, 'Bo'));
});

test('the gradebook knows which decision put a hand-in into its row', async () => {
  const files = { ...twoHandIns('Ann Lee', 'benji'), 'c.json': handInBy('Ben Sato') };
  const roster = `${TWO_ANNS_ROSTER}\nBen Sato,`;
  const [a = '', b = ''] = waitingKeysIn(await bookOf(files, roster));
  const book = await bookOf(files, roster, { [a]: 'Ann Lee', [b]: 'Ben Sato' });
  expect(book.outcomes.map(({ entry }) => book.decidedBy.get(entry))).toEqual([a, b, undefined]);
});

test('a file with no work and no owner is not treated as a student', async () => {
  const html = '<!doctype html><html data-single><script id="loom-archive"></script></html>';
  const book = await bookOf({ 'week-1.html': html }, 'Bo Kim');
  expect(reviewTitlesIn(book)).toEqual(['week-1.html cannot be graded']);
  expect(notesIn(gradebookCsv(book))).toEqual([
    '',
    expect.stringMatching(/^week-1.html cannot be graded. This is the copy of Loom .* hand in”.$/),
  ]);
  expect(resultsCsv(book)).not.toContain('roster');
});

test('one decision covers every hand-in with a nickname, but not with a first name that two students share', async () => {
  const roster = 'Ann Lee\nAnn Wu\nBen Sato';
  expect(waitingKeysIn(await bookOf(twoHandIns('benji'), roster))).toHaveLength(2);
  const decisions = { 'benji ': 'Ben Sato', 'ann ': 'Ann Wu' };
  expect(waitingKeysIn(await bookOf(twoHandIns('benji'), roster, decisions))).toEqual([]);
  expect(waitingKeysIn(await bookOf(twoHandIns('Ann'), roster, decisions))).toHaveLength(2);
});

test('two accounts with one name stay apart, also if the roster has only one of them', async () => {
  const folders = {
    'Ann Lee_1_assignsubmission_file/a.json': handInBy('Ann Lee'),
    'Ann Lee_1_assignsubmission_file/b.json': handInBy('Ann Lee'),
    'Ann Lee_2_assignsubmission_file/a.json': handInBy('Ann Lee'),
  };
  const { waiting } = await bookOf(folders, 'Ann Lee\nBo Kim');
  expect(waiting.map(({ entries }) => entries.length)).toEqual([2, 1]);
  const link = linkOf({ assignment: week.id, by: 'Ann Lee', tasks: {} });
  const form = { 'f.csv': `Name,Email,Link\nAnn Lee,a@x.org,${link}\nAnn Lee,b@x.org,${link}` };
  expect(waitingKeysIn(await bookOf(form, TWO_ANNS_ROSTER))).toHaveLength(2);
  expect(waitingKeysIn(await bookOf(form, 'Ann Lee <a@x.org>'))).toHaveLength(1);
  const twice = `ID,Name,Email,Link\n1,Ann Lee,a@x.org,${link}\n2,Ann Lee,a@x.org,${link}`;
  expect(waitingKeysIn(await bookOf({ 'f.csv': twice }, 'Ann Lee'))).toEqual([]);
});

test('different hand-ins under one name are flagged unless the roster shows a single student with that name', async () => {
  expect(reviewTitlesIn(await bookOf(twoHandIns('Ann Lee'), ''))).toEqual([
    'Is “Ann Lee” one student?',
  ]);
  expect(waitingKeysIn(await bookOf(twoHandIns('Li Wei'), 'Wei Li\nLi Wei'))).toHaveLength(2);
  expect(reviewTitlesIn(await bookOf(twoHandIns('Ann Lee'), 'Ann Lee'))).toEqual([]);
});

test.each([
  ['Li Wei', 'Wei Li', 'Wei Li\nLi Wei'],
  ['Li Wei', 'Wei Li', ''],
  ['René Roy', 'Rene Roy', 'Rene Roy\nRené Roy'],
])(
  'the exact spelling distinguishes %s from %s, with the roster %j',
  async (one, other, roster) => {
    const book = await bookOf(twoHandIns(one, other), roster);
    expect([filesIn(book), book.reviewItems]).toEqual([{ [one]: 'a.json', [other]: 'b.json' }, []]);
  },
);

test.each([
  [
    'Class of 2026\nFirst name;Last name;ID number;note;\nAnn;Lee;007;=1+1;x',
    ['First name', 'Last name', 'ID number', 'note (roster)', 'column 5'],
    ['Ann', 'Lee', '007', "'=1+1", 'x'],
  ],
  ['101;Ann Lee\n102;Bo Kim', ['column 1', 'column 2'], ['101', 'Ann Lee']],
  ['Ann Lee <a@x.org>; Bo Kim', ['email'], ['a@x.org']],
  ['Ann Lee\nBo Kim', [], []],
])('the columns of the roster %j follow the gradebook’s own', async (roster, heads, cells) => {
  const rows = readTable(gradebookCsv(await bookOf(twoHandIns('Ann Lee', 'Cy'), roster)));
  expect(rows[0]?.cells.slice(5)).toEqual(['note', 'files', ...heads]);
  expect(rows[1]?.cells.slice(7)).toEqual(cells);
  expect(rows.at(-1)?.cells.slice(7)).toEqual(cells.map(() => ''));
});

test.each(['Total,,', 'Total:,2,', 'Class average,,71.5', '2 students,,', '合计,,'])(
  'the roster’s summary row %s is excluded and flagged',
  async (row) => {
    const roster = `First name,Last name,ID\nAnn,Sum,1\nMax,,2\n${row}`;
    const book = await bookOf({ 'a.json': handInBy('Max') }, roster);
    expect(Object.keys(filesIn(book))).toEqual(['Ann Sum', 'Max']);
    expect(reviewTitlesIn(book)).toEqual([expect.stringMatching(/^Is “.+” a student\?$/)]);
  },
);

test.each(['Ann. Lee', 'Ａｎｎ LEE'])('%s is a namesake of Ann Lee', async (name) => {
  expect(
    waitingKeysIn(await bookOf({ 'a.json': handInBy('Ann Lee') }, `Ann Lee\n${name}`)),
  ).toHaveLength(1);
});

test('a student called Sum who hands in keeps the row', async () => {
  const book = await bookOf({ 'a.json': handInBy('Sum') }, 'Bo\nSum');
  expect([filesIn(book), book.reviewItems]).toEqual([{ Bo: '', Sum: 'a.json' }, []]);
});

test('points weigh the tasks, for the teacher and for a learning platform alike', async () => {
  const weighted = assignmentWith([{ rule: 'vote', points: 3 }, { lesson: 'elect' }]);
  const book = await bookOf({ 'a.json': handInBy('Bo') }, '', {}, weighted);
  expect(book.rows.map(scoreIn)).toEqual([75]);
  const standings = { 'rule:vote': [1, 1], 'lesson:elect': [1, 2] } as const;
  expect(scoreOf(weighted, { ...emptySheet(weighted, 'Bo'), standings })).toBe(88);
  const read = readText(assignmentFormat(LIBRARY), writeAssignmentText(weighted));
  expect(read).toEqual({ ok: true, assignment: weighted, cuts: [] });
  expect(assignmentData(week).tasks).toEqual([{ rule: 'vote' }]);
  expect(() => assignmentWith([{ rule: 1, points: 0 }])).toThrow(/points: must be a number/);
});

test.each([
  ['Name;Nr\nBo;7', ';2,5;7,5;Bo;7'],
  ['sep=;\nName;Nr\nBo;7', ';2,5;7,5;Bo;7'],
  ['Name\tNr\nBo\t7', ',2.5,7.5,Bo,7'],
  ['Bo; Cy', ',2.5,7.5'],
])('the table includes points, in the number format of the roster %j', async (roster, end) => {
  const weighted = assignmentWith([
    { rule: 'vote', points: 2.5 },
    { lesson: 'elect', points: 5 },
  ]);
  const book = await bookOf({ 'a.json': handInBy('Bo') }, roster, {}, weighted);
  const [head, row] = gradebookCsv(book, rosterSeparator(roster)).split('\r\n');
  expect(head).toContain(['files', 'points', 'points possible'].join(end[0]));
  expect(row?.slice(-end.length)).toBe(end);
});

test.each([
  ['Name;Matrikelnummer;Gruppe\nAnn Lee;1001;A\nAnn Lee;1002;B', '1001', '1002'],
  ['Name,Year,Group\nAnn Lee,2026,A\nAnn Lee,2026,B', 'A', 'B'],
  [TWO_ANNS_ROSTER, 'al1@example.org', 'al2@example.org'],
])('namesakes in the roster %j are shown with %s and %s', async (roster, ...marks) => {
  const book = await bookOf({}, roster);
  const labels = marks.map((mark) => `Ann Lee (${mark})`);
  expect(book.rows.map(({ name }) => book.short(name))).toEqual(labels);
  expect(labels.map((label) => book.roster.named(label))).toEqual(['Ann Lee', 'Ann Lee (2)']);
  expect(notesIn(gradebookCsv(book))).toEqual(labels.map((label) => `This student is ${label}.`));
});

test('the error for a quoted number mentions the quotes', () => {
  expect(() => assignmentWith([{ rule: 1 }], { pass: '70' })).toThrow(/pass: .*quotes/);
  expect(assignmentWith([{ rule: '1' }])).toEqual(assignmentWith([{ rule: 1 }]));
});

/** Grades two submissions that both have the name Ann Lee, and returns the exported table and the summary. */
async function grade(roster: string | Uint8Array, ...flags: string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'loom-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (name: string): string => join(folder, name);
  mkdirSync(at('class'));
  writeFileSync(at('class/a.json'), handInBy('Ann Lee', '('));
  writeFileSync(at('class/b=1.json'), handInBy('Ann Lee', ')'));
  writeFileSync(at('week.yaml'), writeAssignmentText(week));
  writeFileSync(at('roster.csv'), roster);
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const summary = vi.spyOn(process.stderr, 'write').mockClear().mockReturnValue(true);
  const files = ['--roster', at('roster.csv'), '--out', at('out.csv')];
  await gradeAnything([at('week.yaml'), at('class'), ...files, ...flags]);
  return readFileSync(at('out.csv'), 'utf8') + summary.mock.calls.join('');
}

test('`grade --give` assigns one hand-in to a student', async () => {
  expect(await grade(TWO_ANNS_ROSTER)).toMatch(/1\. Which .*a\.json.*al2@example\.org[^]*--give/);
  expect(
    await grade(TWO_ANNS_ROSTER, '--give', 'a.json=AL2@example.org', '--give', 'b=1.json=Ann Lee'),
  ).toMatch(/b=1\.json,Ann Lee,al1@[^]*a\.json,Ann Lee,al2@[^]*0 things need a look/);
  await expect(grade(TWO_ANNS_ROSTER, '--give', 'c.json=Ann Lee')).rejects.toThrow(
    /no hand-in c\.json/,
  );
  await expect(grade(TWO_ANNS_ROSTER, '--give', 'a.json=Bo')).rejects.toThrow(/no student Bo/);
  await expect(grade(TWO_ANNS_ROSTER, '--give', 'a.json')).rejects.toThrow(/FILE=STUDENT/);
});

test('`grade` rejects a flag when a flag that it depends on is missing', async () => {
  await expect(grade(TWO_ANNS_ROSTER, '--into', '3')).rejects.toThrow(/need --return/);
  await expect(grade(TWO_ANNS_ROSTER, '--replace')).rejects.toThrow(/need --return/);
  await expect(grade(TWO_ANNS_ROSTER, '--replace=no')).rejects.toThrow(/^Write: grade/);
  await expect(grade(TWO_ANNS_ROSTER, '--return')).rejects.toThrow(/^Write: grade/);
  const flags = ['stop-writes', '.', '--return', 'a.csv'];
  await expect(gradeAnything(flags)).rejects.toThrow(/--roster FILE/);
});

test('the CLI reads the assignment from a large single-file copy of Loom', () => {
  const folder = mkdtempSync(join(tmpdir(), 'loom-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'week.html');
  const page = `<!doctype html><html data-single><head></head>${'x'.repeat(2 ** 21)}`;
  writeFileSync(file, withMeta(page, [['loom-opens', classContent(week, []).opens]]));
  expect([isAssignment(file), assignmentIn(file)]).toEqual([true, week]);
});

test('a NUL in a roster is named with its line', async () => {
  await expect(grade(`${TWO_ANNS_ROSTER}\nB\0o,bo@example.org`)).rejects.toThrow(
    /Line 4 has a NUL/,
  );
});

const zipOf = (files: Record<string, string>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));

const EXCEL_SHEET =
  '<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" t="s"><v>1</v></c></row>' +
  '<row r="2"><c r="A2" t="s"><v>2</v></c><c r="B2"><v>7</v></c></row>';

const excel = (name: string, second = ''): Uint8Array =>
  zipOf({
    'xl/sharedStrings.xml': `<si><t>Name</t></si><si><t>ID</t></si><si>${name}</si>`,
    'xl/worksheets/sheet1.xml': EXCEL_SHEET,
    'xl/worksheets/sheet2.xml': second,
  });

test('a workbook is a roster, unless Loom would have to guess the sheet', async () => {
  const name = '<t>Lee, Ann</t>';
  expect(await grade(excel(name))).toBe(await grade('Name,ID\n"Lee, Ann",7'));
  const notes = '<row r="1"><c r="A1" t="str"><v>Exported on Monday</v></c></row>';
  expect(await grade(excel(name, notes))).toBe(await grade(excel(name)));
  await expect(grade(excel(name, EXCEL_SHEET))).rejects.toThrow(/has 2 sheets/);
  await expect(grade(zipOf({ 'a.txt': 'Ann Lee' }))).rejects.toThrow(/zip archive/);
});

test('the pronunciation that Excel keeps beside a name is not part of the name', async () => {
  const name = '<t>山田</t><rPh sb="0" eb="2"><t>ヤマダ</t></rPh>';
  expect(await grade(excel(name))).toBe(await grade('Name,ID\n山田,7'));
});

test('repeated cells, which OpenDocument stores as one, keep their columns', async () => {
  const cell = (text: string, times = 1): string =>
    `<table:table-cell table:number-columns-repeated="${times}">${text}</table:table-cell>`;
  const rows = [
    ['First name', 'Last name', 'Group', 'Room', 'ID'].map((text) => cell(text)),
    [cell('Ann'), cell('Lee'), cell('', 2), cell('7'), cell('', 16_000)],
  ];
  const sheet = zipOf({
    mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
    'content.xml': rows.map((row) => `<table:table-row>${row.join('')}</table:table-row>`).join(''),
  });
  expect(await grade(sheet)).toBe(await grade('First name,Last name,Group,Room,ID\nAnn,Lee,,,7'));
});
