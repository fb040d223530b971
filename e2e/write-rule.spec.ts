// Tests rule exercises and the lessons about real bugs as a student uses them, by mouse, keyboard and touch.

import { builtInExercises } from '../src/exercises/catalog.ts';
import { openStopped, reload } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { shootThemes } from './support/shots.ts';
import { expect, test, type Page } from './support/test.ts';
import { openAudiencePage, openItem } from './support/road.ts';

const CHEAP = '?seed=7&host=one&storage=memory';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const editor = (page: Page) => page.locator('.rule-editor').getByRole('textbox');
const headline = (page: Page) => page.getByRole('heading', { level: 1 });
const picture = (page: Page) => page.getByRole('region', { name: 'The facts' });

async function judge(page: Page, text: string, verdict: string | RegExp): Promise<void> {
  await editor(page).fill(text);
  await button(page, 'Test my rule').click();
  await expect(headline(page)).toHaveText(verdict, { timeout: 150_000 });
}

test('a wrong rule is refuted by a counterexample, and is kept across a reload @ci', async ({
  page,
}) => {
  await openStopped(page, `${CHEAP}&rule=1`);
  await expect(button(page, 'Test my rule')).toBeDisabled();
  await button(page, 'Insert index').click();
  await page.keyboard.insertText(' >= myindex');
  await expect(page.locator('.rule-mistake')).toHaveText(
    'Unknown fact myindex. Did you mean myIndex?',
  );
  await expect(page.locator('.rule-wrong')).toHaveText('myindex');
  await expect(button(page, 'Test my rule')).toBeDisabled();
  await editor(page).fill('index >= myIndex');
  await expect(picture(page)).toContainText('Your rule says yes.');

  const end = page.getByRole('slider', { name: 'index', exact: true });
  await end.press('Home');
  await expect(picture(page)).toContainText('Your rule says no.');
  await end.dragTo(page.getByRole('slider', { name: 'myIndex' }));
  await expect(picture(page)).toContainText('index = 4');
  await button(page, 'term 1, entry 4').click();
  await expect(picture(page)).toContainText('term = 2');
  await page.getByRole('row', { name: 'older term' }).getByRole('button').first().click();
  await expect(picture(page)).toContainText('Your rule says no.');
  await button(page, 'Show a hint').click();

  await editor(page).press('Control+Enter');
  await expect(headline(page)).toHaveText('Your rule lost a confirmed write.');
  const steps = page.getByRole('region', { name: 'The reproduction' });
  await expect(steps.locator('[aria-current]')).toContainText('Your rule says yes');
  const clipped = (all: Element[]) => all.filter((e) => e.scrollHeight > e.clientHeight + 1).length;
  expect(await steps.locator('li > button > :last-child').evaluateAll(clipped)).toBe(0);
  await expect(page.getByRole('group', { name: 'S1' })).toContainText('Without joe');
  await expect(page.getByRole('group', { name: 'S3' })).toContainText('joe = 30');
  const asked = await page.locator('.rule-row .rule-tag').allTextContents();
  expect(asked).toHaveLength(4);
  await page.setViewportSize({ width: 1366, height: 660 });
  await settled(page);
  expect(await page.getByRole('region', { name: 'The verdict' }).evaluateAll(clipped)).toBe(0);
  await page.setViewportSize({ width: 1100, height: 680 });
  await expect(page.getByRole('group', { name: 'S3' })).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 360, height: 680 });
  await button(page, 'Play the reproduction').click();
  await expect(button(page, 'Pause')).toBeVisible();
  await expect(page.locator('.rule-pill')).toBeInViewport();
  await page.setViewportSize({ width: 1366, height: 660 });
  await button(page, 'Fix the rule').click();
  await expect(editor(page)).toBeFocused();
  await expect(picture(page).locator('.rule-tag')).toHaveText(asked);

  await page.keyboard.insertText(' && (');
  await reload(page);
  await expect(editor(page)).toHaveText('index >= myIndex && (');
  await expect(page.locator('.rule-hints')).toContainText('Can a longer log be older?');
  await button(page, 'Course').click();
  await expect(button(page, /Who gets a vote/)).toContainText('1 try');
  expect(page.url()).not.toContain('rule=');
});

test('a log’s handle does not cover the label next to it', async ({ page }) => {
  for (const lang of ['en', 'zh']) {
    await openStopped(page, `${CHEAP}&rule=vote&lang=${lang}`);
    for (const width of [900, 950, 1100, 1240]) {
      await page.setViewportSize({ width, height: 660 });
      await settled(page);
      const areWhole = await page.locator('.rule-log small').evaluateAll((notes) =>
        notes.map((note) => {
          const word = new Range();
          word.selectNodeContents(note);
          const handle = note.closest('.rule-log')!.querySelector('.rule-handle')!;
          const isClear = word.getBoundingClientRect().left > handle.getBoundingClientRect().right;
          return isClear && note.scrollWidth <= note.clientWidth;
        }),
      );
      expect(areWhole, `${lang} at ${width}`).toEqual([true, true]);
      await shootThemes(page, `rule-handle-${lang}-${width}`);
    }
  }
});

test('a rule gets the other verdicts, and can be stopped mid-test, shared, and run in a cluster', async ({
  page,
}) => {
  await openStopped(page, `${CHEAP}&rule=vote&answer=true`);
  await expect(editor(page)).toHaveText('true');
  await editor(page).fill('myT');
  await page.keyboard.press('Control+Space');
  await expect(page.getByRole('option', { name: /myTerm/ })).toBeVisible();
  expect(await axeFindings(page, page.locator('.rules'))).toEqual([]);
  for (const [text, mistake] of [
    ['index + '.repeat(10_000), /at most 500 characters/],
    [`${'('.repeat(200)}true${')'.repeat(200)}`, /nested/],
    ['index', /must be true or false/],
  ] as const) {
    await editor(page).fill(text);
    await expect(page.locator('.rule-mistake')).toHaveText(mistake);
  }

  await judge(page, 'term >= myTerm && index >= myIndex', 'With your rule, nobody can win.');
  await expect(page.locator('.rule-pill')).toHaveText('No leader for 30 s');
  expect(await axeFindings(page)).toEqual([]);
  await button(page, /ask why/).click();
  await expect(page.getByRole('region', { name: 'Why' })).toContainText('your rule said no');
  await button(page, 'Show the rule').click();
  const rule = page.getByRole('region', { name: 'The rule' });
  await expect(rule.getByRole('img')).toHaveAccessibleName(
    /^term >= myTerm && index >= myIndex;.*false$/,
  );
  await expect(rule).toContainText('stays hidden until you have solved');
  await expect(rule.getByRole('button', { name: 'Open the exercise' })).toBeVisible();
  await page.locator('.invariants-chip').click();
  await button(page, 'Open the exercise').click();
  await expect(headline(page)).toHaveText('With your rule, nobody can win.');
  await button(page, 'Fix the rule').click();

  await editor(page).fill(builtInExercises()[0]?.answer ?? '');
  await button(page, 'Test my rule').click();
  await button(page, 'Stop the test').click();
  await expect(page.getByText('You stopped the test')).toBeVisible();
  await judge(page, builtInExercises()[0]?.answer ?? '', 'Your rule holds.');
  await button(page, 'Next rule').click();
  await judge(page, 'votedFor == null', /found no harm/);
  await expect(picture(page)).toContainText('Your rule says no.');

  await openStopped(page, `${CHEAP}&rule=vote-again&answer=true`);
  await expect(editor(page)).toHaveText('votedFor == null');
  await button(page, 'Use it instead').click();
  await editor(page).press('Control+z');
  await expect(editor(page)).toHaveText('votedFor == null');
  await button(page, 'Run it in a cluster').click();
  await expect(page.getByRole('region', { name: 'Written rules' })).toContainText(
    'votedFor == null',
  );
  await button(page, 'Restore Raft’s rule').click();
  await expect(page.getByRole('region', { name: 'Written rules' })).toBeHidden();
});

const OWN_EXERCISE = `format: loom-rule/1
name: own-term
title: Which entries may a leader count?
rule: raft/commit-current-term
facts: { entryTerm: the entry’s term, term: your term }
possible: entryTerm <= term
answer: entryTerm == term
`;

test('a teacher’s exercise opens from a path on the server', async ({ page }) => {
  const body = Buffer.from(`\uFEFF${OWN_EXERCISE.replaceAll('\n', '\r\n')}`, 'utf16le');
  await page.route('**/exercises/mine.yaml', (route) => route.fulfill({ body }));
  await openStopped(page, `${CHEAP}&rule=exercises/missing.yaml`);
  await expect(page.getByText('There is no exercise at /exercises/missing.yaml')).toBeVisible();
  await openStopped(page, `${CHEAP}&rule=exercises/mine.yaml&answer=true`);
  await expect(headline(page)).toContainText('Which entries may a leader count?');
  await expect(editor(page)).toHaveText('true');
  await reload(page);
  await expect(headline(page)).toContainText('Which entries may a leader count?');
});

test('a teacher’s exercise opens from a file, and its link works in another browser', async ({
  page,
}) => {
  await openStopped(page, `${CHEAP}&rule=own-term`);
  await expect(page.getByText('There is no exercise')).toBeVisible();
  await openAudiencePage(page, 'teachers');
  const choose = async (text: string): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await button(page, 'Open a lesson from a file').click();
    const file = { name: 'own.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text) };
    await (await chooser).setFiles(file);
  };
  await choose(OWN_EXERCISE.replace('== term', '== tern'));
  await expect(page.getByText(/could not open own.yaml. Line 7/)).toBeVisible();
  await choose(OWN_EXERCISE.replace(/^format.*/m, ''));
  await expect(page.getByText(/could not open own.yaml.*format/)).toBeVisible();
  await choose(OWN_EXERCISE);
  await editor(page).fill('entryTerm == term');
  await expect(picture(page)).toContainText('Your rule says yes.');
  await button(page, 'Increase term').click();
  await expect(picture(page)).toContainText('Your rule says no.');

  // Without a clipboard, the link is shown in a dialog.
  await page.evaluate(
    () => void (navigator.clipboard.writeText = () => Promise.reject(new Error())),
  );
  await button(page, 'Share').click();
  const { search, hash } = new URL(
    await page.getByRole('dialog').getByRole('textbox').first().inputValue(),
  );
  await page.evaluate(() => localStorage.clear());
  await openStopped(page, `${CHEAP}&${search.slice(1)}${hash}`);
  await expect(editor(page)).toHaveText('entryTerm == term');
  await reload(page);
  await expect(headline(page)).toContainText('Which entries may a leader count?');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('every picture responds to a tap, fits the screen and passes axe', async ({ page }) => {
    await openStopped(page, `${CHEAP}&rule=1`);
    for (const { name, title, answer, facts } of builtInExercises()) {
      await openItem(page, name, 'rule');
      await button(page, new RegExp(`^Insert ${facts[0]?.name}$`)).tap();
      await expect(editor(page)).toHaveText(facts[0]?.name ?? '');
      await editor(page).fill(answer);
      const before = await picture(page).locator('.rule-tag').allTextContents();
      await picture(page)
        .getByRole('button', { name: /^Increase/, disabled: false })
        .last()
        .tap();
      await expect(picture(page).locator('.rule-tag'), title).not.toHaveText(before);
      const main = page.locator('.rule-main');
      expect(await main.evaluate((e) => e.scrollWidth - e.clientWidth), title).toBe(0);
      expect(await axeFindings(page), title).toEqual([]);
    }
  });
});

test('a story offers Why and What if, and ends with its safeguard and bug report', async ({
  page,
}) => {
  await openStopped(page, `${CHEAP}&scene=story-witness&question=1`);
  const whatIf = page.getByRole('button', { name: 'What if', exact: true });
  await button(page, 'Ask c1 why').click();
  await expect(page.getByRole('region', { name: 'Why' })).toContainText('lease');
  // Why takes over the column, so the lesson's own buttons return when it closes.
  await button(page, 'Close Why').click();
  await expect(whatIf).toBeInViewport({ ratio: 1 });
  await button(page, 'What happened').click();
  await expect(page.locator('.story')).toContainText('One rule is switched off.');
  await whatIf.click();
  await expect(page.getByRole('dialog', { name: /^What if the lesson had not / })).toContainText(
    'First difference: the lesson ',
  );
  await expect(page.getByRole('dialog')).not.toContainText(/your run/i);
  await shootThemes(page, 'story-what-if');
  await button(page, 'Back to the lesson’s run').click();
  await button(page, 'S3 voted too early').click();
  await expect(page.locator('.lesson-head')).toHaveText('Right. S3 forgot its promise.');
  await page.locator('.scene-next', { hasText: 'Next' }).click();
  await expect(page.getByRole('link', { name: 'tikv/tikv#15035' })).toHaveAttribute(
    'href',
    'https://github.com/tikv/tikv/issues/15035',
  );
  expect(await axeFindings(page, page.locator('.lesson'))).toEqual([]);
  await button(page, 'See the same run with the guard').click();
  await expect(page.getByRole('dialog')).toContainText('would have passed');
  await expect(page.getByLabel('Command').locator(':checked')).toContainText('vote-after-start');
});

test('neither the event log nor restoring the rule reveals an unsolved story’s safeguard', async ({
  page,
}) => {
  await openStopped(page, `${CHEAP}&scene=story-witness&question=1`);
  await button(page, 'Workbench').click();
  await page.keyboard.press('l');
  const log = page.getByRole('region', { name: 'Event log' });
  await log.getByRole('searchbox').fill('rule');
  await expect(log).toContainText('One rule is switched off.');
  const name = /vote right after|vote-after-start/;
  await expect(page.locator('body')).not.toContainText(name);
  await page.getByRole('button', { name: /^\d faults?/ }).click();
  await expect(page.getByRole('menu')).not.toContainText(name);
  await page.getByRole('menuitem', { name: /Restore the rule/ }).click();
  await expect(log).toContainText('restored a rule');
  await expect(page.locator('body')).not.toContainText(name);
});
