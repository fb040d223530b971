// Tests the bank using only the mouse: two accounts in two Regions, one transfer, two concurrent transfers, and a client
// that dies at each of five steps. The panel's predictions must come true.

import { expect, test, type Page } from './support/test.ts';
import { openLoom, run } from './support/live-page.ts';
import { axeFindings, scrolls, showStaticPage, smallTexts } from './support/screen-page.ts';
import { shoot } from './support/shots.ts';
import { recorded } from '../src/testing/harness/drivers/lab-of.ts';
import { byPalette, menuEntry, sidePanel } from './support/bench.ts';
import { OPENING_SPEED } from '../src/browser/protocol/pace.ts';
import { playUntil } from './support/lesson.ts';
import { settled } from './support/settled.ts';

const headline = (page: Page) => sidePanel(page).getByRole('heading', { level: 2 });
const account = (page: Page, key: string) =>
  page.locator(`.replica-card[data-mark=leader] [data-key="${key}"]`);
const waitUntilQuiet = (page: Page) =>
  page.evaluate(() => window.lab.until('quiet()', { within: '30s' }));

const countKilledClients = (page: Page): Promise<number> =>
  page.evaluate(
    async () =>
      (await window.lab.state()).transactions.list.filter(({ killedAt }) => killedAt).length,
  );

/**
 * Checks whether locks remain. It waits up to half a virtual second, because a reader resolves locks only after its read
 * returns.
 */
async function staysLocked(page: Page): Promise<boolean> {
  await waitUntilQuiet(page);
  const { met } = await page.evaluate(() =>
    window.lab.until('locks().length == 0', { within: '500ms' }),
  );
  await page.evaluate(() => window.lab.stop());
  await settled(page);
  return !met;
}

/** The large values on the leaders' tiles from left to right, without the names and small values beside them. */
const balances = (page: Page): Promise<string> =>
  page.locator('.replica-card[data-mark=leader] .key-tile b').evaluateAll((values) =>
    values
      .toSorted((a, b) => a.getBoundingClientRect().x - b.getBoundingClientRect().x)
      .flatMap((it) => [...it.childNodes].filter((node) => node instanceof Text))
      .flatMap(({ data }) => data.trim() || [])
      .join(' '),
  );

/** Opens the bank in a new cluster from the command palette, and then runs at full speed. */
async function openBank(page: Page): Promise<void> {
  await openLoom(page, '?host=one&storage=memory&seed=7');
  await page.evaluate(() => window.lab.until("leader('r1') != null"));
  await byPalette(page, 'Open the bank');
  await expect(moveButton(page)).toBeVisible({ timeout: 60_000 });
}

const moveButton = (page: Page) =>
  page.getByRole('button', { name: 'Move 30 from ann to bob', exact: true });

test('one click moves money between two Regions', async ({ page }) => {
  await openBank(page);
  await expect(headline(page)).toHaveText('Two accounts, 200 in all. Move some money.');
  const leaders = await page.evaluate(async () => {
    const { replicas } = await window.lab.state();
    const all = Object.values(replicas).flatMap((own) => Object.values(own));
    return all.filter(({ role }) => role === 'leader').map(({ store }) => store);
  });
  expect(new Set(leaders).size, 'each account has a leader of its own').toBe(2);

  await moveButton(page).click();
  await page.evaluate(() => window.lab.until('locks().length == 2'));
  // Time stops automatically when the client has its response and bob is still locked.
  const goOn = page.getByRole('button', { name: 'Go on' });
  await expect(goOn).toBeVisible({ timeout: 90_000 });
  await expect(headline(page)).toHaveText('It is committed. bob is still locked.');
  await expect(page.getByText('70 + 100 = 170')).toBeVisible();
  await expect(page.getByText('70 + 130 = 200')).toBeVisible();
  await expect(account(page, 'bob')).toHaveAccessibleName('bob, 100, locked by A');
  await expect(account(page, 'bob')).toHaveAccessibleDescription(/lock says: ask ann/);
  expect(await scrolls(page)).toBe(false);
  expect(await smallTexts(page)).toEqual([]);
  await shoot(page, 'bank-live');
  await goOn.click();
  await waitUntilQuiet(page);
  await expect(headline(page)).toHaveText('Both changed. No money is lost.');
  await expect.poll(() => balances(page)).toBe('70 130');

  // Run two transfers at once. The second waits and retries, and no money is lost.
  await page.evaluate(() => window.lab.stop());
  await page.getByRole('button', { name: 'Both clients at once' }).click();
  await expect(page.getByRole('button', { name: 'c2: Move 30' })).toBeDisabled();
  await expect(async () => {
    await run(page, 'wait 40ms');
    await settled(page);
    expect(await headline(page).textContent()).toMatch(/locked (?:ann|bob) first|starts? over/);
  }).toPass({ intervals: [0], timeout: 60_000 });
  await page.evaluate(() => window.lab.until("txns().some(t => t.phase == 'failed')"));
  await waitUntilQuiet(page);
  await run(page, 'wait 1s');
  await expect.poll(() => balances(page)).toBe('10 190');

  // Leaving the bank restores the normal playback speed.
  const speed = () => page.evaluate(() => JSON.parse(sessionStorage['loom.clock']).speed as number);
  expect(await speed()).toBe(60_000);
  await page.getByRole('button', { name: /^Accounts/ }).click();
  await menuEntry(page, 'Leave the bank').click();
  await expect.poll(speed).toBe(OPENING_SPEED);
});

test('starting another transfer resumes time after the bank pauses it', async ({ page }) => {
  await openBank(page);
  await moveButton(page).click();
  await page.evaluate(() => window.lab.until('locks().length == 2'));
  await expect(page.getByRole('button', { name: 'Go on' })).toBeVisible({ timeout: 90_000 });
  await page.getByRole('button', { name: 'c2: Move 30' }).click();
  await expect.poll(() => page.evaluate(() => window.lab.status().playing)).toBe(true);
});

test('killing the client at each of five steps gives the predicted outcome', async ({ page }) => {
  await openBank(page);
  await page.evaluate(() => window.lab.run('speed 1s'));
  const places = page.locator('.dying-place');
  const MOVES: Record<string, number> = { dropped: 0, undone: 0, finished: 30 };
  // The page then offers two buttons: one sends a reader, and the other waits for the locks to expire.
  const next = page.getByRole('button', {
    name: /^(Send a reader|Wait until the locks expire)/,
  });
  const locked = page.locator('.replica-card[data-mark=leader] .key-tile[data-state=locked]');
  let ann = 100;
  for (const place of [0, 1, 2, 3, 4]) {
    await page.getByRole('button', { name: 'Kill c1 at a step' }).click();
    await expect(places).toHaveCount(5);
    const foretold = (await places.nth(place).getAttribute('data-ends')) ?? '';
    await places.nth(place).click();
    await expect.poll(() => countKilledClients(page)).toBe(place + 1);
    // Clearing the locks takes at most three clicks: a read, a wait and another read. Nothing else touches a dead
    // client's locks.
    for (let presses = 0; presses < 3 && (await staysLocked(page)); presses++) await next.click();
    expect(await staysLocked(page)).toBe(false);
    await expect(locked).toHaveCount(0);
    ann -= MOVES[foretold] ?? Number.NaN;
    await expect.poll(() => balances(page), `${place}: ${foretold}`).toBe(`${ann} ${200 - ann}`);
  }
});

test('accounts in the same Region are visible at every window size', async ({ page }) => {
  const open = ['begin as open', 'put ann 100', 'put bob 100', 'commit open', 4];
  const records = await recorded(3, { clients: 2 }, [3.1, ...open, 'move 30 ann bob', 4.4]);
  await page.addInitScript(() =>
    sessionStorage.setItem('loom.pins.still', JSON.stringify({ keys: ['ann', 'bob'] })),
  );
  await showStaticPage(page, { records, at: 4_400_000 });
  await expect(page.locator('[data-mark=leader] .log-entry').last()).toHaveAttribute(
    'title',
    /lock/,
  );
  for (const [width, height] of [
    [1440, 900],
    [1280, 720],
    [412, 915],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(account(page, 'ann')).toBeVisible();
    expect(await scrolls(page), `${width}`).toBe(false);
    await expect.poll(() => smallTexts(page), `${width}`).toEqual([]);
    await shoot(page, `bank-one-region-${width}`);
  }
  expect(await axeFindings(page)).toEqual([]);
});

test('outside the bank, a selected transfer shows its steps, its totals and where to kill the client', async ({
  page,
}) => {
  await openLoom(page, '?host=one&storage=memory&seed=7');
  await page.evaluate(() => window.lab.stop());
  const setup = ['begin', 'put eve 100', 'put zoe 100', 'commit', 'wait 6s', 'split kim --txn'];
  for (const line of [...setup, 'wait 5s', 'move 10 eve zoe', 'wait 2s']) await run(page, line);
  await page.getByRole('button', { name: /^Its transaction/ }).click();
  const details = sidePanel(page);
  await page.setViewportSize({ width: 1366, height: 660 });
  for (const part of ['.step-list', '.totals'])
    await expect(details.locator(part)).toBeInViewport({ ratio: 1 });
  await expect(details.getByText('90 + 110 = 200')).toHaveCount(2);
  await shoot(page, 'transfer-details');
  await details.getByRole('button', { name: 'Kill c1 at a step' }).click();
  await run(page, 'speed 1s');
  const place = page.getByRole('button', { name: /^Kill c1 before zoe’s commit/ });
  await place.click();
  await expect(headline(page)).toHaveText('c1 died after the commit point.');
  await expect(account(page, 'zoe')).toHaveAttribute('data-state', 'locked');
});

test('a phone shows both accounts in a lesson and in a challenge', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const [scene, sign] of [
    ['txn-two-keys&step=5', 'c1 dies halfway.'],
    ['wrong-total&step=2', 'Kill c1 at a step'],
  ] as const) {
    await openLoom(page, `?host=one&storage=memory&scene=${scene}`);
    await expect(page.getByText(sign).first()).toBeVisible();
    for (const key of ['ann', 'bob'])
      await expect(account(page, key)).toBeInViewport({ ratio: 0.9 });
    await expect(account(page, 'bob')).not.toContainText('counts as');
  }
  await page.getByRole('button', { name: 'Kill c1 at a step' }).click();
  await page.getByRole('button', { name: /^Kill c1 before bob’s commit/ }).click();
  await run(page, 'speed 1s');
  await expect(account(page, 'bob')).toContainText('counts as 130');
});

test('a short phone screen keeps the choices visible', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openLoom(page, '?host=one&storage=memory&scene=txn-two-keys');
  await playUntil(page, page.locator('.lesson-show'));
  const answer = page.locator('.answer').last();
  await expect.soft(answer).toBeInViewport({ ratio: 0.99 });
  const { y, height } = (await answer.boundingBox())!;
  expect.soft((await page.locator('.lesson-show').boundingBox())?.y).toBeGreaterThan(y + height);
  await page.setViewportSize({ width: 667, height: 375 });
  await expect.soft(page.locator('.lesson-premise')).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 375, height: 667 });

  await openLoom(page, '?host=one&storage=memory&scene=wrong-total&step=2');
  await page.getByRole('button', { name: 'Kill c1 at a step' }).click();
  await expect(page.locator('.dying-place').first()).toBeInViewport({ ratio: 1 });

  await page.setViewportSize({ width: 667, height: 375 });
  await openLoom(page, '?host=one&storage=memory');
  await expect(page.locator('.replica-card').first()).toBeInViewport({ ratio: 0.9 });
});
