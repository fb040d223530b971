// The screenshots of the teachers' pages.

import type { Locator } from 'playwright';
import type { Demo } from '../../package/demo.ts';
import { assignmentFile, handInFiles, RIGHT_VOTE, ROSTER, WRONG_VOTE } from './sample-class.ts';
import { EXACT, type ScreenshotScript } from './setups.ts';

/** Judging a rule plays dozens of clusters, which takes longer than Playwright's default wait on a busy computer. */
const JUDGED = { timeout: 180_000 };

const button = (demo: Demo, name: string | RegExp): Locator =>
  demo.loom.getByRole('button', { name }).first();

/** Opens a whole screen in a small window, so that its text is still legible at the manual's width. */
async function openSmall(demo: Demo, query: string, width: number, height: number): Promise<void> {
  await demo.page.setViewportSize({ width, height });
  await demo.open(query, EXACT);
}

/** Goes on to a screen that shows no cluster. `demo.open` would wait for one forever. */
async function visit(demo: Demo, query: string, fragment = ''): Promise<void> {
  const address = new URL(`?storage=memory&lang=en&${query}${fragment}`, demo.loom.url());
  await demo.loom.goto(address.href);
}

const wholeScreen = (demo: Demo): Locator => demo.page.locator('iframe');

async function testRule(demo: Demo, rule: string): Promise<void> {
  await demo.loom.locator('.rule-editor').getByRole('textbox').fill(rule);
  await button(demo, 'Test my rule').click();
  await demo.loom.getByRole('heading', { name: /^Your rule (holds|lost)/ }).waitFor(JUDGED);
}

/** The article of hosting.md's example, around the code that “Copy embed code” gives. */
const ARTICLE = `<article style="position: fixed; inset: 0; padding: 16px; background: var(--paper); font: 18px Georgia, serif">
  <h2 style="margin: 0">My notes on Raft</h2>
  <div style="margin: 12px 0">Does a write need every store? Make a guess, and see for yourself:</div>
  <iframe src="./?embed&amp;scene=who-can-win&amp;question=1" style="height: auto; aspect-ratio: 16/10"></iframe>
</article>`;

export const TEACHING_SCREENSHOTS: Readonly<Record<string, ScreenshotScript>> = {
  slide: async (demo) => {
    await openSmall(demo, '?scene=lose-the-leader&question=1', 1024, 576);
    return wholeScreen(demo);
  },
  assignment: async (demo) => {
    await openSmall(demo, '', 960, 480);
    await visit(demo, 'teachers=assignments');
    await demo.loom.locator('input[type=file]').setInputFiles(assignmentFile());
    const link = await demo.loom.getByLabel('Link for the class').inputValue(JUDGED);
    await visit(demo, '', new URL(link).hash);
    await demo.loom.getByLabel('Your name').fill('Ada Example');
    await button(demo, 'Start').click();
    await button(demo, /^Who gets a vote/).click();
    await testRule(demo, RIGHT_VOTE);
    await button(demo, /^Assignment$/).click();
    await demo.loom.getByText('1 of 3 tasks done.').waitFor(JUDGED);
    await demo.page.mouse.move(0, 0);
    return wholeScreen(demo);
  },
  gradebook: async (demo) => {
    await openSmall(demo, '', 1024, 680);
    await visit(demo, 'teachers=gradebook');
    const input = demo.loom.locator('main input[type=file]').first();
    await input.setInputFiles(assignmentFile());
    await button(demo, 'Add the roster').click();
    await demo.loom.getByRole('dialog').getByRole('textbox').fill(ROSTER);
    await button(demo, 'Keep the roster').click();
    await input.setInputFiles(await handInFiles());
    await demo.loom.getByText('Loom checked 4 hand-ins.').waitFor(JUDGED);
    await demo.page.mouse.move(0, 0);
    return wholeScreen(demo);
  },
  'wrong-rule': async (demo) => {
    await openSmall(demo, '', 1280, 800);
    await visit(demo, 'rule=vote');
    await testRule(demo, WRONG_VOTE);
    await demo.page.mouse.move(0, 0);
    return demo.loom.locator('main');
  },
  editor: async (demo) => {
    await openSmall(demo, '?teachers=write&present=0', 1100, 720);
    await demo.loom.getByText('No mistakes.').waitFor(JUDGED);
    await button(demo, 'Show me the answer').waitFor();
    return wholeScreen(demo);
  },
  embed: async (demo) => {
    await openSmall(demo, '', 840, 620);
    await demo.page.evaluate(
      (html) => document.body.insertAdjacentHTML('beforeend', html),
      ARTICLE,
    );
    const article = demo.page.locator('article');
    await article.frameLocator('iframe').getByRole('button', { name: 'Yes' }).waitFor();
    return article;
  },
};
