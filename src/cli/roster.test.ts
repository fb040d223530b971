// A platform's table comes back with one column filled in, and flags choose the columns that Loom cannot.

import { strToU8, zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { gradebookOf } from '../grading/gradebook.ts';
import { judgesOf } from '../grading/judges.ts';
import { Marker } from '../grading/marks.ts';
import { readRosterFile } from '../grading/roster-file.ts';
import { writeWork } from '../grading/work.ts';
import { LIBRARY } from '../lessons/library.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { entriesOf } from '../testing/fixtures/graded.ts';
import { givenRoster, prepareReturn } from './roster.ts';

const said = vi.fn<() => boolean>(() => true);
beforeEach(() => void vi.spyOn(process.stderr, 'write').mockImplementation(said.mockClear()));
afterEach(() => vi.restoreAllMocks());

const week = assignmentWith([{ rule: 'vote' }, { rule: 1, points: 2 }]);

/** The one hand-in earns a third of the points. */
async function returned(
  roster: string,
  flags = {},
  by = 'Bo Kim',
): Promise<{ csv: string; notes: string }> {
  const { students, table } = givenRoster('class.csv', roster, undefined);
  const fill = prepareReturn(table, 'Raft', flags);
  const marker = new Marker(week, LIBRARY, {
    ...judgesOf(''),
    rule: async () => ({ verdict: 'right', note: '' }),
  });
  const tasks = { 'rule:vote': { kind: 'rule', text: 'true', tries: 1 } } as const;
  const entries = await entriesOf(marker, {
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
  canvas('Week 2 (1),Quiz (2)', '{>10},9.00'),
  'Student;ID;Section;Raft (2)\nPoints Possible;;;1.000,00\nKim, Bo;7;A;{>333,33}',
  'Student,ID,Section,Quiz (1){>,Raft}\nPoints Possible,,,5{>,100}\nBo Kim,7,A,4{>,33.33}\nCy Wu,8,A,{>,}',
  'Identifier,Full name,Grade,Maximum Grade,Last modified (grade),Feedback\nParticipant 7,Bo Kim,{>2},6.00,-," a\n""b"""',
  'ID,Vollständiger Name,Bewertung,Bestwertung\nTeilnehmer/in7,Bo Kim,{>"3,33"},"10,00"',
  'Last Name,First Name,Total [Total Pts: up to 9 Score] |1,Raft [Total Pts: 9 Score] |2\nKim,Bo,,{Needs Grading>3}',
  'Last Name,First Name,Email Address,Raft\n,,Points,60\nKim,Bo,b@x.org,{>20}',
  "Name,A,B,C,D,Raft\nPoints,,,,,3\nBo Kim,{>'}=1+1,{>'}-1+A1,+49 30 1,007,{->1}",
])('only the marked cells change in %j', async (marked) => {
  const side = (group: string): string => marked.replaceAll(/\{(.*?)>(.*?)\}/g, group);
  expect((await returned(side('$1'))).csv).toBe(side('$2'));
});

test.each(['9.00', '0', 'EX', 'N/A'])(
  '%s stays, even in a column that was chosen',
  async (cell) => {
    const csv = canvas('Quiz (1),Raft (2)', `${cell},${cell}`);
    const notes = expect.stringContaining(`Kim, Bo keeps ${cell},`);
    for (const flags of [{}, { into: '4' }])
      expect(await returned(csv, flags)).toEqual({ csv, notes });
  },
);

test('a namesake’s grade goes into her own row, or waits', async () => {
  const roster = 'Name,ID\nTotal,\n\nBo Kim,1001\nBo Kim,1002';
  expect((await returned(roster, {}, 'Bo Kim 1002')).csv).toMatch(/1001,\nBo Kim,1002,33.33$/);
  expect((await returned(roster)).notes).toMatch(/0 grades.*until you pick the student: Bo Kim\./);
});

test('Loom asks for a column or a maximum that the table does not settle', async () => {
  const two = canvas('Quiz (1),Essay (2)', ',');
  await expect(returned(two)).rejects.toThrow(/--into.* 4 “Quiz \(1\)”, 5 “Essay \(2\)”, 7 “Raft”/);
  await expect(returned(two, { into: 'Final Score' })).rejects.toThrow(/not a column/);
  expect((await returned(two, { into: 'essay (2)' })).notes).toMatch(
    /maximum of 10\. Its heading is not/,
  );
  const moodle = 'First name\tLast name\tAssignment: Raft (Real)\nBo\tKim\t-';
  await expect(returned(moodle)).rejects.toThrow(/--out-of/);
  expect((await returned(moodle, { 'out-of': '15' })).csv).toMatch(/Bo,Kim,5$/);
  await expect(returned('Full name,Grade,Scale\nBo Kim,,"No\nYes"')).rejects.toThrow(/a scale/);
  await expect(returned('Bo Kim')).rejects.toThrow(/platform’s own table/);
});

test('a workbook’s hyphens and negative numbers come back as they were', async () => {
  const rowOf = (line: string): string =>
    `<row>${line.replaceAll(/([^,]+),?/g, '<c t="str"><v>$1</v></c>')}</row>`;
  const sheet = ['Name,A,B,C', 'Bo Kim,-,-2'].map(rowOf).join('');
  const read = readRosterFile(zipSync({ 'xl/worksheets/sheet1.xml': strToU8(sheet) }));
  expect((await returned(read.ok ? read.text : '')).csv).toBe(
    'Name,A,B,C,Raft\nBo Kim,-,-2,,33.33',
  );
});

test('a guess is said with its names, and `--names` replaces it', () => {
  const roster = 'Crew,Hacker,Email\nSite Ops,Bo,b@x.org';
  for (const names of ['hacker', '2'])
    expect(givenRoster('a.csv', roster, names).students).toMatchObject([{ name: 'Bo' }]);
  expect(said).not.toHaveBeenCalled();
  givenRoster('a.csv', roster, undefined);
  expect(said.mock.calls.join()).toMatch(/guessed .*“Crew”\. It read Site Ops\.\n.*--names/);
  expect(() => givenRoster('a.csv', roster, 'Who')).toThrow(/“Who” is not .* 2 “Hacker”/);
});
