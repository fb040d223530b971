// Tests the basic first-visit flow: a leader, a write, the leader's death, a read from the next leader, a reload, and the
// same read again. It also checks that a message shown in flight can still be lost.

import { expect, test, type Page } from './support/test.ts';
import {
  fromBar,
  fromClusterMenu,
  nodeOf,
  rangeButton,
  sidePanel,
  noticeBar,
  story,
} from './support/bench.ts';
import { answers, press, type } from './support/gestures.ts';
import { frames, openLoom, openStopped, reload } from './support/live-page.ts';
import { scrolls, smallTexts, overlappingTexts } from './support/screen-page.ts';
import { settled } from './support/settled.ts';

const until = (page: Page, expression: string, within = '20s') =>
  page.evaluate(
    ([text, time]) => window.lab.until(text ?? '', { within: time ?? '20s' }),
    [expression, within],
  );

/** Sends a request from c1 through the form on its card. */
async function sendRequest(
  page: Page,
  verb: string,
  words: Readonly<Record<string, string>>,
): Promise<void> {
  await nodeOf(page, 'c1').click();
  const form = page.getByRole('form', { name: 'Client c1' });
  await form.getByRole('combobox', { name: 'Operation' }).click();
  await page.getByRole('option', { name: verb, exact: true }).click();
  for (const [label, text] of Object.entries(words))
    await form.getByRole('textbox', { name: RegExp(`^${label}$`, 'i') }).fill(text);
  await form.getByRole('button', { name: 'Send', exact: true }).click();
  await press(page, 'Escape');
}

const leader = (page: Page) => page.getByRole('button', { name: /^S\d, leader/ });

test('a user writes, kills the leader, reads from the new leader, reloads, and reads again', async ({
  page,
}) => {
  await openLoom(page, '?seed=7');
  const elected = await until(page, 'leader() != null', '5s');
  expect(elected, 'a leader within 5 s of virtual time').toMatchObject({ met: true });
  await expect(leader(page)).toBeVisible();

  await sendRequest(page, 'put', { Key: 'ann', Value: '43' });
  expect(await until(page, 'op(1).ended')).toMatchObject({ met: true });
  await expect(page.getByRole('button', { name: /^Client c1: write: ann = 43/ })).toBeVisible();
  await expect(nodeOf(page, 'c1')).toContainText(/ann\s=\s43.*(Written|Commit)/);
  await expect(page.locator('[data-mark=leader] [data-mark=fresh]')).toHaveText('ann43');

  const dead = (await leader(page).getAttribute('data-node')) ?? '';
  await fromBar(leader(page), 'Kill');
  await expect(nodeOf(page, dead)).toHaveAccessibleName(/^S\d, down/);
  await expect(story(page)).toContainText(`You killed ${dead.toUpperCase()}`);
  await expect(page.locator('[data-mark=down] .key-tile')).toHaveAccessibleName('ann, 43');

  expect(await until(page, `count('raft/became-leader') > 1`)).toMatchObject({ met: true });
  await expect(leader(page)).not.toHaveAccessibleName(new RegExp(dead.toUpperCase()));
  await sendRequest(page, 'get', { Key: 'ann' });
  expect(await until(page, 'op(2).ended')).toMatchObject({ met: true });
  await expect(page.getByRole('button', { name: /^Client c1: read: ann, = 43/ })).toBeVisible();

  await reload(page);
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  await sendRequest(page, 'get', { Key: 'ann' });
  expect(await until(page, 'op(3).ended')).toMatchObject({ met: true });
  await expect(page.getByRole('button', { name: /^Client c1: read: ann, = 43/ })).toBeVisible();
});

test('a message in flight is lost if its link is cut', async ({ page }) => {
  await openStopped(page, '?seed=7');
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  expect(await until(page, 'quiet()')).toMatchObject({ met: true });
  await page.evaluate(() => window.lab.run('put a 1'));
  const flight = await page.evaluate(async () => {
    for (let i = 0; i < 400; i++) {
      const { flights, at } = await window.lab.state();
      const found = flights.find((each) => each.kind === 'append' && each.beads > 0);
      if (found && at > found.sentAt + 3000) return found;
      await window.lab.step();
    }
    return null;
  });
  expect(flight, 'an append with entries is under way').not.toBeNull();
  if (flight === null) return;
  const mark = page.locator(`[data-message="${flight.id}"]`);
  await expect(mark).toBeVisible();

  const pair = [flight.from, flight.to].toSorted().join('-');
  await page.keyboard.press('x');
  await page.locator(`[data-names~="link:${pair}"] .wire-hit`).dispatchEvent('click');
  await expect(story(page)).toContainText('You cut the link between');
  await expect(page.locator(`[data-link="${pair}"][data-mark=cut]`)).toBeAttached();

  await page.evaluate(() => window.lab.run('wait 2s'));
  const { sent } = flight;
  const outcomes = await page.evaluate(async (id) => {
    const { records } = await window.lab.events(0);
    return records
      .filter(
        ({ event }) => 'sent' in event && event.sent.node === id.node && event.sent.n === id.n,
      )
      .map(({ event }) => event.type);
  }, sent);
  expect(outcomes).toEqual(['network/lost']);
  await expect(mark).toBeHidden();
});

test('a new five-store cluster fits, and the old cluster can be reopened', async ({ page }) => {
  await openStopped(page, '?seed=7');
  await fromClusterMenu(page, 'New cluster');
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await dialog.getByRole('radio', { name: '5', exact: true }).check({ force: true });
  await dialog.getByLabel(/^Seed/).fill('11');
  await dialog.getByRole('button', { name: 'Create' }).click();
  await expect(dialog).toBeHidden();
  await expect(page.getByRole('button', { name: /^S5/ })).toBeVisible();
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  expect(await scrolls(page)).toBe(false);
  expect(await overlappingTexts(page)).toEqual([]);

  await fromClusterMenu(page, 'All clusters');
  const list = page.getByRole('dialog', { name: 'Clusters in this browser' });
  await expect(list.getByText(/5 stores, seed 11/)).toBeVisible();
  await list
    .getByRole('group', { name: 'Cluster 1' })
    .getByRole('button', { name: 'Open', exact: true })
    .click();
  await expect(list).toBeHidden();
  await expect(page.getByRole('button', { name: /^S4/ })).toBeHidden();
  await expect(page.getByRole('button', { name: /^S3/ })).toBeVisible();
});

test('starting over can be undone', async ({ page }) => {
  await openStopped(page, '?seed=7');
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  const before = await page.evaluate(() => window.lab.now());
  await fromClusterMenu(page, 'Start over');
  await expect(noticeBar(page)).toContainText('started over');
  await noticeBar(page).getByRole('button', { name: 'Undo start over' }).click();
  await expect(noticeBar(page)).toContainText('is back');
  expect(await page.evaluate(() => window.lab.now())).toBeGreaterThanOrEqual(before);
});

test('a message’s position depends only on the displayed time', async ({ page }) => {
  await openStopped(page, '?seed=7');
  expect(await until(page, `messages().length > 0`)).toMatchObject({ met: true });
  const places = () =>
    page.evaluate(() =>
      [...document.querySelectorAll<SVGGElement>('[data-message]')]
        .filter((mark) => mark.style.display !== 'none')
        .map((mark) => `${mark.dataset['message']} ${mark.getAttribute('transform')}`)
        .toSorted(),
    );
  await settled(page);
  const first = await places();
  await frames(page, 10);
  expect(await places()).toEqual(first);
  await page.evaluate(() => window.lab.run('wait 4ms'));
  await settled(page);
  expect(await places()).not.toEqual(first);
  expect(await smallTexts(page)).toEqual([]);
});

/** Measures how far the playhead is from its correct position each time the timeline advances, in seconds. */
const playheadErrors = (page: Page): Promise<number[]> =>
  page.evaluate(
    () =>
      new Promise((done) => {
        const errors: number[] = [];
        const number = (text: string | null | undefined) => Number.parseFloat(text ?? '');
        const look = new MutationObserver(() => {
          const [first, second] = [...document.querySelectorAll('.timeline-drawing .axis text')];
          const place = document.querySelector('.playhead')?.getAttribute('transform');
          const [x0, x1] = [first, second].map((tick) => number(tick?.getAttribute('x')));
          const [t0, t1] = [first, second].map((tick) => number(tick?.textContent));
          const x = number(place?.replace('translate(', ''));
          const shown = number(document.querySelector('[data-testid=clock]')?.textContent);
          if (x0 === undefined || x1 === undefined || t0 === undefined || t1 === undefined) return;
          errors.push(Math.abs(t0 + ((x - x0) / (x1 - x0)) * (t1 - t0) - shown));
          if (errors.length < 2) return;
          look.disconnect();
          done(errors);
        });
        const axis = document.querySelector('.timeline-drawing .axis') ?? document.body;
        look.observe(axis, { subtree: true, childList: true, characterData: true });
      }),
  );

test('focus, layout, context menus and the selected view behave correctly in everyday use', async ({
  page,
}) => {
  const run = (line: string) => page.evaluate((text) => window.lab.run(text), line);
  await openLoom(page, '?seed=7');
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });

  // A click leaves the focus on the card, but Space still starts and stops time.
  await page.locator('.store-head[data-node=s2]').click();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Run time' })).toBeVisible();
  await page.keyboard.press('Escape');

  // The palette stays open to show long output.
  await type(page, 'help');
  await expect(answers(page).getByRole('heading', { name: 'Data' })).toBeVisible();
  await expect(answers(page).getByRole('button', { name: 'put', exact: true })).toBeVisible();
  await page.keyboard.press('Escape');

  // Keys written by transactions get tiles too, just like raw keys.
  for (const line of ['begin', 'put ann 1', 'put zoe 1', 'commit', 'wait 1s']) await run(line);
  await expect(page.locator('[data-mark=leader] .key-tile')).toHaveText(['ann1', 'zoe1']);

  // No field of a message overflows the panel.
  await run('put bob 1');
  await run("wait until {messages().some(m => m.kind == 'append')}");
  await page.keyboard.press('v');
  await page.locator('.message-row', { hasText: 'entry' }).first().click();
  await sidePanel(page).getByRole('button', { name: 'Details' }).click();
  const inspector = page.getByRole('region', { name: 'Selection' });
  await expect(inspector).toContainText('region_epoch.conf_ver');
  const panel = await sidePanel(page).boundingBox();
  const reach = await inspector.evaluate((box) => box.getBoundingClientRect().x + box.scrollWidth);
  expect(reach).toBeLessThan((panel?.x ?? 0) + (panel?.width ?? 0));
  await page.keyboard.press('Escape');

  // The playhead moves in the same frame as the timeline.
  await run('speed 5s');
  await run('run');
  for (const error of await playheadErrors(page)) expect(error).toBeLessThan(1);
  await run('stop');

  // Right-click a replica and then a store.
  await run('split joe');
  await run('wait 4s');
  const replica = page.getByRole('gridcell', { name: /^Store 2, Region 1,/ });
  await replica.locator('.role-disc').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'More' }).click();
  await expect(page.getByRole('menu', { name: /S2|Store 2/ })).toContainText('Start an election');
  await page.keyboard.press('Escape');
  await page.locator('.store-head').first().click({ button: 'right' });
  await expect(page.getByRole('menu', { name: /S1|Store 1/ })).toBeVisible();
  await page.keyboard.press('Escape');

  // The open column survives a reload.
  const range = rangeButton(page, 'before joe');
  await range.click();
  await expect(range).toHaveAttribute('aria-expanded', 'true');
  await reload(page);
  expect(await until(page, 'leader() != null')).toMatchObject({ met: true });
  await expect(range).toHaveAttribute('aria-expanded', 'true');
});
