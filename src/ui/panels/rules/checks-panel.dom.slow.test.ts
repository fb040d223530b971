// Tests the safety checks panel: breaking and restoring a rule, and finding a run that shows the harm.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a broken rule fails a check, which opens its evidence, and the rule can be restored', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.click(page.css('.invariants-chip'));
  const count = page.texts('.invariant').length;
  expect(page.texts('.invariants-chip')).toEqual([`All ${count} safety checks pass`]);

  await page.click('Break a rule');
  await page.click(/^M10/, { role: 'menuitemcheckbox' });
  expect(await page.newCommands()).toEqual(['mutate M10 on']);
  await page.click(page.css('.job-back button'));
  expect(page.texts('.invariant')).toEqual([]);

  await page.lab.run('wait 1s');
  await page.settle();
  expect(page.texts('.invariants-chip')).toEqual(['1 safety check failed']);
  expect(page.text(page.css('.violation'))).toContain('Quorum durability failed at');
  expect(page.text()).not.toContain('inv:');
  expect(page.texts('.invariant')).toHaveLength(count - 1);

  await page.click('Restore the rule');
  expect(await page.newCommands()).toEqual(['mutate M10 off']);
  await page.click(page.css('.witness'));
  expect(page.text(page.css('.job-title'))).toBe('Entry 6');
});

test('a rule that you wrote is listed with its text, and can be restored', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('rule raft/commit-current-term {entryTerm <= term}');
  await page.click(page.css('.invariants-chip'));
  expect(page.texts('.changed-rule code')).toEqual(['entryTerm <= term']);

  await page.click(/^Restore .*rule$/, { within: page.css('.changed-rule') });
  expect(page.texts('.changed-rule')).toEqual([]);
  expect(page.texts('.invariant')).not.toEqual([]);
});

test('Find the harm reproduces the chosen bug, and shares or opens that run', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.click(page.css('.invariants-chip'));
  await page.click(/^Find the harm/);

  // Choose a bug that appears at the first commit, so that the search is short.
  await page.fill(page.css('.harm select'), 'mut:M10');
  expect(page.texts('.harm-aside').join('')).toBe('');
  await page.click('Find a reproduction');
  expect(page.text(page.css('.harm-status'))).toContain('without a single command');
  await page.click('Copy embed code');
  expect(await page.clipboard()).toMatch(/^<iframe/);
  await page.click('Copy link');
  expect(await page.clipboard()).toMatch(/^https:\/\/loom.example\/\?bench#m=/);

  await page.click('Open');
  expect(page.texts('.harm, .invariants-chip')).toEqual(['1 safety check failed']);
});
