// Tests that the workbench shows a keyboard user the way to Help and its search.

import { expect, test } from 'vitest';
import { openPage } from '../../../testing/dom/open-page.ts';

test('the Help button names the key that opens Help, where a slash starts a search', async () => {
  const page = await openPage('?storage=memory&bench');
  expect(page.find('Help').getAttribute('aria-keyshortcuts')).toBe('?');
  await page.press('?');
  await page.press('/');
  expect(page.document.activeElement?.id).toBe('manual-search');
});
