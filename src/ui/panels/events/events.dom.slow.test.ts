// Tests filtering and navigating events, both in the side panel's list and in the log with a column for each node.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the list filters by kind, newest first, and an event leads to its moment and its subject', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'put ann 1', 'wait 1s', 'kill s3', 'wait 100ms');
  const toggle = (kind: string) => page.click(kind, { role: 'menuitemcheckbox' });
  await page.click('All events');

  await page.click('All kinds');
  await toggle('Faults');
  await toggle('Clients');
  expect(page.texts('.event-text')[0]).toContain('S3');
  await toggle('Faults');
  await page.press('{Escape}');
  expect(page.texts('.event-text')).toEqual([
    'c1 wrote ann = 1',
    'S1 checked ann for c1’s write, after a majority confirmed its leadership',
    'c1 got timestamp 2 for its write',
    'c1 asked to write ann = 1',
  ]);

  await page.click(page.css('.event-row:last-child button'));
  await page.click('Go there');
  expect(page.text(page.css('[data-testid=clock]'))).toBe('2.03 s');
  await page.click('Details');
  expect(page.text(page.css('.job-title'))).toBe('Operation 1');
});

test('the columns filter by text and node, and the arrows follow causes and effects', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 400ms');
  await page.press('l');

  await page.fill(page.css('.log-search'), 'registered');
  expect(page.texts('.log-count')).toEqual(['3 lines']);
  await page.click('Only S2', { role: 'button' });
  expect(page.texts('.log-row .log-words')).toEqual(['S2 registered with PD']);
  await page.click('Show all', { role: 'button' });

  page.css('.log-rows').focus();
  for (const [key, row] of [
    ['Home', 'PD will keep'],
    ['ArrowDown', 'S1 bootstrapped'],
    ['End', 'S1 committed entry 6'],
    ['ArrowUp', 'S2 acknowledged'],
    ['ArrowLeft', 'S2 appended'],
    ['ArrowRight', 'S2 acknowledged'],
  ]) {
    await page.press(`{${key}}`);
    expect(page.text(page.css('.log-row[aria-selected=true]')), key).toContain(row);
  }
  await page.press('{Enter}');
  expect(page.text(page.css('[data-testid=clock]'))).toBe('1.37 s');
});

test('the columns filter by Region and kind, and a click goes to a row’s moment', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.run('wait 1s', 'split m', 'wait 1s');
  await page.press('l');
  const regions = () =>
    page
      .texts('.log-row')
      .join()
      .match(/(?<=leads Region )\d+/g);

  await page.fill(page.css('.log-search'), 'leads Region');
  await page.fill(page.css('.log-region'), '1001');
  expect(regions()).toEqual(['1001']);
  await page.fill(page.css('.log-region'), 'All Regions');
  expect(new Set(regions())).toEqual(new Set(['1', '1001']));

  await page.fill(page.css('.log-search'), '');
  await page.click('All kinds');
  await page.click('Elections', { role: 'menuitemcheckbox' });
  await page.press('{Escape}');
  expect(page.text(page.css('.log-row'))).toMatch(/^1.181 S1 .*pre-vote/);
  await page.click(page.css('.log-row'));
  expect(page.text(page.css('[data-testid=clock]'))).toBe('1.18 s');
});
