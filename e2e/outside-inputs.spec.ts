// Checks external files against their expected results, on the command line and in the page. Set `LOOM_INPUTS` to their
// folder, or nothing is tested.

import { spawnSync } from 'node:child_process';
import { copyFileSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { peekText } from '../src/lab/files/decode.ts';
import { chooseWith, dropOn, openRecordingFile, savedTable } from './support/files.ts';
import { openStopped } from './support/live-page.ts';
import { expect, test, type Page } from './support/test.ts';
import { openAudiencePage } from './support/road.ts';
import { namesIn } from '../src/scripts/listing.mjs';

const folder = process.env['LOOM_INPUTS'];
const QUERY = '?seed=7&host=one&storage=memory';

const ANN = /^Ann Lee,Solved,1 of 1,,4,0,,,/;
const MOODLE = [ANN, /^Bo Kim,Solved,/, /^Zoë 李,Solved,/];
const HAND_INS: Readonly<Record<string, readonly RegExp[]>> = {
  'apostrophe.txt': [
    /^Bo O'Brien,Solved,1 of 1,,4,0,/,
    /^Zoe \(group 2\),Solved/,
    /^Bo Kim,Solved/,
  ],
  'bom.json': [ANN],
  copied: [/^Ann Lee,Solved,.*,Cy Diaz,/, /^Cy Diaz,Copied,.*,Ann Lee,.*Cy Diaz_104/],
  'form-cut-links.csv': [
    ANN,
    /^Zoë 李,.*link is incomplete/,
    /^Bo Kim,.*end of this link is missing/,
  ],
  'form-without-names.csv': [
    /^Ann Lee,Solved,.*,Cy Diaz,/,
    /^Cy Diaz,Solved,.*,Ann Lee,/,
    /^Bo Kim,Solved,1 of 1,,4,0,,/,
    /^Dee Fox,.*no link to a run/,
    /^Ed Gray,.*has no run/,
  ],
  'full-stop.txt': [ANN],
  moodle: MOODLE,
  'moodle.zip': MOODLE,
  'utf16.txt': [ANN],
  'wrapped.txt': [ANN],
};

/**
 * The expected exit code and output of `check`. With code 1, the lesson opens and the editor flags the problem. With 2,
 * both reject it.
 */
const LESSONS: Readonly<Record<string, readonly [code: number, says: RegExp]>> = {
  'bind-order.yaml': [0, /1 step happens/],
  'capital-allow.yaml': [0, /solution 1: solved/],
  'capital-field.yaml': [2, /Line 26, .*Say: .*`say`/],
  'comma-in-hint.yaml': [1, /comma needs quotes/],
  'comma-in-option.yaml': [2, /comma needs quotes/],
  'curly-condition.yaml': [0, /solution 1: solved/],
  'curly-say.yaml': [2, /curly quotes/],
  'end-false.yaml': [0, /solution 1: solved/],
  'five-stores.yaml': [0, /wrong way 1: not solved: Two stores are down\n/],
  'hash-in-say.yaml': [1, /`#` starts a comment/],
  'slow-disk.yaml': [0, /wins is no, “It does not wait”/],
  'typo-in-answer.yaml': [1, /`op\(2\)` has no field `done`/],
  'typo-in-expect.yaml': [1, /no field `down`[^]*no field `leeder`/],
  'typo-in-never.yaml': [1, /no field `down`/],
  'utf-16.yaml': [0, /wins is no/],
  'windows-1252.yaml': [0, /happens?/],
};

/** A condition that must hold at the end, and a note that both the command line and the page must show. */
const SCRIPTS: Readonly<Record<string, readonly [holds: string, note?: RegExp]>> = {
  'capital-stores.txt': ['stores().length == 5'],
  'cr-only.txt': ["key('a').value == '1'"],
  'curly-key.txt': ['op(2).ended', /curly quotes of ‘name’/],
  'five-seconds.txt': ['now >= 5000'],
  'lock-renewed.txt': ["txn('A').committed"],
  'recording-bom.json': ['now > 0'],
  'utf-16.txt': ["key('a').value == '1'"],
  'windows-1252.txt': ["key('café').value == '1'"],
};

const isLegacy = (name: string): boolean => name.startsWith('windows-1252');

/** Checks that a command refuses a legacy file, and returns the option that makes it read the file. */
function encodingOption(command: string, name: string, path: string): string[] {
  if (!isLegacy(name)) return [];
  const all = expect.stringMatching(/Line \d+ is not valid UTF-8[^]*--encoding windows-1252/);
  expect.soft(loom(command, path), name).toMatchObject({ status: 2, all });
  return ['--encoding', 'windows-1252'];
}

async function chooseEncoding(page: Page, name: string): Promise<void> {
  if (isLegacy(name)) await page.getByRole('button', { name: /^Western European [^(]/ }).click();
}

function loom(...args: string[]) {
  const program = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts', ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, program, { encoding: 'utf8' });
  return { status, stdout, all: stdout + stderr };
}

/** Lists each file with its path and expected result. A file without an expected result fails the test. */
function filesOf<Expected>(kind: string, table: Readonly<Record<string, Expected>>) {
  const place = resolve(folder ?? '', kind);
  expect(namesIn(place)).toEqual(Object.keys(table));
  return Object.entries(table).map(([name, right]) => ({ name, path: join(place, name), right }));
}

if (folder !== undefined) {
  test('external submissions get the expected grades', async ({ page }) => {
    await openStopped(page, QUERY);
    await openAudiencePage(page, 'teachers');
    await page.getByRole('button', { name: /^Gradebook/ }).click();
    const rowsOf = (csv: string) => csv.trim().split('\r\n').slice(1);
    for (const { name, path, right } of filesOf('hand-ins', HAND_INS)) {
      const rows = right.map((row) => expect.stringMatching(row));
      expect.soft(rowsOf(loom('grade', 'stop-writes', path).stdout), name).toEqual(rows);
      await dropOn(page, page.getByLabel('Links'), [path]);
      expect.soft(rowsOf(await savedTable(page)), name).toEqual(rows);
      await page.getByRole('button', { name: 'Clear' }).click();
    }
  });

  test('external lessons open or report the expected error', async ({ page }) => {
    const files = filesOf('lessons', LESSONS);
    await openStopped(page, QUERY);
    await openAudiencePage(page, 'teachers');
    for (const { name, path, right } of files) {
      const [status, says] = right;
      expect
        .soft(loom('check', path, ...encodingOption('check', name, path)), name)
        .toMatchObject({ status, all: expect.stringMatching(says) });
      await chooseWith(page, page.getByRole('button', { name: 'Open a lesson from a file' }), path);
      await chooseEncoding(page, name);
      if (status === 2) {
        // Strip the backticks, because notices render code in a code font instead.
        const shown = RegExp(says.source.replaceAll('`', ''), says.flags);
        await expect(page.getByText(`could not open ${name}`)).toContainText(shown);
        continue;
      }
      await expect(page.locator('.learn-title')).toHaveText(/Two values|How many|Does one/);
      if (isLegacy(name)) await expect(page.getByText('Läden').first()).toBeVisible();
      if (name === 'bind-order.yaml') {
        // A custom lesson's URL doubles as a shareable link.
        await expect(page).toHaveURL(/#s=1\./);
        await page.reload();
        await expect(page.locator('.lesson-say')).toContainText(/leads term \d/);
      }
      await page.getByRole('button', { name: 'For teachers' }).click();
    }
    await page.getByRole('button', { name: 'Write a lesson' }).click();
    for (const { path, right } of files.filter((file) => file.right[0] === 1)) {
      await page.getByRole('textbox', { name: 'Lesson' }).fill(peekText(readFileSync(path)));
      await expect(page.locator('.editor-text')).toContainText(right[1]);
      await expect(page.locator('.editor-said')).toContainText(/\d warning|a mistake|\d mistakes/);
    }
  });

  test('the class file shows instructions in a preview', async ({ browser }, info) => {
    const workshop = resolve(folder, 'workshop');
    loom('site', '--single', info.outputPath('class.html'), join(workshop, 'workshop.yaml'));
    const preview = info.outputPath('preview.html');
    copyFileSync(join(workshop, 'preview-a.html'), preview);
    const page = await browser.newPage();
    await page.goto(pathToFileURL(preview).href);
    const shown = await page.frameLocator('iframe').locator('body').innerText();
    expect(shown).toMatch(/^Workshop\n+Download this file, then open it.*$/);
    await page.close();
  });

  test('external scripts reach the expected state', async ({ page }) => {
    for (const { name, path, right } of filesOf('scripts', SCRIPTS)) {
      const [holds, note = /hash/] = right;
      const run = loom('run', path, '--expect', holds, ...encodingOption('run', name, path));
      expect.soft(run, name).toMatchObject({ status: 0, all: expect.stringMatching(note) });
      if (name === 'recording-bom.json') expect(run.stdout).toContain('96d3245b6ac07229');
      await openStopped(page, QUERY);
      await openRecordingFile(page, path);
      await chooseEncoding(page, name);
      // If the file causes a warning, it is shown instead of the usual “opened” notice.
      await expect(
        page.getByText(right[1] ?? 'The recording runs in its own cluster.').first(),
      ).toBeVisible();
      const hash = /^hash\s+(\w+)/m.exec(run.stdout)?.[1];
      await expect.poll(() => page.evaluate(() => window.lab.hash()), { message: name }).toBe(hash);
    }
  });
}
