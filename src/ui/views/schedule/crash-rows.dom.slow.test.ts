// Tests the grid of crashes while its runs are being repeated.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the last grid stays until the next mode has one', async () => {
  const page = await openPage('?storage=memory&schedule=read-skew&crashes');
  const grid = page.css('.crash-rows');
  await page.click('No transactions');
  expect(page.text(grid)).toContain('After write 1');
  expect(grid.isConnected).toBe(true);
}, 120_000);
