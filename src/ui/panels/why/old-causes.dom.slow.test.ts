// Tests that Why still names what the user did, after Requests have pushed it out of the events that the page keeps.

import { expect, test } from 'vitest';
import { RECORDS_KEPT } from '../../../browser/protocol/session-types.ts';
import { openPage } from '../../../testing/dom/open-page.ts';

test('a snapshot is still traced to a kill that is too old to show', async () => {
  const page = await openPage('?bench&seed=7&storage=memory');
  await page.run('wait 3s', 'requests keys 5/s', 'tune replicas 5', 'wait 20s', 'kill s3');
  const killedAt = (await page.lab.state()).records;
  await page.run('wait 130s', 'restart s3', 'wait 9s');
  expect((await page.lab.state()).records - killedAt).toBeGreaterThan(1.25 * RECORDS_KEPT);

  await page.click(/^Why\?/, { within: page.css('.story') });
  expect(page.text(page.css('.why-panel'))).toMatch(/^Why did S3 need a snapshot\?.*You killed S3/);
  await page.click(/You killed S3/, { within: page.css('.why-steps') });
  expect(page.texts('.why-step[aria-current]')).toEqual([]);
  expect(page.text(page.css('.bench'))).toContain('That step was too long ago to show');

  await page.press('{Escape}');
  await page.click(/^[\d.]+ You killed S3/, { within: page.css('.story') });
  expect(page.text(page.css('.bench'))).toContain('the oldest moment that Loom can still show');
}, 120_000);
