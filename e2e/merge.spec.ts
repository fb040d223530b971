// Tests Region merges in the page: starting one with the mouse, showing it store by store in the cluster picture, and
// letting PD schedule hundreds.

import { isWholeMatrix } from '../src/testing/harness/whole-matrix.ts';
import { expect, test, type Page } from './support/test.ts';
import { complete, hidePaint, openStopped, reload, run } from './support/live-page.ts';
import { shoot, shootThemes } from './support/shots.ts';
import { fromBar, menuEntry } from './support/bench.ts';
import { commands, linesSince } from './support/gestures.ts';
import { playUntil } from './support/lesson.ts';
import { settled } from './support/settled.ts';

async function until(page: Page, condition: string, within = '20s'): Promise<void> {
  const answer = await page.evaluate(([text, time]) => window.lab.until(text, { within: time }), [
    condition,
    within,
  ] as const);
  expect(answer, condition).toMatchObject({ met: true });
}

test('a click merges a Region, and its cards join store by store @ci', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one&storage=memory');
  await until(page, 'leader() != null');
  await complete(page, 'put ann 1');
  for (const line of ['split f', 'wait 1s', 'split p', 'wait 3s']) await run(page, line);
  const before = (await commands(page)).length;
  await fromBar(page.getByRole('button', { name: 'Region 1005', exact: true }), 'Merge into…');
  await menuEntry(page, /Region 1009/).click();
  expect((await linesSince(page, before))[0]).toContain('r1005 r1009');
  await until(page, "count('raftstore/merge-prepared') == 3");
  await until(page, "count('raftstore/region-merged') == 1");
  await expect(page.locator('.replica-card[aria-colspan="2"]')).toHaveCount(1);
  await expect(page.getByRole('gridcell', { name: /Region 1005, .*frozen/ })).toHaveCount(2);
  await shoot(page, 'merge-panel');
  await until(page, "count('raftstore/region-merged') == 3");
  await expect(page.getByRole('columnheader', { name: /Region/ })).toHaveCount(2);
  await expect(page.getByText('Region 1005 merged into Region 1009.').first()).toBeAttached();
});

const DESKS = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
] as const;
const PHONES = [{ width: 390, height: 844 }] as const;

for (const [name, sizes] of [
  ['desk', DESKS],
  ['phone', PHONES],
] as const)
  test.describe(name, () => {
    test.use({ viewport: sizes[0], hasTouch: name === 'phone' });
    test('the lesson shows two stores merged and one waiting', async ({ page }) => {
      await openStopped(page, '?scene=merge&host=one&storage=memory');
      await playUntil(page, page.getByRole('heading', { name: /^Each store merges/ }));
      const figure = page.getByRole('figure', { name: 'Who serves each key?' });
      for (const size of sizes) {
        await page.setViewportSize(size);
        await settled(page);
        await expect(figure.locator('figcaption')).toContainText('S3 has not applied it');
        await expect(figure.locator('[data-done=true] .store-card')).toHaveText([/^S1/, /^S2/]);
        await expect(
          figure.locator('[data-done=false] [data-ref="store:s3"] .store-card'),
        ).toBeVisible();
        await shootThemes(page, `merge-${size.width}`);
      }
    });
  });

test('splitting later lets the merge succeed', async ({ page }) => {
  await page.goto('/?scene=merge-fails&step=6&host=one&storage=memory');
  const verdict = page.locator('.figure figcaption');
  await expect(verdict).toContainText('The merge is rolled back.');
  const handle = page.getByRole('slider', { name: 'Split at pam' });
  await handle.press('End');
  await expect(verdict).toContainText('The merge went through.');
  await handle.press('Home');
  await expect(verdict).toContainText('The merge is rolled back.');
});

const MANY = isWholeMatrix ? 300 : 90;

test(`${MANY} Regions are emptied and merge down to a few under load, across a reload`, async ({
  page,
}) => {
  test.setTimeout(600_000);
  const keys = Array.from({ length: MANY }, (_, i) => `k${String(i).padStart(3, '0')}`);
  const kept = keys.filter((_, i) => i % 30 === 0);
  await openStopped(page, '?seed=7&host=one&clients=2&api=raw');
  await hidePaint(page);
  await until(page, 'leader() != null');
  for (const line of [
    'hibernate-regions true',
    'leader-schedule-limit 0',
    'merge-schedule-limit 32',
  ])
    await run(page, `config set ${line}`);
  const regions = async () => Object.keys((await page.evaluate(() => window.lab.state())).regions);
  await run(page, 'wait 500ms');
  for (let from = 1; from < keys.length; from += 30) {
    const some = keys.slice(from, from + 30);
    await run(page, `operator add split-region r1 ${some.map((key) => `--keys ${key}`).join(' ')}`);
    await run(page, 'wait 1s');
  }
  for (let from = 0; from < keys.length; from += 30) {
    const some = keys.slice(from, from + 30);
    await complete(page, `batch-put ${some.map((key) => `${key} ${key}`).join(' ')}`);
    await complete(page, `delete-range ${some[1]} ${some.at(-1)}z`);
  }
  expect(await regions()).toHaveLength(MANY);
  await run(page, 'config set split-merge-interval 1s');
  await run(page, 'config set max-merge-region-keys 3');
  let isReloaded = false;
  for (let round = 0, left = MANY; left > 12; round++) {
    expect(round, `${left} Regions are left`).toBeLessThan(40);
    await run(page, 'c2: load uniform 5/s for 2s');
    const key = `${keys[(round * 37) % keys.length]}x`;
    await complete(page, `put ${key} ${key}`);
    kept.push(key);
    await run(page, 'wait 2s');
    left = (await regions()).length;
    if (isReloaded || left > (2 * MANY) / 3) continue;
    isReloaded = true;
    await reload(page);
    await hidePaint(page);
  }
  await run(page, 'config set max-merge-region-keys 0');
  await run(page, 'wait 15s');
  const world = await page.evaluate(() => window.lab.state());
  const ids = Object.keys(world.regions);
  for (const store of ['s1', 's2', 's3'])
    expect(Object.keys(world.replicas[store] ?? {})).toEqual(ids);
  expect(Object.keys(world.pd.regions)).toEqual(ids);
  await expect(page.getByRole('columnheader', { name: /Region/ })).toHaveCount(ids.length);
  for (const key of kept)
    expect(await page.evaluate((each) => window.lab.client.raw.get(each), key)).toEqual({
      ok: true,
      value: key,
    });
  expect(isReloaded).toBe(true);
});
