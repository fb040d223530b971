// Tests that every gradebook export flags a copy when a student's Moodle folder contains a link with someone else's name.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { readTable } from '../grading/files/table.ts';
import { gradeAnything } from './course.ts';

const link = readFileSync(
  new URL('../testing/testdata/820c564/hand-in-link.txt', import.meta.url),
  'utf8',
).replace(/by=[^&#]*/, 'by=Ann+Lee');

afterEach(() => vi.restoreAllMocks());

async function grade(...args: string[]): Promise<{ table: string; summary: string }> {
  const out = vi.spyOn(process.stdout, 'write').mockClear().mockReturnValue(true);
  const error = vi.spyOn(process.stderr, 'write').mockClear().mockReturnValue(true);
  await gradeAnything(['two-leaders', ...args]);
  return { table: out.mock.calls.join(''), summary: error.mock.calls.join('') };
}

function resultOfBo(table: string) {
  const cells = readTable(table).find((row) => row.cells[0] === 'Bo Kim')?.cells;
  return { result: cells?.[1], note: cells?.[7] };
}

test.each([[['Bo Kim']], [['Ann Lee', 'Bo Kim']]])(
  'the copy is flagged when the folders belong to %j',
  async (students) => {
    const folder = mkdtempSync(join(tmpdir(), 'loom-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const all = join(folder, 'class');
    const roster = join(folder, 'roster.txt');
    const saved = join(folder, 'out.csv');
    for (const [i, student] of students.entries()) {
      const studentFolder = join(all, `${student}_10${i}_assignsubmission_onlinetext`);
      mkdirSync(studentFolder, { recursive: true });
      writeFileSync(join(studentFolder, 'onlinetext.html'), `<p>${link}</p>`);
    }
    writeFileSync(roster, 'Ann Lee\nBo Kim');
    const copied = {
      result: 'Copied',
      note: 'The hand-in has the name Ann Lee on it, so it does not count.',
    };

    const plain = await grade(all);
    expect(resultOfBo(plain.table)).toEqual(copied);
    expect(plain.summary).toMatch(`: ${students.length - 1} solved, 0 not solved, 1 copied,`);
    await grade(all, '--out', saved);
    expect(resultOfBo(readFileSync(saved, 'utf8'))).toEqual(copied);

    const withRoster = await grade(all, '--roster', roster, '--out', saved);
    expect(resultOfBo(withRoster.table)).toEqual(copied);
    expect(withRoster.summary).toContain('Bo handed in Ann’s work');
    expect(readFileSync(saved, 'utf8')).toContain('Bo Kim,0,0,0,Copied: from Ann,');
  },
);
