// Rosters from outside the project, each with its right result on the command line and in the page. `LOOM_INPUTS` names
// their folder; without it there is nothing to test.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { rawRows } from '../src/grading/files/table.ts';
import { chooseWith, savedTable } from './support/files.ts';
import { expect, test } from './support/test.ts';
import { namesIn } from '../src/scripts/listing.mjs';

const folder = process.env['LOOM_INPUTS'];

/** Each row's name and score. The only hand-in is Li Liu's, who gets an extra row if the roster lacks her. */
const ROSTERS: Readonly<Record<string, readonly string[]>> = {
  'first-name-a.csv': ['Li Liu 25', 'John Johnson 0'],
  'heading-a.csv': ['Li Liu 25', 'Mia Park 0'],
  'language-a.csv': ['Ana Ruiz 0', 'Ana Soler 0', 'Li Liu 25'],
  'points-row-a.csv': ['Ana Ruiz 0', 'Li Liu 25'],
  'return-a.csv': ['Lee, Ann 0', 'Liu, Li 25'],
};

const scoresIn = (csv: string): string[] =>
  rawRows(csv)
    .slice(1)
    .map(({ cells }) => `${cells[0]} ${cells[2]}`);

const textOf = (path: string): string => readFileSync(path, 'utf8');

if (folder !== undefined)
  test('rosters', async ({ page }, info) => {
    test.slow();
    const place = resolve(folder, 'workshop');
    const at = (name: string): string => join(place, name);
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const out = info.outputPath('out.csv');
    const back = info.outputPath('back.csv');
    const grade = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', 'grade', at('workshop.yaml')];
    const tables = namesIn(place).filter((name) => name.endsWith('.csv'));
    expect(tables.toSorted()).toEqual(Object.keys(ROSTERS));
    await page.goto('/?teachers=gradebook&host=one&storage=memory');
    await chooseWith(page, button('Choose files'), at('workshop.yaml'));
    await expect(button('Add the roster')).toBeVisible();
    await page
      .locator('.inbox input[type=file]')
      .first()
      .setInputFiles(at('hand-ins/Li-Liu.loom.json'));
    for (const [name, right] of Object.entries(ROSTERS)) {
      const flags = ['--roster', at(name), '--out', out, '--return', back];
      execFileSync(process.execPath, [...grade, at('hand-ins'), ...flags], { stdio: 'pipe' });
      expect.soft(scoresIn(textOf(out)), name).toEqual(right);
      await button('Change the roster').click();
      await chooseWith(page, button('Open a table'), at(name));
      await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(
        textOf(at(name)).replaceAll('\r', ''),
      );
      await button('Keep the roster').click();
      expect.soft(scoresIn(await savedTable(page)), name).toEqual(right);
      await button('Save for my platform').click();
      const download = page.waitForEvent('download');
      await button('Save').click();
      expect.soft(textOf(await (await download).path()), name).toBe(textOf(back));
    }
    const filled = textOf(at('return-a.csv')).replace('lliu,A,', 'lliu,A,2.5');
    expect(rawRows(textOf(back))).toEqual(rawRows(filled));
  });
