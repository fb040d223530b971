// Tests what happens when the browser clears, deletes or upgrades Loom's databases while a tab is open.

import { fromClusterMenu } from './support/bench.ts';
import {
  BLANK,
  complete,
  openLoom,
  openStopped,
  reload,
  run,
  skipPainting,
  SMALL_WINDOW,
  waitForPhase,
} from './support/live-page.ts';
import { expect, test, type Page } from './support/test.ts';

test.use(SMALL_WINDOW);

const STORED = 'Your open cluster is stored again.';

async function clear(page: Page, storageTypes = 'indexeddb'): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  const { origin } = new URL(page.url());
  await devtools.send('Storage.clearDataForOrigin', { origin, storageTypes });
}

async function otherTab(page: Page): Promise<Page> {
  const other = await page.context().newPage();
  await other.goto(BLANK);
  return other;
}

const deleteDatabases = (page: Page, ending: string): Promise<void> =>
  page.evaluate(async (end) => {
    for (const { name = '' } of await indexedDB.databases())
      if (name.endsWith(end))
        await new Promise((done) =>
          indexedDB.deleteDatabase(name).addEventListener('success', done),
        );
  }, ending);

async function put(page: Page, key: string): Promise<void> {
  expect(await complete(page, `put ${key} ${key}`)).toMatchObject({ status: 'ok' });
}

async function expectKeys(page: Page, keys: string): Promise<void> {
  for (const key of keys)
    expect(await complete(page, `get ${key}`)).toMatchObject({ result: { value: key } });
}

for (const query of ['bench', 'host=one', 'host=workers'])
  test(`every acknowledged write survives clearing and deleting the databases (${query})`, async ({
    page,
  }) => {
    const other = await otherTab(page);
    await openStopped(page, `?${query}&seed=21`);
    await skipPainting(page);
    await put(page, 'a');
    await run(page, 'kill s2');
    await page.evaluate(() => window.lab.play());
    await clear(page);
    await put(page, 'b');
    await clear(page);
    await clear(page);
    await put(page, 'c');
    await deleteDatabases(other, '');
    await page.evaluate(() => window.lab.stop());
    await put(page, 'd');
    await deleteDatabases(other, '/s2');
    await run(page, 'restart s2');
    expect((await reload(page)).notices).toEqual([]);

    // Clear the storage again, this time with no activity afterward to trigger a write.
    await clear(page);
    await expect(page.getByText(STORED).first()).toBeAttached();
    expect((await reload(page)).notices).toEqual([]);
    await expectKeys(page, 'abcd');
    expect(await page.evaluate(() => window.lab.export())).not.toContain('crash');
  });

test('after all site data is cleared, the nodes keep running and no other tab takes over the cluster', async ({
  page,
}) => {
  await openStopped(page, '?host=workers&seed=21');
  await put(page, 'a');
  await clear(page, 'all');
  await expect(page.getByText(STORED).first()).toBeAttached();
  const other = await page.context().newPage();
  await other.goto('/?bench');
  await expect.soft(other.getByRole('heading', { level: 1 })).toHaveText(/another tab/);
  await other.close();
  for (const line of ['kill s2', 'restart s2']) await run(page, line);
  await put(page, 'b');
  expect(await page.evaluate(() => window.lab.export())).not.toContain('crash');
  await reload(page);
  await expectKeys(page, 'ab');
});

test('the open cluster list updates when storage is cleared', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await openStopped(page, '?host=one&seed=21');
  await page.evaluate(async () => window.lab.import(await window.lab.export()));
  await fromClusterMenu(page, /^All clusters/);
  await expect(page.locator('.cluster-rows > li')).toHaveCount(2);
  await clear(page);
  await expect(page.locator('.cluster-rows > li')).toHaveCount(1);
});

test('during a lesson, the cluster and the progress are saved again, or else offered as a file', async ({
  page,
}) => {
  const fact = 'loom.progress.done.who-can-win';
  await openStopped(page, '?host=one&seed=21');
  await put(page, 'a');
  await page.evaluate((key) => localStorage.setItem(key, ''), fact);
  await openLoom(page, '?host=one&scene=who-can-win');
  await clear(page, 'indexeddb,local_storage');
  await expect(page.getByText(STORED).first()).toBeVisible();
  expect(await page.evaluate((key) => localStorage.getItem(key), fact)).toBe('');

  const devtools = await page.context().newCDPSession(page);
  const { origin } = new URL(page.url());
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
  await clear(page);
  await expect(page.getByText('your cluster is now only in memory').first()).toBeVisible();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the recording' }).click();
  const file = await (await (await download).createReadStream()).toArray();
  await devtools.send('Storage.overrideQuotaForOrigin', { origin });
  await openStopped(page, '?host=one');
  await page.evaluate((text) => window.lab.import(text), file.join(''));
  await expectKeys(page, 'a');
});

test('an open tab yields to a database upgrade, and a tab blocked by one shows a message', async ({
  page,
}) => {
  await openStopped(page, '?host=workers&seed=21');
  await put(page, 'a');
  const other = await otherTab(page);
  await other.evaluate(() => {
    // This connection simulates an earlier release, which never closes for an upgrade.
    Object.assign(window, { earlier: indexedDB.open('loom/clusters') });
    // Abort the upgrade, so that the test can still read the data that a newer version would find.
    const upgrade = indexedDB.open('loom/clusters', 2);
    upgrade.addEventListener('upgradeneeded', () => upgrade.transaction?.abort());
  });
  await expect(page.getByText('this tab stored its work and closed them')).toBeVisible();
  const third = await page.context().newPage();
  await third.goto('/');
  const waiting = third.getByText('Loom is waiting for its database loom/clusters.').first();
  await waiting.waitFor();
  await other.evaluate(() => (Reflect.get(window, 'earlier') as IDBOpenDBRequest).result.close());
  await waitForPhase(third, 'running');
  await expect(waiting).toBeHidden();
  await expectKeys(third, 'a');
});
