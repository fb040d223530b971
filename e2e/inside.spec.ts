// Tests the “Look inside” view with real workers and disks: opening and closing it, and that the rows shown as on disk
// match IndexedDB.

import { expect, test, type Page } from './support/test.ts';
import { openStopped } from './support/live-page.ts';
import { axeFindings } from './support/screen-page.ts';
import { type } from './support/gestures.ts';

const drawnOnDisk = (page: Page): Promise<string[]> =>
  page
    .locator('.inside-row:not([data-durability=unsynced], [data-durability=logged])')
    .evaluateAll((rows) =>
      rows.map(
        (row) => `${row.closest<HTMLElement>('[data-cf]')?.dataset['cf']} ${row.dataset['stored']}`,
      ),
    );

/** Reads S2's database through the raw IndexedDB API, independently of Loom's code. */
const storedOnS2 = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const done = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const hex = (bytes: Iterable<number>): string =>
      Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
    const name = (await indexedDB.databases()).find((each) => each.name?.endsWith('/s2'))?.name;
    const database = await done(indexedDB.open(name ?? ''));
    const rows: string[] = [];
    for (const cf of ['lock', 'write', 'default']) {
      const store = database.transaction(`cf_${cf}`).objectStore(`cf_${cf}`);
      const [keys, values] = await Promise.all([
        done(store.getAllKeys()),
        done<string[]>(store.getAll()),
      ]);
      for (const [i, key] of keys.entries()) {
        const value = Array.from(values[i] ?? '', (letter) => letter.charCodeAt(0));
        rows.push(`${cf} ${hex(new Uint8Array(key as ArrayBuffer))} ${hex(value)}`);
      }
    }
    database.close();
    return rows;
  });

test('rows shown as on disk match IndexedDB, when idle and after a kill @ci', async ({ page }) => {
  await openStopped(page, '?bench&seed=7&host=workers');
  const run = async (...lines: string[]): Promise<void> => {
    for (const line of lines)
      expect(await page.evaluate((it) => window.lab.run(it), line)).toMatchObject({ ok: true });
  };
  await run("wait until {leader('r1')}", 'put eve 5', 'wait 1s');
  for (const value of [43, 44]) await run('begin', `put joe ${value}`, 'commit', 'wait 3s');

  await page.getByRole('button', { name: /^S2, / }).click();
  await page.getByRole('button', { name: /^Look inside/ }).click();
  await expect(page).toHaveURL(/bench=inside&replica=s2-r1/);
  const inside = page.getByRole('region', { name: 'Inside S2' });
  await expect(inside).toContainText('Nothing is waiting for the disk');
  const atRest = await storedOnS2(page);
  expect(atRest.length).toBeGreaterThanOrEqual(3);
  expect(await drawnOnDisk(page)).toEqual(atRest);

  const versions = inside
    .getByRole('group', { name: 'write' })
    .getByRole('button', { name: /^joe/ });
  await expect(versions).toHaveText([/44$/, /43$/]);
  await versions.last().focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect(inside).toContainText('Its bits are inverted');
  await expect(inside.getByRole('button', { name: /commit joe/, pressed: true })).toBeVisible();
  await versions.last().click();
  await inside
    .getByRole('button', { name: /commit joe/ })
    .last()
    .click();
  await expect(inside.locator('.inside-row [data-linked]')).toHaveText(/^joe.*44$/);
  expect(await axeFindings(page, inside)).toEqual([]);

  const unsynced = inside.locator('[data-durability=unsynced]');
  await run(
    'put eve 6',
    "wait until {peer('s2').applied == region('r1').lastIndex && op(8).ended}",
  );
  await expect(unsynced).toContainText(/^eve @\d+6/);
  await run('wait 100ms');
  await inside.getByRole('button', { name: 'Cut S2’s power' }).click();
  await expect(unsynced).toHaveCount(0);
  expect(await drawnOnDisk(page)).toEqual(await storedOnS2(page));
  expect(await drawnOnDisk(page)).toEqual(atRest);
  await expect(inside.getByRole('button', { name: /eve = 6 on disk/ })).toBeVisible();
  await page.getByRole('button', { name: 'Go back one event' }).click();
  // Just before the kill, S2 had applied the entry, but had not synced its row.
  await expect(unsynced).toContainText(/^eve @\d+6/);
  await expect(inside.getByRole('button', { name: /eve = 6 applied/ })).toBeVisible();
  await page.keyboard.press('End');

  await inside.getByRole('button', { name: 'S3' }).click();
  await expect(page).toHaveURL(/replica=s3-r1/);
  await page.goBack();
  await expect(inside).toContainText('Nothing, because S2 is down.');
  await page.getByRole('heading').getByRole('button', { name: 'Region 1' }).click();
  await expect(page).toHaveURL(/bench=region/);
  await page.locator('[data-cell="s1 1"] [data-key=joe]').click();
  await page.getByRole('button', { name: /^More/ }).click();
  await page.getByRole('menuitem', { name: /^Look inside/ }).click();
  await expect(page).toHaveURL(/replica=s1-r1/);
  await page.goBack();
  await type(page, 'mvcc joe');
  await expect(page.locator('.inside-row [aria-pressed=true]')).toHaveText(/^joe.*44$/);
});
