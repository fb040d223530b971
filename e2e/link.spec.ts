// Tests links to a moment in a run: creating one, opening it in another browser or the same tab, and handling links that
// are damaged or have a different format or history.

import { expect, test, type Page } from './support/test.ts';
import { readLink, writeLink } from '../src/lab/recording/moment-link.ts';
import { Journal } from '../src/sim/journal.ts';
import type { JournalRecord } from '../src/sim/record.ts';
import { resum } from '../src/testing/fixtures/resum-link.ts';
import { closeClipboard } from './support/gestures.ts';
import { openStopped, run, waitForNotice, waitForPhase } from './support/live-page.ts';
import { axeFindings, scrolls } from './support/screen-page.ts';
import { shoot } from './support/shots.ts';
import { fromShareMenu, noticeBar } from './support/bench.ts';
import { settled } from './support/settled.ts';

/** Runs a write and a kill, and returns a link to that moment along with its journal hash. */
async function createLink(page: Page): Promise<{ link: string; hash: string; now: number }> {
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  await run(page, 'put ann 43');
  await page.evaluate(() => window.lab.until('op(1).ended'));
  await run(page, 'kill s2');
  await page.evaluate(() => window.lab.run('wait 777ms'));
  const answer = await page.evaluate(() => window.lab.run('share'));
  if (!answer.ok || answer.kind !== 'link') throw new Error(JSON.stringify(answer));
  const hash = await page.evaluate(() => window.lab.hash());
  const now = await page.evaluate(() => window.lab.now());
  return { link: answer.fragment, hash, now };
}

const place = (page: Page) =>
  page.evaluate(async () => ({
    hash: await window.lab.hash(),
    now: await window.lab.now(),
    name: window.lab.status().cluster?.name,
    playing: window.lab.status().playing,
    clusters: (await window.lab.clusters.list()).clusters.map(({ name }) => name),
  }));

test('a link opens the same moment in a new cluster @ci', async ({ page, browser }) => {
  await openStopped(page, '?seed=7&host=one');
  const { link, hash, now } = await createLink(page);

  const other = await (await browser.newContext()).newPage();
  await other.goto(`/${link}`);
  await waitForPhase(other, 'running');
  expect(await place(other)).toEqual({
    hash,
    now,
    name: 'From a link',
    playing: false,
    clusters: ['From a link'],
  });
  await expect(other.getByRole('button', { name: /^S2, .*down/ })).toBeVisible();
  expect(new URL(other.url()).hash).toBe('');
  await expect(noticeBar(other)).toContainText('This is a shared run.');
  // Replay is offered once in a notice, and always in the Share menu.
  for (const replay of [
    () => noticeBar(other).getByRole('button', { name: 'Replay' }).click(),
    () => fromShareMenu(other, /^Replay/),
  ]) {
    await replay();
    await expect(noticeBar(other)).toContainText('This is a replay.');
    await expect(other.getByRole('button', { name: /^S2, .*down/ })).toBeHidden();
    await noticeBar(other).getByRole('button', { name: 'Back to now' }).click();
    await expect(other.getByRole('button', { name: /^S2, .*down/ })).toBeVisible();
  }
  expect(await place(other)).toMatchObject({ hash, now, playing: false });
  await other.close();

  // The link opens a new cluster, and leaves the existing ones unchanged.
  const before = await place(page);
  await page.evaluate((to) => (location.hash = to), link);
  await expect(page.getByRole('button', { name: 'From a link' })).toBeVisible();
  await waitForPhase(page, 'running');
  expect(await place(page)).toMatchObject({ hash, now, playing: false });
  expect((await place(page)).clusters).toEqual([before.name, 'From a link']);
  await page.evaluate(async () => {
    const { clusters } = await window.lab.clusters.list();
    await window.lab.clusters.open(clusters[0]?.id ?? '');
  });
  expect((await place(page)).name).toBe(before.name);
});

test('sharing while viewing the past links to the viewed moment', async ({ page, browser }) => {
  await closeClipboard(page);
  await openStopped(page, '?seed=7&host=one');
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  await run(page, 'kill s2');
  await page.evaluate(() => window.lab.run('wait 2s'));
  await run(page, 'restart s2');
  await page.evaluate(() => window.lab.run('wait 1s'));
  const events = await page.evaluate(async () => JSON.stringify(await window.lab.events()));
  const { records } = JSON.parse(events) as { records: JournalRecord[] };
  const upTo = (count: number) => {
    const journal = new Journal();
    for (const { at, id, cause, event } of records.slice(0, count))
      journal.append(at, id, cause, event);
    return journal.digits();
  };
  for (const key of ['Shift+ArrowLeft', 'Shift+ArrowLeft', ',']) {
    await page.keyboard.press(key);
    await expect(noticeBar(page)).toContainText('You are looking at the past');
    await settled(page);
  }
  await page.keyboard.press('c');
  const dialog = page.getByRole('dialog', { name: /^Link to \d/ });
  const address = await dialog.getByRole('textbox', { name: 'The link' }).inputValue();
  const shown = Number.parseFloat((await page.getByTestId('clock').textContent()) ?? '');
  const said = /opens the cluster at ([\d.]+)/.exec((await dialog.textContent()) ?? '');
  expect(Number(said?.[1])).toBeCloseTo(shown, 1);
  await shoot(page, 'link-share-past');
  const read = readLink(address);
  if (!read.ok) throw new Error(read.reason);
  const { at } = read.moment.recording.end ?? { at: 0 };
  expect(read.moment.recording.commands.map(({ command }) => command.type)).toEqual(['kill']);
  const count = records.filter((record) => record.at <= at).length;
  expect(at).toBeLessThan((await place(page)).now * 1000 - 1_900_000);
  expect([upTo(count), upTo(count - 1), upTo(count - 2)]).toContain(read.moment.hash);

  // The console's `share` command links to the same moment, even though the console refuses to act in the past.
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  const line = page.getByRole('combobox', { name: 'Command' });
  await line.fill('share');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('log')).toContainText(`opens the cluster at ${said?.[1]}`);
  await expect(page.locator('.palette-link code')).toHaveText(address);

  const other = await (await browser.newContext()).newPage();
  await other.goto(`/${new URL(address).hash}`);
  await waitForPhase(other, 'running');
  expect(await place(other)).toMatchObject({
    hash: read.moment.hash,
    now: at / 1000,
    playing: false,
  });
  await expect(other.getByRole('button', { name: /^S2, .*down/ })).toBeVisible();
  await other.close();
});

test('a damaged, truncated or outdated link is reported and changes nothing', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  const { link } = await createLink(page);
  const before = await place(page);
  const bad: [string, RegExp][] = [
    [`${link.slice(0, 50)}~${link.slice(51)}`, /checksum does not match\. Copy it again/],
    [link.slice(0, 80), /end of this link is missing/],
    [resum(link.replace('#m=1.', '#m=0.')), /older format 0/],
    [resum(link.replace('#m=1.', '#m=7.')), /Open it with a newer version/],
    [`#m=${'a'.repeat(250_000)}`, /250000 characters/],
  ];
  for (const [text, reason] of bad) {
    await page.evaluate((to) => (location.hash = to), text);
    await waitForNotice(page, 'link-refused');
    await expect(noticeBar(page)).toContainText(reason);
    expect(await place(page)).toMatchObject({ name: before.name, clusters: before.clusters });
    await page.getByRole('button', { name: 'Close this notice' }).click();
    await expect(noticeBar(page)).not.toContainText('Loom could not open this link');
  }
  // A damaged link is also rejected on page load, and the most recent cluster opens instead.
  await page.goto(`/?seed=7&again=1${link.slice(0, 80)}`);
  await waitForPhase(page, 'running');
  await waitForNotice(page, 'link-refused');
  await page.evaluate(() => window.lab.stop());
  expect((await place(page)).clusters).toEqual(before.clusters);
  expect(await axeFindings(page, noticeBar(page))).toEqual([]);
  expect(await scrolls(page)).toBe(false);
});

test('a link that replays to a different history shows a warning', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  const { link } = await createLink(page);
  const read = readLink(link);
  if (!read.ok) throw new Error(read.reason);
  const made = writeLink({ ...read.moment, hash: '0123456789abcdef', build: 'another' });
  if (!made.ok) throw new Error(made.reason);
  await page.evaluate((to) => (location.hash = to), made.fragment);
  await waitForNotice(page, 'link-differs');
  await expect(noticeBar(page)).toContainText('may show a different history');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the original' }).click();
  expect((await saved).suggestedFilename()).toBe('history-original.loom.json');
});

test('Share copies the link, or shows it in a dialog if the clipboard is unavailable', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const copied: string[] = [];
    Object.assign(globalThis, { copied, shut: false });
    Object.defineProperty(navigator, 'clipboard', {
      value: {
        writeText: (text: string) =>
          (globalThis as unknown as { shut: boolean }).shut
            ? Promise.reject(new Error('closed'))
            : Promise.resolve(void copied.push(text)),
      },
    });
  });
  await openStopped(page, '?seed=7&host=one');
  await fromShareMenu(page, 'Copy link');
  await expect(noticeBar(page)).toContainText(/Copied a link to [\d.]+\ss/);
  const copied = await page.evaluate(() => (globalThis as unknown as { copied: string[] }).copied);
  expect(readLink(copied[0] ?? '')).toMatchObject({ ok: true });
  await page.evaluate(() => Object.assign(globalThis, { shut: true }));
  await page.keyboard.press('c');
  const dialog = page.getByRole('dialog', { name: /^Link to \d/ });
  await expect(dialog.getByRole('textbox', { name: 'The link' })).toHaveValue(/#m=1\./);
  expect(await axeFindings(page, dialog)).toEqual([]);
  await shoot(page, 'link-share');
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('a lesson saved while viewing the past ends at that moment', async ({ page }) => {
  await openStopped(page, '?seed=7&host=one');
  await createLink(page);
  await run(page, 'restart s2');
  await page.keyboard.press('ArrowLeft');
  await expect(noticeBar(page)).toContainText('You are looking at the past.');
  await fromShareMenu(page, 'Save as a lesson');
  await expect(page.locator('.cm-content')).toBeVisible();
  const stored = await page.evaluate(() => Object.values(localStorage).join());
  expect(stored).toContain('kill s2');
  expect(stored).not.toContain('restart s2');
});
