// Tests which gradebook row an emailed submission goes to, and how an assignment link in the same email is handled.

import { expect, test } from 'vitest';
import { writeAssignmentLink } from './assignment-link.ts';
import { rowNoteWords, reviewWords } from './review-notes.ts';
import { gradebookOf } from './gradebook.ts';
import { readRoster } from './roster.ts';
import { assignmentWith, linkOf } from '../testing/fixtures/class.ts';
import { entriesOf, markerOf } from '../testing/fixtures/graded.ts';

const week = assignmentWith([{ rule: 1 }]);
const workBy = (by: string) => ({ assignment: week.id, by, tasks: {} });
const [zoe = '', bo = '', cy = ''] = ['Zoë Park', 'Bo Kim', 'Cy Diaz'].map(workBy).map(linkOf);
const zoesFile = JSON.stringify({ format: 'loom-work/1', ...workBy('Zoë Park') });
const made = writeAssignmentLink(week);
const task = `https://example.org/loom/${made.ok ? made.fragment : ''}`;

const mail = (from: string, body: string, file?: string): string =>
  [
    `From: ${from} <${from.replace(' ', '.')}@example.org>\nTo: prof@example.org\nSubject: Week 1`,
    'MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=part\n',
    `--part\nContent-Type: text/plain; charset=utf-8\n\n${body}\n`,
    ...(file === undefined
      ? []
      : [`--part\nContent-Disposition: attachment; filename=work.json\n\n${file}`]),
    '--part--\n',
  ].join('\n');

async function graded(texts: Record<string, string>, roster = 'Zoë Park\nBo Kim\nCy Diaz') {
  const entries = await entriesOf(markerOf(week), texts);
  const { rows, waiting, reviewItems, short } = gradebookOf(week, entries, readRoster(roster));
  const filled = [...rows, ...waiting].filter((row) => row.entries.length > 0);
  return {
    names: filled.map(({ name }) => name).toSorted(),
    notes: filled.flatMap(({ concerns }) =>
      concerns.map((concern) => rowNoteWords(concern, short)),
    ),
    reviewItems: reviewItems.map(({ concern }) => reviewWords(concern, short).title),
  };
}

const both = { names: ['Bo Kim', 'Zoë Park'], reviewItems: [] };

test('forwarded hand-ins go to those who signed them', async () => {
  const forwarded = { 'Cy Diaz.eml': mail('Tina Assistant', `> ${bo}`, zoesFile) };
  expect(await graded(forwarded)).toMatchObject(both);
  expect(await graded(forwarded, '')).toMatchObject(both);
  const apart = { 'a.eml': mail('Tina Assistant', bo), 'b.eml': mail('Tina Assistant', zoe) };
  expect(await graded(apart, '')).toMatchObject(both);
  expect(await graded({ 'a.eml': apart['a.eml'] })).toEqual({
    names: ['Bo Kim'],
    notes: ['a.eml was sent by Tina Assistant.'],
    reviewItems: [],
  });
});

test('a student who mails a classmate’s hand-in is flagged, and an LMS folder name takes precedence over the sender', async () => {
  const copied = { names: ['Cy Diaz'], reviewItems: ['Cy handed in Zoë’s work'] };
  expect(await graded({ 'a.eml': mail('Cy Diaz', zoe) })).toMatchObject(copied);
  const relabeled = zoe.replace(/by=[^#]*/, 'by=Cy%20Diaz');
  expect(await graded({ 'a.eml': mail('Tina Assistant', relabeled) })).toMatchObject(copied);
  expect(
    await graded({ 'Cy Diaz_7_assignsubmission_file/a.eml': mail('Tina Assistant', zoe) }),
  ).toMatchObject(copied);
  expect(await graded({ 'a.eml': mail('Cy Diaz', cy, zoesFile) })).toMatchObject({
    names: ['Cy Diaz', 'Zoë Park'],
    reviewItems: ['Cy mailed Zoë’s work'],
  });
});

test('the assignment’s link is ignored beside a hand-in, and explained when it comes alone', async () => {
  expect(await graded({ 'all.txt': `${zoe}\n\n${bo}\n\nIt was ${task}` })).toMatchObject(both);
  const zoeAlone = { names: ['Zoë Park'], reviewItems: [] };
  for (const from of ['Zoë Park', 'Tina Assistant'])
    expect(await graded({ 'a.eml': mail(from, `> ${task}`, zoesFile) })).toMatchObject(zoeAlone);
  expect(
    await graded({
      'Zoë Park_7_assignsubmission_onlinetext/text.txt': task,
      'Zoë Park_7_assignsubmission_file/work.json': zoesFile,
    }),
  ).toMatchObject(zoeAlone);
  expect(await graded({ 'a.eml': mail('Cy Diaz', task) })).toMatchObject({
    names: ['Cy Diaz'],
    notes: [expect.stringMatching(/not a hand-in.*“Save a file to hand in”/)],
  });
});
