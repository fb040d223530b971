// Checks external roster files against their expected results, on the command line and in the page. Set `LOOM_INPUTS` to
// their folder, or nothing is tested.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { rawRows } from '../src/grading/files/table.ts';
import { chooseWith, savedTable } from './support/files.ts';
import { expect, test } from './support/test.ts';
import { namesIn } from '../src/scripts/listing.mjs';

const folder = process.env['LOOM_INPUTS'];

interface Expected {
  /** Each row's name and score. */
  readonly scores: readonly string[];
  /** The one column that changes in the exported table, starting with its heading. */
  readonly column?: readonly string[];
  readonly note?: RegExp;
}

/** The expected results. Only Li Liu has submitted work, and she gets an extra row if the roster omits her. */
const WORKSHOP: Readonly<Record<string, Expected>> = {
  'first-name-a.csv': { scores: ['Li Liu 25', 'John Johnson 0'] },
  'heading-a.csv': { scores: ['Li Liu 25', 'Mia Park 0'] },
  'language-a.csv': { scores: ['Ana Ruiz 0', 'Ana Soler 0', 'Li Liu 25'] },
  'points-row-a.csv': { scores: ['Ana Ruiz 0', 'Li Liu 25'] },
  'return-a.csv': {
    scores: ['Lee, Ann 0', 'Liu, Li 25'],
    column: ['Workshop (101)', 'Manual Posting', '10.00', '', '2.5', ''],
  },
};

const BOTH = ['Ann Lee 50', 'Zoë Müller 100'];
const CLASSROOM: Readonly<Record<string, Expected>> = {
  'brightspace.csv': {
    scores: BOTH,
    column: ['Day 1 Points Grade <Numeric MaxPoints:20 Weight:10>', '10', '20'],
  },
  'moved-column.csv': { scores: BOTH, column: ['Grade', '10', '20'] },
  'signed-up-twice.csv': {
    scores: BOTH,
    column: ['Day 1', '50', '100', '50'],
    note: /counted once: Ann Lee/,
  },
  'zoom.csv': { scores: BOTH, column: ['Day 1', '50', '100'] },
};

const SETS = [
  ['workshop', 'workshop.yaml', WORKSHOP],
  ['classroom', 'day-1.yaml', CLASSROOM],
] as const;

const cellsIn = (csv: string): (readonly string[])[] => rawRows(csv).map(({ cells }) => cells);

function withColumn(csv: string, column: readonly string[]): string[][] {
  const rows = cellsIn(csv);
  const at = [...(rows[0] ?? []), column[0]].indexOf(column[0]);
  return rows.map((cells, i) => cells.toSpliced(at, 1, column[i] ?? ''));
}

const scoresIn = (csv: string): string[] =>
  rawRows(csv)
    .slice(1)
    .map(({ cells }) => `${cells[0]} ${cells[2]}`);

const textOf = (path: string): string => readFileSync(path, 'utf8');

if (folder !== undefined)
  for (const [set, assignment, rosters] of SETS)
    test(`the ${set} rosters give the expected results`, async ({ page }, info) => {
      test.slow();
      const place = resolve(folder, set);
      const at = (name: string): string => join(place, name);
      const button = (name: string) => page.getByRole('button', { name, exact: true });
      const out = info.outputPath('out.csv');
      const back = info.outputPath('back.csv');
      const grade = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', 'grade', at(assignment)];
      const tables = namesIn(place).filter((name) => name.endsWith('.csv'));
      expect(tables.toSorted()).toEqual(Object.keys(rosters));
      await page.goto('/?teachers=gradebook&host=one&storage=memory');
      await chooseWith(page, button('Choose files'), at(assignment));
      await expect(button('Add the roster')).toBeVisible();
      await page
        .locator('.inbox input[type=file]')
        .first()
        .setInputFiles(namesIn(at('hand-ins')).map((name) => at(`hand-ins/${name}`)));
      for (const [name, { scores, column, note }] of Object.entries(rosters)) {
        const flags = ['--roster', at(name), '--out', out, '--return', back];
        const run = spawnSync(process.execPath, [...grade, at('hand-ins'), ...flags], {
          encoding: 'utf8',
        });
        expect(run.status, run.stderr).toBe(0);
        if (note) expect.soft(run.stderr).toMatch(note);
        if (column)
          expect.soft(cellsIn(textOf(back)), name).toEqual(withColumn(textOf(at(name)), column));
        expect.soft(scoresIn(textOf(out)), name).toEqual(scores);
        await button('Change the roster').click();
        await chooseWith(page, button('Open a table'), at(name));
        await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(
          textOf(at(name)).replaceAll('\r', ''),
        );
        if (note) await expect(page.getByRole('dialog')).toContainText(note);
        await button('Keep the roster').click();
        expect.soft(scoresIn(await savedTable(page)), name).toEqual(scores);
        await button('Save for my platform').click();
        const download = page.waitForEvent('download');
        await button('Save').click();
        expect.soft(textOf(await (await download).path()), name).toBe(textOf(back));
      }
    });
