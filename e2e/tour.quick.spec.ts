// The only page test in the quick tier. It runs the built page, with a worker and a database for each node.

import { complete, openStopped, reload, run } from './support/live-page.ts';
import { expect, freshTest as test, type Page } from './support/test.ts';

// Start with empty storage, as on a first visit.
test.use({ storageState: { cookies: [], origins: [] } });

async function until(page: Page, condition: string): Promise<void> {
  const found = await page.evaluate((text) => window.lab.until(text, { within: '60s' }), condition);
  expect(found, condition).toMatchObject({ met: true });
}

test('data survives a leader crash, a split and a reload', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));

  await test.step('a first visit starts on workers and IndexedDB', async () => {
    const { host, storage } = await openStopped(page, '?seed=7&host=workers');
    expect([host, storage.kind]).toEqual(['workers', 'indexeddb']);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('Three computers');
    const hosts = await page.evaluate(() => window.lab.hosts());
    expect(hosts.filter(({ worker }) => worker).map(({ node }) => node)).toEqual(
      expect.arrayContaining(['s1', 's2', 's3']),
    );
  });

  await test.step('the button kills the leader, and another store answers', async () => {
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    await until(page, 'stores().filter(s => !s.up).length == 1');
    await page.evaluate(() => window.lab.stop());
    expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '100' } });
  });

  await test.step('a transaction commits across a split', async () => {
    await run(page, 'split m --txn');
    await until(page, 'regions().length == 2');
    await run(page, 'begin as t1');
    await run(page, 'put eve 70');
    await run(page, 'put zoe 30');
    expect(await complete(page, 'commit t1')).toMatchObject({ status: 'ok' });
    await page.getByRole('button', { name: 'Workbench' }).click();
    // The dead store missed the split, so it still has a single card that spans both Regions.
    await expect(page.locator('.cluster-picture .replica-card')).toHaveCount(5);
  });

  await test.step('a reload restores everything from the disks', async () => {
    const { notices } = await reload(page);
    expect(notices.map(({ kind }) => kind)).not.toContain('history-begins-anew');
    expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '100' } });
    await run(page, 'begin');
    expect(await complete(page, 'get eve')).toMatchObject({ result: { value: '70' } });
    expect(await complete(page, 'get zoe')).toMatchObject({ result: { value: '30' } });
    await until(page, 'regions().length == 2');
  });

  expect(errors).toEqual([]);
});
