// Tests selecting entries in the Logs panel with the mouse and the keyboard.
// @ci
import { expect, test } from 'vitest';
import { afterKeys, attributes, openView } from '../../../testing/dom/view-pages.ts';

test('a click or a key selects an entry of the logs, and shows which disks have it', async () => {
  const page = await openView('region', 'put ann 1', 'wait 1s', 'kill s3', 'put bob 2', 'wait 1s');
  const selected = () => attributes(page, '[data-log=s1] [aria-pressed=true]', 'data-index').join();
  await page.fromPalette('Logs');
  expect(page.texts('.logs .store-card')).toEqual([
    'S1 leader commit 8',
    'S2 follower match 8, next 9',
    'S3 down ends at 7',
  ]);

  await page.click(page.css('[data-log=s2] [data-index="7"]'));
  expect(selected()).toBe('7');
  expect(page.texts('.quorum-row > *')).toEqual(['S1 8', 'S2 8', 'S3 7']);
  expect(page.texts('.quorum [data-decides]')).toEqual(['S2 8']);

  expect(await afterKeys(page, 'End Home ArrowRight End ArrowLeft', selected)).toEqual([
    '8',
    '6',
    '7',
    '8',
    '7',
  ]);

  await page.run(
    ...['cal', 'dan', 'eve', 'fay', 'gus', 'hal', 'ivy'].map((key) => `put ${key} 1`),
    'wait 1s',
  );
  const shown = () => attributes(page, '[data-log=s1] [data-index]', 'data-index');
  expect(shown().at(-1)).toBe('15');

  await page.press('{Home}');
  expect([shown()[0], page.text(page.css('.logs-window > span'))]).toEqual(['6', '‹ 1 older']);
});
