// Tests that with scripts blocked, each build of Loom shows only its title and instructions.

import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { classContent, classFile, type ClassContent } from '../src/grading/class-file.ts';
import { scormPackage } from '../src/grading/scorm.ts';
import type { LocalizedText } from '../src/language/authored.ts';
import { LIBRARY } from '../src/lessons/library.ts';
import { assignmentWith } from '../src/testing/fixtures/class.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

const TITLE = '</main><b>$& ./favicon.svg';
const DOWNLOAD = expect.stringMatching(/^Download this file, then open it/);
const DOWNLOAD_ZH = expect.stringMatching(/^请下载这个文件/);

const built = (path: string): Uint8Array => readFileSync(`dist/${path}`);
const week = (title: LocalizedText) => assignmentWith([{ challenge: 'two-leaders' }], { title });

async function fileOf(content: ClassContent): Promise<string> {
  const result = await classFile(content, built);
  return result.ok ? strFromU8(result.html) : result.reason;
}

const weekFile = (title: LocalizedText): Promise<string> => fileOf(classContent(week(title), []));

async function linesOf(page: Page, body: string, policy = ''): Promise<string[]> {
  const headers = { 'Content-Type': 'text/html', 'Content-Security-Policy': policy };
  await page.route('**/preview.html', (route) => route.fulfill({ body, headers }));
  await page.goto('/preview.html');
  return (await page.locator('body').innerText()).split(/\n+/);
}

test('shows instructions when a sandbox, a policy or a setting blocks scripts', async ({
  page,
  browser,
}) => {
  const scorm = unzipSync(await scormPackage(week(TITLE), built))['index.html'] ?? new Uint8Array();
  const off = await browser.newPage({ javaScriptEnabled: false });
  for (const [html, lines] of [
    [await weekFile(TITLE), [TITLE, DOWNLOAD]],
    [strFromU8(scorm), [TITLE, expect.stringContaining('ask your teacher')]],
    [strFromU8(built('index.html')), ['Loom', expect.stringContaining('needs JavaScript')]],
  ] as const) {
    expect(await linesOf(off, html)).toEqual(lines);
    // The last policy also blocks the styles.
    for (const policy of ['sandbox allow-same-origin', "script-src 'none'", "default-src 'none'"])
      expect(await linesOf(page, html, policy), policy).toEqual(lines);
  }

  for (const [html, lines] of [
    [await fileOf(classContent(null, [])), ['Loom', DOWNLOAD]],
    [
      await fileOf(classContent(null, LIBRARY.revisions('who-can-win'))),
      ['Who can be elected?', DOWNLOAD],
    ],
    [await weekFile({ 'zh-CN': '选举' }), ['选举', DOWNLOAD_ZH]],
    [await weekFile({ en: 'Votes', zh: '选举' }), ['Votes', DOWNLOAD, '选举', DOWNLOAD_ZH]],
    [await weekFile('选举'), ['选举', DOWNLOAD, DOWNLOAD_ZH]],
    [await weekFile({ de: 'Wahlen' }), ['Wahlen', DOWNLOAD]],
  ] as const)
    expect(await linesOf(off, html)).toEqual(lines);
  await off.close();
});

test('a normal start never shows the instructions, even while the file is still loading', async ({
  page,
}) => {
  const html = await weekFile(TITLE);
  const upToAdvice = html.slice(0, html.indexOf('</main>'));
  expect(upToAdvice).toContain('Download this file');
  expect(await linesOf(page, upToAdvice)).toEqual(['']);
  await linesOf(page, html);
  await expect(page.getByText('Download this file')).toHaveCount(0);
  await expect(page.getByLabel('Your name')).toBeVisible();
});
