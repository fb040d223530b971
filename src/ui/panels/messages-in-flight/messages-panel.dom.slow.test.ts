// Tests holding and dropping messages from the panel that lists the messages in flight.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the list holds and drops messages, and has the held ones first and the lost ones last', async () => {
  // A raw write needs no timestamp or check, so its two appends are the only messages in flight.
  const page = await openPage('?seed=1&storage=memory&api=raw');
  await page.run('wait 3s', 'put ann 1', 'wait 1s', 'put bob 2', 'wait 45ms');
  await page.newCommands();
  await page.press('v');
  const id = page.css('li:nth-child(2) > .message-row').dataset['message'];
  const rows = () => page.texts('.message-row-way, .message-row-status').join();
  expect(rows()).toBe('S1 to S2,arrives in 17 ms,S1 to S3,arrives in 23 ms');

  await page.press('{ArrowDown}{Enter}');
  await page.click('Hold');
  expect(rows()).toMatch(/^S1 to S3,held since 5.076,S1 to S2/);

  await page.click('Drop');
  expect(rows()).toMatch(/^S1 to S2.*S1 to S3,lost at 5.076/);

  await page.click('Hold all');
  await page.click('Release all');
  expect(await page.newCommands()).toEqual([`hold ${id}`, `drop ${id}`, 'hold all', 'release all']);
});
