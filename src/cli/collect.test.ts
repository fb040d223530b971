// Tests that grading drops no student: each submission in a folder gets a row with the right name and reason.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../base/assert.ts';
import { writeLink } from '../lab/recording/moment-link.ts';
import { writeHandIn } from '../grading/hand-in.ts';
import { playScene } from '../scenes/play-scene.ts';
import { readTable } from '../grading/files/table.ts';
import { listCsv, listSpreadsheet } from '../grading/hand-in-list.ts';
import { challengesNamed } from '../testing/fixtures/graded.ts';
import { gradeClass } from './course.ts';
import { sceneNamed } from './scenes.ts';

test('every file in a folder gets a row, including copies, a form, an email and files without a run', async () => {
  const scene = sceneNamed('two-leaders');
  const { lab } = await playScene(scene);
  for (const line of [...must(scene.challenge?.solution[0], 'a solution'), 'wait 5s'])
    await lab.run(line);
  const moment = { recording: lab.conductor.recording(), hash: lab.hash(), build: __BUILD_ID__ };
  const made = writeLink(moment);
  const link = (by: string) =>
    `https://loom.example/?challenge=two-leaders&by=${by}&hints=0${made.ok ? made.fragment : ''}`;
  const file = writeHandIn({ challenge: 'two-leaders', by: 'Mia Park', hints: 0, moment });
  const files = {
    'Mia Park_1_assignsubmission_file/run.json': Buffer.from(`\uFEFF${file}`, 'utf16le'),
    'Mia Park_1_assignsubmission_onlinetext/onlinetext.html': `<p>${link('Mia')}.</p>`,
    'Tom Roy_2_assignsubmission_file/run.json': file,
    'again.txt': link('Mia+Park'),
    'form.csv': `Week 3\nName;Link\n=1+1;${link('')}\nNoor;${link('Noor').split('#')[0]}\nSam;\n`,
    'hara.eml': `From: Pat <pat@example.org>\n\n${link("Kim+O'Hara")}`,
    'lizoe_7_5001_shot.png': Buffer.from('\x89PNG', 'latin1'),
  };
  const folder = mkdtempSync(join(tmpdir(), 'loom-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  mkdirSync(join(folder, 'Uma Sen_3_assignsubmission_file'));
  symlinkSync(join(folder, 'gone'), join(folder, 'vic.txt'), 'junction');

  const book = await gradeClass(challengesNamed('two-leaders'), folder, []);
  const rows = readTable(listCsv(book)).map(({ cells }) => cells);
  expect(
    rows.slice(1).map(([name, result, , , , , , note]) => `${name}: ${result}: ${note}`),
  ).toEqual(
    [
      /^Mia Park: Solved: $/,
      /^Mia Park: Solved: $/,
      /^Tom Roy: Copied: The hand-in has the name Mia Park on it/,
      /^Uma Sen: Cannot be read: This folder is empty/,
      /^Mia Park: Solved: $/,
      /^'=1\+1: Solved: $/,
      /^Noor: Cannot be read: This link is incomplete/,
      /^Sam: Cannot be read: There is no link to a run in this row/,
      /^Pat: Solved: The name in the hand-in is Kim O'Hara/,
      /^lizoe: Cannot be read: This is a picture/,
      /^vic: Cannot be read: This file cannot be read/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
  // A student's own resubmission is not flagged as a copy, but one under the same name from another source may be.
  expect(rows[1]?.[6]).toBe('Tom Roy, Mia Park (again.txt), =1+1 and Pat');
  expect(listCsv(book)).toMatch(/^name,.*,note,file\r\n/);
  expect(listSpreadsheet(book)).toMatch(
    /^\uFEFFname,.*,file,place,challenge\r\n[^]*form\.csv,row 3,two-leaders/,
  );
});
