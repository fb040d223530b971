// Tests the single-file build from a `file:` URL in any browser, the way a student uses it.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'playwright/test';
import { experimentFragment } from '../../src/experiments/experiment-link.ts';
import { classContent, classFile, type ClassContent } from '../../src/grading/class-file.ts';
import { solvedIn } from '../../src/grading/gradebook.ts';
import { root } from '../../src/scripts/project.mjs';
import { assignmentWith } from '../../src/testing/fixtures/class.ts';
import { experimentWith } from '../../src/testing/fixtures/experiment-fields.ts';
import { graded, markerOf } from '../../src/testing/fixtures/graded.ts';
import { mainText } from '../../src/language/authored.ts';
import type { Driver } from './drivers.ts';
import { click, runOperation, tourOf, until } from './tour.ts';

// The grader needs the build id, which only a real build defines.
Object.assign(globalThis, { __BUILD_ID__: 'test' });

/** Writes a class file and returns its URL. */
export async function writeClassFile(
  folder: string,
  name: string,
  content: ClassContent,
): Promise<string> {
  const result = await classFile(content, (path) => readFileSync(join(root, 'dist', path)));
  if (!result.ok) throw new Error(result.reason);
  // The file includes the manual's pictures, and must stay small enough to send by email.
  expect(result.html.length).toBeLessThan(6e6);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, name), result.html);
  return pathToFileURL(join(folder, name)).href;
}

const waitForText = (page: Driver, text: string): Promise<void> =>
  until(page, `document.body.innerText.includes(${JSON.stringify(text)})`);

/** React only notices a value that is set through the native setter and followed by an event. */
const fill = (page: Driver, text: string): Promise<void> =>
  until(
    page,
    `(Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set.call(document.querySelector('input'), ${JSON.stringify(text)}),
      document.querySelector('input').dispatchEvent(new Event('input', { bubbles: true })))`,
  );

/** Presses a save button and returns the file's text. It intercepts the blob, so drivers need not handle downloads. */
async function downloadVia(page: Driver, button: string): Promise<string> {
  await page.evaluate(`(() => {
    const create = URL.createObjectURL;
    URL.createObjectURL = (blob) => (blob.type.endsWith('json') && (window.saved = blob), create(blob));
    HTMLAnchorElement.prototype.click = () => undefined;
  })()`);
  await click(page, button);
  return String(await page.evaluate('window.saved.text()'));
}

export async function tourOfSingleFile(page: Driver, folder: string, query: string): Promise<void> {
  const plain = await writeClassFile(folder, 'loom (1) 李.html', classContent(null, []));
  await tourOf(page, plain + query);
  await test.step('the lesson ends', async () => {
    await until(
      page,
      `(document.querySelector('.scene-next, .answer:enabled')?.click(), void window.lab.play('max'), /Next lesson|Pick the next lesson/.test(document.body.innerText))`,
    );
  });
  await test.step('a chapter closing shows both designs', async () => {
    await page.goto(`${plain}${query}&scene=leaders-closing&step=9`);
    await until(page, `document.querySelectorAll('.design-side .replica-card').length === 4`);
  });
  await test.step('a commit leads to its rule in three clicks', async () => {
    await page.goto(`${plain}${query}&bench`);
    await waitForText(page, 'Write a key');
    await runOperation(page, 'put ann 7');
    await page.evaluate('window.lab.stop()');
    await until(page, `(document.querySelector('.story-moment[aria-label*="ann"]').click(), true)`);
    await until(
      page,
      `(document.querySelector('.story [aria-current] .story-links button').click(), true)`,
    );
    await click(page, 'Show the rule');
    await waitForText(page, '→ true');
  });
  await test.step('an experiment runs', async () => {
    await page.goto(plain + query + experimentFragment(experimentWith({ seeds: 3 })));
    await click(page, 'Skip');
    await until(page, `document.querySelector('[data-stage=result]') !== null`);
    expect(
      Number(await page.evaluate(`document.querySelector('[data-dots]').dataset.dots`)),
    ).toBeGreaterThan(2);
  });
  await test.step('an assignment is solved and submitted as a file', async () => {
    const week = assignmentWith([{ challenge: 'two-leaders' }], { title: '</script><b>$& Week' });
    await page.goto((await writeClassFile(folder, 'week.html', classContent(week, []))) + query);
    await waitForText(page, mainText(week.title));
    await fill(page, 'Zoë 李');
    await click(page, 'Start');
    await click(page, 'Two leaders at once');
    await waitForText(page, '0 of 4 actions');
    await page.evaluate(`(async () => {
      await window.lab.run('pause s1');
      await window.lab.run('campaign s2');
      await window.lab.play('max');
    })()`);
    await click(page, 'All tasks');
    await waitForText(page, '1 of 1 task done.');
    expect(await page.evaluate('document.body.innerText')).not.toContain('Copy the link');
    const text = await downloadVia(page, 'Save a file to hand in');
    await waitForText(page, 'not the HTML file');
    const [row] = (await graded(markerOf(week), { 'work.json': text })).rows;
    expect(row && [row.name, solvedIn(row)]).toEqual(['Zoë 李', 1]);
  });
}
