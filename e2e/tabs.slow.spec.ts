// Loom in a second tab, in an iframe, without a clipboard, and in an old browser.

import { expect, test } from 'playwright/test';
import { openLoom } from './live-page.ts';

test('a second tab reaches the lessons, and its class links warn of localhost', async ({
  page,
  context,
}) => {
  await openLoom(page, '?host=one');
  await page.evaluate(() => window.lab.stop());
  const second = await context.newPage();
  await second.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await openLoom(second, '?host=one', 'elsewhere');
  await second.getByRole('button', { name: 'Lessons' }).click();
  await second.getByRole('button', { name: /^Class links/ }).click();
  await expect(second.getByText('opens only on this computer')).toBeVisible();
  await second.getByLabel('Address that others use').fill('https://example.org/loom');
  await second.getByRole('button', { name: 'Copy the link' }).click();
  await expect(second.getByRole('dialog').getByLabel('The link')).toHaveValue(
    'https://example.org/loom/?scene=elect',
  );
});

test('a sandbox without allow-same-origin gets the right advice from a plain server', async ({
  page,
  baseURL,
}) => {
  const body = `<iframe sandbox="allow-scripts" src="${baseURL}/"></iframe>`;
  await page.route('**/framed', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/framed');
  await expect(page.frameLocator('iframe').getByText('must add allow-same-origin')).toBeVisible();
});

test('an old browser is told which versions Loom needs', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Array.prototype, 'toSorted'));
  await page.goto('/');
  await expect(page.getByText('This browser is too old. Loom needs Chrome')).toBeVisible();
});

test('the bank fits 1024 by 730', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 730 });
  await openLoom(page, '?bank&host=one&storage=memory');
  await page.locator('.bank-head button').click({ trial: true });
  await expect(page.getByTestId('clock')).toBeInViewport({ ratio: 0.99 });
});
