// Checks that Help can show its pictures.

import { expect, type Page } from './test.ts';

export async function expectPictureInHelp(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  const contents = page.getByRole('navigation', { name: 'Contents' });
  await contents.getByRole('link', { name: 'Views' }).click();
  await contents.getByRole('link', { name: 'Trace', exact: true }).click();
  const picture = page.getByRole('img', { name: /^A transfer’s calls/ });
  // If the reserved size were wrong, the text would jump when a picture arrives.
  const height = Number(await picture.getAttribute('height'));
  await expect(picture).toHaveJSProperty('naturalHeight', height);
  await expect(page.getByRole('heading', { name: 'Trace', exact: true })).toBeInViewport();
}
