// Tests the side panel that shows the selection's details: its links, its actions and its keyboard focus.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the panel shows the selection’s details, and clicking a name in them selects that entity', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'cut s1 s3', 'put ann 1', 'wait 400ms', 'get ann', 'wait 300ms');
  const facts = () => page.texts('.selection .field-pair, .selection tbody tr');
  const follow = async (name: string, ...expected: string[]) => {
    await page.click(name, { within: page.css('.selection') });
    expect(facts()).toEqual(expect.arrayContaining(expected));
  };

  await page.click(page.css('[data-node=c1]'));
  expect(facts()).toEqual(['get ann 1 (S1, read index)', 'put ann 1 written', 'Region 1 S1']);
  await follow('put ann 1', 'Client c1', 'Store S1', 'started 2.031 s', 'attempts 1');
  await follow('S1', 'term 6', 'heartbeat 200 ms TiKV: 2 s', 'S2 Replicate 7 8 0/4 yes');
  await follow('Entry 7', 'term 6', 'S2 follower applied', 'S3 follower missing');
  expect(page.texts('.selection .job-answer')).toEqual(['Entry 7 is committed.']);
  expect(page.texts('.quorum-row > *')).toEqual(['S1 7', 'S2 7', 'S3 6']);
  expect(page.texts('.quorum [data-decides]')).toEqual(['S2 7']);
  await follow('Entry 6', 'S3 follower applied', 'next entry Entry 7');
  await follow('S3', 'Region 1 all keys follower', 'last_index Entry 6');
  await follow('Region 1', 'end_key +∞', 'commit 7', 'last_index Entry 7', 'leader S1');

  expect(facts().join()).not.toContain('membership change');
  await page.click('Explain these fields');
  expect(facts().join()).toContain('epoch.conf_ver 1 Grows with every membership change');

  await page.click(page.css('.stage'));
  expect(page.texts('.selection')).toEqual([]);
});

test('a transaction shows its writes, and offers to kill its client at each step', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'split bob --txn', 'wait 1s');
  await page.run('begin', 'put ann 7', 'delete bob', 'wait 500ms');

  await page.click(page.css('[data-txn]'));
  expect(page.texts('.txn-facts .step-label').slice(1)).toEqual(['Write ann = 7', 'Delete bob']);

  await page.click('Kill c1 at a step');
  expect(page.texts('.dying-place, .commit-point')).toEqual([
    'before the locks would do nothing',
    'between the locks would roll back',
    'before ann’s commit would roll back',
    'commit point',
    'before c1 finds out would commit',
    'before bob’s commit would commit',
  ]);
  await page.click(/^Kill c1 before ann/);
  expect((await page.newCommands()).at(-1)).toBe('kill c1 at before-primary-commit');
});

test('Tab goes from a selected store to its actions, and Shift Tab goes back', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.press('2');

  await page.press('{Tab}');
  expect(page.text(page.document.activeElement!)).toBe('Kill');
  // The panel's back button comes before its actions. keyboard.spec.ts checks the way there, in a real browser.
  page.find('Now').focus();
  await page.press('{Shift>}{Tab}{/Shift}');
  expect(page.document.activeElement?.closest('[data-node]')?.getAttribute('data-node')).toBe('s2');
});
