// Tests the picture in the unsafe recovery dialog.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the time axis is translated', async () => {
  const page = await openPage('?seed=1&storage=memory');
  await page.click('中文');
  await page.run('put ann 100', 'wait 2s', 'isolate s1', 'wait 3s', 'put ann 60', 'wait 4s');
  // The axis reaches the present only if the stores were lost a moment ago.
  await page.run('destroy s2', 'destroy s3', 'heal', 'wait 100ms');
  await page.click(page.css('.try-next'));
  expect(page.texts('.recovery-axis span').at(-1)).toMatch(/^现在，[\d.]+\ss$/);
});
