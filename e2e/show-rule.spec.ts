// Tests navigating from an event to the line of code that decided it, and from there to the “What if” view and the rule's
// exercise.

import { nodeOf, story } from './support/bench.ts';
import { openStopped, run } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';
import { assignmentBody } from '../src/grading/assignment-link.ts';
import { assignmentWith } from '../src/testing/fixtures/class.ts';
import { playUntil, stepEnded } from './support/lesson.ts';

const REST = '&host=one&storage=memory';

const panel = (page: Page): Locator => page.getByRole('region', { name: 'The rule' });

const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

async function runAll(page: Page, ...lines: string[]): Promise<void> {
  for (const line of lines) await run(page, line);
  await settled(page);
}

/** Clicks an element, then “Why?”, then “Show the rule”, and expects this code to appear. */
async function expectCode(entity: Locator, code: RegExp, around?: Locator): Promise<void> {
  const page = entity.page();
  for (const target of [entity, button(around ?? page, 'Why?'), button(page, 'Show the rule')]) {
    await target.click();
    await settled(page);
  }
  await expect(panel(page).getByRole('img')).toHaveAccessibleName(code);
}

async function leave(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await expect(button(page, 'Show the rule')).toBeFocused();
  await button(page, 'Close Why').click();
  await settled(page);
}

test('a rejected vote, a commit, a write conflict and a blocked read are each three clicks from their code', async ({
  page,
}) => {
  const fromStory = (row: RegExp, code: RegExp) =>
    expectCode(
      button(story(page), row),
      code,
      story(page)
        .getByRole('listitem')
        .filter({ has: button(page, row) }),
    );
  await openStopped(page, `?bench&seed=2&clients=2${REST}`);
  await runAll(page, 'wait 3s', 'isolate s3', 'put ann 1', 'wait 500ms', 'kill leader', 'heal');
  await runAll(page, 'set-timer s1 1900ms', 'wait 1200ms', 'campaign s3', 'wait 55ms');
  await expectCode(
    page.locator('main [data-message^="s1#"]').last(),
    /^term > myTerm .*; index = 6; myIndex = 7; Result: false$/,
  );
  await expect(panel(page).getByRole('heading')).toBeFocused();
  await expect(panel(page).getByRole('heading')).toHaveText(
    /^S1 refused S3 a pre-vote in term\s7\.$/,
  );
  await expect(panel(page)).toContainText('Raft §5.4.1 · raft-rs is_up_to_date');
  await expect(panel(page).getByRole('figure')).toContainText('The code that Loom runs');
  await expect(panel(page)).toContainText(/In Loom\s*src\/tikv\/raft\/.*In raft-rs/);
  await expect(panel(page).getByRole('link')).toHaveAttribute(
    'href',
    /^https:\/\/github.com\/tikv\/raft-rs\/blob\/[0-9a-f]{40}\/src\/raft_log.rs$/,
  );
  expect(await axeFindings(page)).toEqual([]);
  await button(page, 'What if this rule were off?').click();
  await expect(page.getByRole('dialog')).toContainText(/a leader lacks a committed entry/i);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await leave(page);

  await fromStory(/c1 wrote ann/, /^holders > voters \/ 2; holders = 2; voters = 3; Result: true$/);
  await leave(page);

  await runAll(page, 'restart s2', 'wait 3s', 'begin', 'c2: begin', 'wait 1s', 'put x 1');
  await runAll(page, 'c2: put x 2', 'commit', 'wait 2s', 'c2: commit', 'wait 2s');
  await runAll(page, 'begin', 'put x 3', 'kill c1 at before-primary-commit', 'commit', 'wait 1s');
  await runAll(page, 'c2: begin', 'c2: get x', 'wait 1s');
  await fromStory(
    /c2 could not commit/,
    /^conflictCommitTs > ts; \w+ = \d; ts = \d; Result: true$/,
  );
  await leave(page);

  await fromStory(/You asked to read x/, /^lockTs <= readTs .*; lockTs = \d;.*Result: true$/);
  await button(page, 'Write it yourself').click();
  await expect(page).toHaveURL(/\?rule=lock/);
  await button(page, 'Your cluster').click();
  await expect(
    page.getByRole('heading', { name: /^Why did this read get that answer/ }),
  ).toBeVisible();
});

test('a row in All events and a disabled rule both link to their code @ci', async ({ page }) => {
  await openStopped(page, `?bench&seed=2&clients=2${REST}`);
  await runAll(page, 'wait 3s', 'begin', 'put x 1', 'wait 1s', 'c2: begin', 'c2: put x 2');
  await runAll(
    page,
    'kill c2 at before-primary-commit',
    'c2: commit',
    'wait 1s',
    'commit',
    'wait 200ms',
  );
  await button(page, 'All events').click();
  await expectCode(
    button(page, /rejected the prewrite of A/),
    /^lockTs !== startTs; .*Result: true$/,
  );
  await expect(panel(page).getByRole('heading')).toHaveText(
    /rejected transaction\sA’s prewrite of x\.$/,
  );
  await leave(page);

  await runAll(page, 'mutate M06 on');
  await page.locator('.invariants-chip').click();
  const weakened = button(page.getByRole('region', { name: 'Switched off' }), 'Show the rule');
  await expect(weakened).toHaveCount(3);
  await weakened.last().click();
  await expect(panel(page)).toContainText(/M06 weakens.*MsgAppendResponse.*Normally/);
});

test('a new action closes the rule and Why, and resumes time', async ({ page }) => {
  await openStopped(page, `?bench&seed=2&clients=2${REST}`);
  await runAll(page, 'wait 3s');
  await nodeOf(page, 's2').click();
  await button(page, 'Run time').click();
  await button(page, 'Why?').click();
  await page.locator('.why-step').first().click();
  await expect(nodeOf(page, 's2')).not.toHaveAccessibleName(/leader|leads/);
  await button(page, 'Show the rule').click();
  // Showing the rule moves the playhead to the winning vote.
  await expect(nodeOf(page, 's2')).toHaveAccessibleName(/leader|leads/);
  // Return to the present first, because acting in the past would fork the history and close both panels anyway.
  await page.keyboard.press('End');
  await settled(page);
  await expect(panel(page).getByRole('img')).toBeVisible();
  await button(page, 'Move money').click();
  await expect(panel(page)).toBeHidden();
  await expect(story(page)).toBeVisible();
  await button(page, 'Stop time').click();
});

test('with the majority rule disabled, a write is acknowledged too early', async ({ page }) => {
  await openStopped(page, `?scene=write-done&step=3${REST}`);
  await button(page, 'Show the rule').click();
  await button(page, 'What if this rule were off?').click();
  await expect(page.getByRole('dialog')).toContainText('would have failed');
  await expect(page.getByRole('dialog')).toContainText(/any two majorities share a store/i);

  await button(page, 'Close What if').click();
  await button(page, 'Write it yourself').click();
  await expect(page).toHaveURL(/\?rule=commit/);
  await button(page, 'Lesson').click();
  await expect(page).toHaveURL(/scene=write-done&step=3/);
  await expect(button(page, 'Show the rule')).toBeVisible();
});

test('in presentation mode, the rule opens as a slide, and Esc returns to the presentation', async ({
  page,
}) => {
  await openStopped(page, `?scene=who-can-win&step=5&present${REST}`);
  await button(page, 'Show the rule').press('Enter');
  await expect(panel(page).getByRole('img')).toHaveAccessibleName(/^term > myTerm .*false$/);
  await page.keyboard.press('Escape');
  await expect(panel(page)).toBeHidden();
  await expect(page).toHaveURL(/&present/);
});

test('an assigned lesson, an unsolved story and a puzzle do not reveal their rules', async ({
  page,
}) => {
  const week = assignmentWith([{ lesson: 'who-can-win' }, { rule: 'vote' }]);
  await openStopped(page, `?seed=1${REST}#a=${assignmentBody(week)}`);
  await page.getByRole('textbox').fill('Ann');
  await button(page, 'Start').click();
  await page.getByText('Who can be elected').click();
  await playUntil(page, page.getByText('never votes for a log'));
  await button(page, 'Show the rule').click();
  await expect(panel(page)).toContainText('stays hidden until you have solved');
  expect(await panel(page).innerHTML()).not.toMatch(/myTerm|up to date/);
  await button(page, 'What if this rule were off?').click();
  await expect(page.getByRole('dialog')).toContainText('Both histories end');
  await expect(page.getByRole('dialog')).not.toContainText('up to date');
  await button(page, 'Close What if').click();
  await button(page, 'Open the exercise').click();
  await expect(page.getByRole('heading', { name: 'Who gets a vote?' })).toBeVisible();
  await expect(page).toHaveURL(/#a=/);

  // Reload the page, so that it has to read the assignment from storage, as a second tab would.
  await openStopped(page, `?scene=who-can-win&step=5${REST}`);
  await button(page, 'Show the rule').click();
  await button(page, 'Open the exercise').click();
  await expect(page.getByRole('heading', { name: 'Who gets a vote?' })).toBeVisible();
  await expect(page).toHaveURL(/#a=/);
  await openStopped(page, `?scene=who-can-win&step=5&present${REST}`);
  await button(page, 'Show the rule').press('Enter');
  await expect(panel(page).getByRole('img')).toHaveAccessibleName(/^term > myTerm/);

  await openStopped(page, `?scene=story-witness&question=1&tools${REST}`);
  await stepEnded(page);
  await nodeOf(page, 's1').click();
  await button(page, 'Why?').click();
  await expect(button(page, 'Close Why')).toBeVisible();
  await expect(page.locator('.show-rule, .why-rule')).toHaveCount(0);
  const switchedOff = page.getByRole('region', { name: 'Switched off' }).getByRole('button');
  await page.locator('.invariants-chip').click();
  await expect(switchedOff).toHaveText(['Restore the rule']);

  await openStopped(page, `?scene=case-lost-write&question=1&tools${REST}`);
  await stepEnded(page);
  await page.locator('.invariants-chip').click();
  await expect(switchedOff).toHaveText(['Restore the rule']);
  await expect(page.getByRole('region', { name: 'Switched off' })).not.toContainText('disk');
  await button(page, 'Why?').first().click();
  await expect(page.locator('.why-panel')).toContainText('switched off');
  await expect(page.locator('.why-panel')).not.toContainText('M06');
});
