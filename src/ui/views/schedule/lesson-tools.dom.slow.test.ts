// Tests the workbench beside a lesson's schedule, whose runs do not use the lesson's cluster.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the tools keep a lesson’s schedule in view, and lead to the screen that can change it', async () => {
  const page = await openPage('?storage=memory&scene=isolation-opening');
  await page.press('/');
  await page.press('{Escape}');
  expect(page.text(page.css('.bench .schedule-view'))).toContain('T1');
  await page.click('Change this schedule');
  expect(page.window.location.search).toMatch(/schedule=lost-update.*mode=none/);
});
