// Tests that the page loads under any host name, and that it loads nothing from other origins.
import { expect, freshTest as test } from './support/test.ts';
import { openLoom } from './support/live-page.ts';
import { fromShareMenu, showView } from './support/bench.ts';
import { answers, type } from './support/gestures.ts';

test.use({ serviceWorkers: 'allow' });

test('the server responds under any host name', async ({ request }) => {
  const answer = await request.get('/', { headers: { host: 'teacher-laptop.local:4173' } });
  expect(answer.status()).toBe(200);
});

test('every view needs only the page’s own files, and other origins are blocked', async ({
  page,
}) => {
  const errors: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) errors.push(message.text());
  });
  page.on('pageerror', (error) => errors.push(String(error)));
  await openLoom(page, '?seed=7');
  await expect(page).toHaveTitle(/Loom/);
  await expect(page.locator('#root')).not.toBeEmpty();
  await showView(page, 'Keys');
  await type(page, 'help');
  await expect(answers(page)).toContainText('kill');
  await page.keyboard.press('Escape');
  const saved = page.waitForEvent('download');
  await fromShareMenu(page, 'Save the recording');
  expect(await (await saved).failure()).toBeNull();
  await page.goto('/?scene=elect');
  await expect(page.locator('.lesson[data-phase="standing"]')).toBeVisible();
  expect(errors).toEqual([]);

  // The same server under a different host name is a different origin.
  const elsewhere = `http://localhost:${new URL(page.url()).port}/`;
  const refused = await page.evaluate(async (address) => {
    const violation = new Promise<string>((tell) => {
      document.addEventListener('securitypolicyviolation', (event) => tell(event.blockedURI));
    });
    await fetch(address).catch(() => undefined);
    return violation;
  }, elsewhere);
  expect(refused).toBe(elsewhere);
});
