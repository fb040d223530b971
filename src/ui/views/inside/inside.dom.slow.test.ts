// Tests the Inside view, which shows one replica's memory, log and stored rows.
// @ci
import { expect, test } from 'vitest';
import {
  ACCOUNTS,
  attributes,
  clickInView,
  openView,
  THREE_REGIONS,
} from '../../../testing/dom/view-pages.ts';

test('an entry leads to the rows that it wrote, and a row to its entry', async () => {
  const page = await openView('inside&replica=s2-r1', ...ACCOUNTS, 'put joe 3', 'wait 300ms');
  const linked = () => attributes(page, '.inside [data-linked]', 'data-names').join(' ');
  await page.wait(100);
  expect(page.texts('.inside-memory b, .inside-timer, .inside-vote')).toEqual([
    'follower of S1',
    'Election timer',
    'term 6, voted for S1',
  ]);
  expect(page.texts('.inside-row')).toEqual(['ann @3 100', 'bob @3 50', 'joe @4 3 not synced yet']);
  expect(linked()).toBe('entry:9 key:joe');

  await clickInView(page, /^8 · term 6/);
  expect(linked()).toBe('entry:8 key:ann key:bob');

  await clickInView(page, 'bob @3 50');
  expect(linked()).toBe('entry:8 key:ann key:bob');
  expect(page.text(page.css('[data-cf=write] dl'))).toContain('62 6f 62');

  await clickInView(page, 'bob @3 50');
  expect(linked()).toBe('entry:9 key:joe');
});

test('the header chooses the replica, keeps it in the address, and kills or restarts its store', async () => {
  const page = await openView('inside&replica=s2-r1005', ...THREE_REGIONS);
  await page.wait(100);

  await clickInView(page, 'S3');
  expect(page.window.location.search).toContain('replica=s3-r1005');
  expect(page.texts('.inside-head [aria-pressed=true], .inside-row button')).toEqual([
    'S3',
    'joe 3',
  ]);

  await clickInView(page, 'Cut S3’s power');
  await page.wait(100);
  await clickInView(page, 'Restart S3');
  expect(await page.newCommands()).toEqual(['kill s3', 'restart s3']);

  page.css('.inside-head [role=combobox]').focus();
  await page.press('{Enter}');
  await page.click(/^Region 1001/, { role: 'option' });
  await page.wait(100);
  expect(page.window.location.search).toContain('replica=s3-r1001');

  await page.click('Region 1001', { within: page.css('.picture-head') });
  expect(page.texts('.column-keys[aria-expanded=true]')).toEqual(['before f']);
});
