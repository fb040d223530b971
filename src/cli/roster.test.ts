// Tests that an LMS's grade table is returned with one column filled in, and that flags select the columns that Loom
// cannot guess.

import { strToU8, zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { gradebookOf } from '../grading/gradebook.ts';
import { judgesOf } from '../grading/task-judges.ts';
import { WorkGrader } from '../grading/work-grader.ts';
import { readRosterFile } from '../grading/roster-file.ts';
import { writeWork } from '../grading/work.ts';
import { LIBRARY } from '../lessons/library.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { entriesOf } from '../testing/fixtures/graded.ts';
import { parseRoster, prepareReturn } from './roster.ts';

const stderrWrite = vi.fn<() => boolean>(() => true);
beforeEach(
  () => void vi.spyOn(process.stderr, 'write').mockImplementation(stderrWrite.mockClear()),
);
afterEach(() => vi.restoreAllMocks());

const week = assignmentWith([{ rule: 'vote' }, { rule: 1, points: 2 }]);

/** Grades one submission that earns a third of the points, and returns the filled-in table. */
async function fillTable(
  roster: string,
  flags = {},
  by = 'Bo Kim',
): Promise<{ csv: string; notes: string }> {
  const { students, table } = parseRoster('class.csv', roster, undefined);
  const fill = prepareReturn(table, 'Raft', flags);
  const grader = new WorkGrader(week, LIBRARY, {
    ...judgesOf(''),
    rule: async () => ({ verdict: 'right', note: '' }),
  });
  const tasks = { 'rule:vote': { kind: 'rule', text: 'true', tries: 1 } } as const;
  const entries = await entriesOf(grader, {
    'a.json': writeWork({ assignment: week.id, by, tasks }),
  });
  const { csv, notes } = fill(gradebookOf(week, entries, students));
  return { csv: csv.replaceAll('\r\n', '\n').trimEnd(), notes: notes.join(' ') };
}

const canvas = (headings: string, cells: string): string =>
  [
    `Student,ID,Section,${headings},Final Score`,
    ',,,Manual Posting,,',
    '"    Points Possible",,,30.00,10.00,(read only)',
    `"Kim, Bo",7,A,${cells},`,
    '"Wu, Cy",8,A,,,-1.50',
    '"Student, Test",9,A,,,',
  ].join('\n');

// In each table, `{before>after}` marks what changes.
test.each([
  canvas('Quiz (1),Raft (2)', ',{>3.33}'),
  canvas('Quiz (1),Raft （2）', ',{>3.33}'),
  'Raft,Student\n6,Points Possible\n{>2},Bo Kim',
  'Student,Notes,Week 2 (1),Final Score\nPoints Possible,,30,(read only)\nBo Kim,,{>10},',
  'Student;ID;Section;Raft (2)\nPoints Possible;;;1.000,00\nKim, Bo;7;A;{>333,33}',
  'Student,ID,Section,Quiz (1){>,Raft}\nPoints Possible,,,5{>,100}\nBo Kim,7,A,4{>,33.33}\nCy Wu,8,A,{>,}',
  'Identifier,Full name,Grade,Maximum Grade,Last modified (grade),Feedback\nParticipant 7,Bo Kim,{>2},6.00,-," a\n""b"""',
  'ID,Vollständiger Name,Bewertung,Bestwertung\nTeilnehmer/in7,Bo Kim,{>"3,33"},"10,00"',
  'Last Name,First Name,Total [Total Pts: up to 9 Score] |1,Raft [Total Pts: 9 Score] |2\nKim,Bo,,{Needs Grading>3}',
  'Last Name,First Name,Email Address,Raft\n,,Points,60\nKim,Bo,b@x.org,{>20}',
  'Name,{>Raft,}End-of-Line Indicator\nBo Kim,{>33.33,}#',
  'Name,MaxGrade,Grade\nBo Kim,6,{>2}\nCy Wu,N/A,',
  "Name,A,B,C,D,Raft\nPoints,,,,,3\nBo Kim,{>'}=1+1,{>'}-1+A1,+49 30 1,007,{->1}",
])('only the marked cells change in %j', async (marked) => {
  const side = (group: string): string => marked.replaceAll(/\{(.*?)>(.*?)\}/g, group);
  expect((await fillTable(side('$1'))).csv).toBe(side('$2'));
});

test.each(['9.00', '0', 'EX', 'N/A'])(
  'an existing grade of %s is kept, even in an explicitly chosen column',
  async (cell) => {
    const csv = canvas('Quiz (1),Raft (2)', `${cell},${cell}`);
    const notes = expect.stringContaining(`Kim, Bo keeps ${cell},`);
    for (const flags of [{}, { into: '4' }])
      expect(await fillTable(csv, flags)).toEqual({ csv, notes });
  },
);

test('a grade for a duplicate name goes into the row with the matching ID, or waits for a decision', async () => {
  const roster = 'Name,ID\nTotal,\n\nBo Kim,1001\nBo Kim,1002';
  expect((await fillTable(roster, {}, 'Bo Kim 1002')).csv).toMatch(/1001,\nBo Kim,1002,33.33$/);
  expect((await fillTable(roster)).notes).toMatch(/0 grades.*until you pick the student: Bo Kim\./);
});

test.each([
  'Name,Email\nBo Kim,b@x.org\n"KIM, Bo",B@x.org\nBo Kim,c@x.org',
  'Bo Kim <b@x.org>; Bo Kim <c@x.org>; Bo Kim <b@x.org>',
])('a repeated student is counted once and named, and a namesake stays: %j', (roster) => {
  const { students } = parseRoster('a.csv', roster);
  expect(students.map(({ email }) => email)).toEqual(['b@x.org', 'c@x.org']);
  expect(stderrWrite.mock.calls.join()).toMatch(/counted once: Bo Kim\./);
});

test('Loom asks for the column or the maximum when the table is ambiguous', async () => {
  const two = canvas('Quiz (1),Essay (2)', ',');
  await expect(fillTable(canvas('Raft (1),Raft (2)', ','))).rejects.toThrow(/Several.*--into/);
  expect((await fillTable(two, { into: 'essay (2)' })).notes).toMatch(
    /maximum of 10\. Its heading is not/,
  );
  await expect(fillTable('Name,Raft quiz,Notes\nBo Kim,,')).rejects.toThrow(
    /grades: “Raft quiz” and a new column\..*--into.* 4 “Raft”/,
  );
  const long = 'Name,ID,Assignment,Points,Max points\nBo Kim,1,A,,3\nBo Kim,1,B,,3';
  await expect(fillTable(long)).rejects.toThrow(/Export only this assignment\.$/);
  expect((await fillTable(`${long}\nCy,2,Raft,,3`)).notes).toMatch(/no row for .*: Bo Kim/);
  const moodle = 'First name\tLast name\tAssignment: Raft (Real)\nBo\tKim\t-';
  await expect(fillTable(moodle)).rejects.toThrow(/--out-of/);
  expect((await fillTable(moodle, { 'out-of': '15' })).csv).toMatch(/Bo,Kim,5$/);
  await expect(fillTable('Full name,Grade,Scale\nBo Kim,,"No\nYes"')).rejects.toThrow(/a scale/);
  await expect(fillTable('Bo Kim')).rejects.toThrow(/platform’s own table/);
});

test('a workbook’s hyphens and negative numbers come back as they were', async () => {
  const rowOf = (line: string): string =>
    `<row>${line.replaceAll(/([^,]+),?/g, '<c t="str"><v>$1</v></c>')}</row>`;
  const sheet = ['Name,A,B,C', 'Bo Kim,-,-2'].map(rowOf).join('');
  const read = readRosterFile(zipSync({ 'xl/worksheets/sheet1.xml': strToU8(sheet) }));
  expect((await fillTable(read.ok ? read.text : '')).csv).toBe(
    'Name,A,B,C,Raft\nBo Kim,-,-2,,33.33',
  );
});

test('a guessed name column is reported with its names, and `--names` overrides it', () => {
  const roster = 'Crew,Hacker,Email\nSite Ops,Bo,b@x.org';
  for (const names of ['hacker', '2'])
    expect(parseRoster('a.csv', roster, names).students).toMatchObject([{ name: 'Bo' }]);
  expect(stderrWrite).not.toHaveBeenCalled();
  parseRoster('a.csv', roster, undefined);
  expect(stderrWrite.mock.calls.join()).toMatch(/guessed .*“Crew”\. It read Site Ops\.\n.*--names/);
  expect(() => parseRoster('a.csv', roster, 'Who')).toThrow(/“Who” is not .* 2 “Hacker”/);
});

test.each([',', '9,'])(
  'empty columns are suggested but not filled when there are several candidates: %j',
  async (cells) => {
    const { notes } = await fillTable(canvas('HW (1),Exam (2)', cells));
    expect(notes).toMatch(/^A new column.*instead: “HW \(1\)” and “Exam \(2\)”\..*--into/);
  },
);

test('a table of points is not a worksheet, so another column or a new one can be chosen', async () => {
  const csv = 'Name,Points,Max points,Extra\nBo Kim,4,6,';
  expect((await fillTable(csv, { into: 'Extra' })).csv).toMatch(/4,6,2$/);
  expect((await fillTable(csv, { into: 'Raft' })).csv).toMatch(/4,6,,33.33$/);
});

test('a full column can be chosen, and only `--replace` changes its grades', async () => {
  const csv = 'Name,Quiz,HW\nPoints,3,6\nBo Kim,3,1\nCy Wu,3,5';
  expect(await fillTable(csv, { into: '3' })).toEqual({
    csv,
    notes: expect.stringMatching(/Bo Kim keeps 1.*--replace/),
  });
  expect(await fillTable(csv, { into: '3', replace: true })).toEqual({
    csv: csv.replace('3,1', '3,2'),
    notes: expect.stringContaining('Bo Kim gets 2 instead of 1.'),
  });
});

const GERMAN = [
  'Vorname;Nachname;Institution;Abteilung;Ort;Test: A (Punkte);Aufgabe: Summe (Punkte);Kurs gesamt (Punkte);Geladen',
  'Bo;Kim;;;Ulm;7,5;-;-;1798400000',
].join('\n');

test('only the assignments of a Moodle gradebook are offered', async () => {
  expect((await fillTable(GERMAN)).notes).toContain(
    'instead: “Test: A (Punkte)” and “Aufgabe: Summe (Punkte)”.',
  );
  const one = GERMAN.replace('Test: A (Punkte);', '').replace('7,5;', '');
  expect((await fillTable(one, { 'out-of': '3' })).csv).toContain('Ulm;1;-;');
});

test.each([
  ['3', /“Institution” describes the students/, GERMAN],
  ['Ort', /something other than points/, GERMAN],
  ['8', /a total/, GERMAN],
  ['Final Score', /a total/, canvas('A,B', ',')],
  ['Feedback', /worksheet/, 'Name,Grade,Maximum Grade,Feedback\nBo Kim,,5,'],
  ['12', /not a column of the roster/, GERMAN],
])('`--into %s` is refused with its reason', async (into, reason, roster) => {
  await expect(fillTable(roster, { into })).rejects.toThrow(reason);
});

test('a list that could be a table gets a warning, and flags make Loom read it as a table', () => {
  const read = (text: string, names?: string, headings?: string): string =>
    parseRoster('a.csv', text, names, headings)
      .students.map(({ name }) => name)
      .join('|');
  const roster = 'Goes by,Particle,Clan\nEva,de,Gil\nLi,,Liu';
  expect(read(roster, 'goes by,2,Clan')).toBe('Eva de Gil|Li Liu');
  expect(read(roster, '1,3', 'yes')).toBe('Eva Gil|Li Liu');
  expect(read('Hacker\nLi Liu', 'Hacker')).toBe('Li Liu');
  expect(read('Bo,none\nCy,7', '1', 'no')).toBe('Bo|Cy');
  expect(read('Liu, Li\nKim, Bo')).toBe('Liu, Li|Kim, Bo');
  expect(read('Liu, Li, Jr.\nKim, Bo, Sr.')).toBe('Liu, Li, Jr.|Kim, Bo, Sr.');
  expect(stderrWrite).not.toHaveBeenCalled();
  expect(read(roster)).toBe(roster.replaceAll('\n', '|'));
  expect(stderrWrite.mock.calls.join()).toMatch(/guessed that each line is one name[^]*--names/);
  expect(read('2,Li,Liu\n3,Bo,Kim', '2,3')).toBe('Li Liu|Bo Kim');
  expect(stderrWrite.mock.calls.join()).toMatch(
    /guessed that the table has no headings[^]*--headings/,
  );
  expect(() => read(roster, '1', 'maybe')).toThrow(/yes or no/);
});
