// Tests the Odds screen, which measures how likely an outcome is by rerunning a moment many times.
// @ci
import { expect, test } from 'vitest';
import { openPage } from '../../../../testing/dom/open-page.ts';
import { played } from '../../../../testing/fixtures/odds-runs.ts';
import { headlineOf, queryOf } from '../../../../testing/dom/learner-page.ts';

test('a typed condition’s odds appear in the address, the table, the files and the link', async () => {
  // Keep the run as short as possible, because the Odds screen reruns each moment 400 times.
  const made = (await played(['kill s1'])).link();
  if (!made.ok) throw new Error(made.reason);
  const page = await openPage(`?odds=split-vote&storage=memory${made.fragment}`);
  expect(headlineOf(page)).toBe('Loom cannot measure these odds.');

  await page.fill('Condition', '1 +');
  await page.click('Measure');
  expect(page.find('Condition').getAttribute('aria-invalid')).toBe('true');

  await page.fill('Condition', ' true ');
  await page.click('Measure');
  await page.click('Show as a table');
  expect(queryOf(page)).toBe('odds=true');
  expect(page.texts('tbody td').slice(0, 2)).toEqual(['100%', '99% to 100%']);

  for (const name of ['CSV', 'SVG', 'Share']) await page.click(name);
  expect(await page.downloads[0]!.text()).toMatch(/^at,/);
  expect(await page.downloads[1]!.text()).toContain('<svg');
  expect(await page.clipboard()).toBe(`https://loom.example/?odds=true${made.fragment}`);

  await page.click('Run 400 more each');
  expect(page.text()).toMatch(/How Loom knows.* 800 /);

  await page.click('Ask “What if”');
  expect(queryOf(page)).toMatch(/watch.*what-if=1/);
});
