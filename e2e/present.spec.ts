// Tests presentation mode. Everything on the projector must be fully visible and readable from the back row, and a
// presentation clicker must be able to control it.

import { whoCanWin } from '../src/lessons/scenes/who-can-win.ts';
import { expect, test, type Page } from './support/test.ts';
import { axeFindings } from './support/screen-page.ts';
import { serveCardsLesson } from './support/cards-lesson.ts';
import { press } from './support/gestures.ts';
import { openLoom, openStopped, run } from './support/live-page.ts';
import { settled } from './support/settled.ts';

test.use({ storageState: { cookies: [], origins: [] } });

const fast = 'present&host=one&storage=memory';

const SCREENS = [
  { width: 1280, height: 600 },
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
];

/** The minimum font size in the cluster picture, for a screen height of 720. */
const MIN_FONT = { threeStores: 22, more: 17 };

/** Lists the text that is cut off, covered or too small. At a height of 720, the minimum size is 26, or 19 in a figure. */
const projectorProblems = (page: Page, minInCluster: number): Promise<string[]> =>
  page.evaluate((inCluster) => {
    const unit = Math.min(innerWidth / 1280, innerHeight / 720);
    const slide = document.querySelector('.present');
    const texts = [...(slide?.querySelectorAll<HTMLElement | SVGTextElement>('*') ?? [])].filter(
      (element) =>
        [...element.childNodes].some((node) => node.nodeType === 3 && node.textContent?.trim()) &&
        element.closest('.present-buttons, style, .unseen') === null &&
        element.getClientRects().length > 0 &&
        getComputedStyle(element).visibility === 'visible',
    );
    const wrong = texts.flatMap((element) => {
      const words = element.textContent ?? '';
      const frame = element.closest('.cluster-scroll');
      const minFont = unit * (frame ? inCluster : element.closest('.figure') ? 19 : 26);
      // Account for the picture's CSS scale, which changes the size at which its text is drawn.
      const picture = element.closest('.keys, .figure, .cluster-picture');
      const scale = picture === null ? 1 : Number(getComputedStyle(picture).scale);
      const drawn =
        element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : scale;
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * drawn;
      const box = element.getBoundingClientRect();
      const { left, top, right, bottom } =
        frame?.getBoundingClientRect() ?? new DOMRect(0, 0, innerWidth, innerHeight);
      const isCut =
        box.left < left || box.top < top || box.right > right + 1 || box.bottom > bottom + 1;
      return [
        ...(size < minFont - 0.1
          ? [`${words} is ${size.toFixed(1)} px, not ${minFont.toFixed(1)}`]
          : []),
        ...(isCut ? [`${words} is cut off`] : []),
      ];
    });
    const things = [
      ...document.querySelectorAll('.store-frame, .actor, .present-words > *, .present-state'),
    ];
    const boxes = things.map((thing) => thing.getBoundingClientRect());
    boxes.forEach((a, i) =>
      boxes.slice(i + 1).forEach((b, j) => {
        if (a.left < b.right && b.left < a.right && a.top < b.bottom - 1 && b.top < a.bottom - 1)
          wrong.push(`${things[i]?.textContent} is covered by ${things[i + 1 + j]?.textContent}`);
      }),
    );
    return texts.length === 0 ? ['There is nothing on the wall.'] : wrong;
  }, minInCluster);

async function checkProjector(page: Page, minFont = MIN_FONT.threeStores): Promise<void> {
  for (const screen of SCREENS) {
    await page.setViewportSize(screen);
    await expect.poll(() => projectorProblems(page, minFont), JSON.stringify(screen)).toEqual([]);
  }
}

const waitForStep = (page: Page) => page.locator('.present[data-phase="standing"]').waitFor();

test('a clicker steps through a lesson, and F5 keeps the step', async ({ page }) => {
  await openLoom(page, `?${fast}&${await serveCardsLesson(page)}&step=4`);
  const words = page.locator('.present-words');
  await expect(words).toContainText('S1 has lost power.');
  await expect(page.locator('.picture-tag')).toHaveCount(0);
  await checkProjector(page);
  await page.keyboard.press('PageDown');
  await expect(words).toHaveText('Who will be the next leader?[2] S2[3] S3[0] Neither');
  await checkProjector(page);
  expect(await axeFindings(page)).toEqual([]);
  await page.reload();
  await waitForStep(page);
  await expect(words).toContainText('Who will be the next leader?');
  await page.keyboard.press('0');
  await expect(words.locator('[data-chosen]')).toContainText('Neither');
  // Pressing Back while an answer is playing returns to its question.
  await page.keyboard.press('PageDown');
  await expect(page.locator('.present-runs')).toBeVisible();
  await page.keyboard.press('PageUp');
  await expect(page.locator('.present[data-phase="standing"] h1')).toHaveText(
    'Who will be the next leader?',
  );
  // The presenter marks the class's vote, and the answer stays hidden until the next key press.
  const chosen = page.locator('.picture-tag[data-part=chosen]');
  await words.getByRole('button', { name: 'Neither' }).click();
  await expect(words.locator('[data-chosen]')).toContainText('Neither');
  await page.getByRole('button', { name: /^S2,/ }).click();
  await expect(chosen).toHaveAttribute('data-of', 's2');
  await page.keyboard.press('3');
  await expect(chosen).toHaveAttribute('data-of', 's3');
  await expect(chosen).toBeEmpty();
  await expect(page.locator('.present :focus-visible')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await page.evaluate(() => window.lab.play('max'));
  await expect(words).toContainText(
    /S2 is the next leader\.Not quite\. You said: S3.*S3 did ask first/,
  );
  await expect(page.locator('.picture-tag[data-part=right]')).toHaveAttribute('data-of', 's2');
  await checkProjector(page);
  // To black out the screen, Logitech remotes send a period and Kensington remotes send a b.
  for (const key of ['.', 'b']) {
    await page.keyboard.press(key);
    await expect(page.locator('.present-black')).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect(page.locator('.present-black')).toBeHidden();
    await expect(words).toContainText('S2 is the next leader.');
  }
  await page.keyboard.press('z');
  await expect(page.locator('.present-spot')).toBeAttached();
  await page.keyboard.press('F5');
  await page.keyboard.press('Shift+F5');
  await expect(words).toContainText('S2 is the next leader.');
  await page.reload();
  await waitForStep(page);
  await expect(words).toContainText('S2 is the next leader.');
  await page.keyboard.press('PageUp');
  await waitForStep(page);
  await expect(words).toContainText('Who will be the next leader?');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('heading', { name: 'Who will be the next leader?' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Present' })).toBeVisible();
  await page.keyboard.press('F5');
  await expect(words).toContainText('Who will be the next leader?');
  await expect(page.locator('.present-foot')).toBeEmpty();
  await openLoom(page, `?${fast}&${await serveCardsLesson(page)}&step=${whoCanWin.script.length}`);
  await expect(page.locator('.present-foot')).toHaveText('End of the lesson. Esc ends the talk.');
});

test('accounts, Regions, five stores and the plain cluster fit the projector', async ({ page }) => {
  for (const query of [
    'scene=txn-two-keys&step=3',
    'scene=first-split&step=3',
    'scene=partition&step=3',
    'scene=figure-8&step=6',
  ]) {
    await page.goto(`/?${fast}&${query}`);
    await waitForStep(page);
    await checkProjector(page, MIN_FONT.more);
  }
  await expect(page.locator('[data-view=logs] ul')).toContainText(
    'S5 (down): entry 10 of term 6 (bob = 70), entry 11 of term 7',
  );
  await openLoom(page, `?${fast}&bank`);
  await expect(page.locator('.present-words')).toContainText('Two accounts');
  await expect(page.locator('.totals')).toContainText('200');
  await openLoom(page, `?${fast}`);
  await expect(page.locator('.present-words')).toHaveText('Three computers keep the same data.');
  await checkProjector(page);

  // Focus a button first, because the controls stay visible while one of them has the focus.
  const kill = page.getByRole('button', { name: /^Kill the leader, or restart/ });
  const down = page.locator('.replica-card[data-mark=down]');
  await expect(page.locator('.replica-card[data-mark=leader]')).toBeVisible();
  await kill.focus();
  await kill.click();
  await expect(down).toHaveCount(1);
  await kill.click();
  await expect(down).toHaveCount(0);

  await page.keyboard.press('PageUp');
  await expect(page.locator('.present-foot')).toHaveText('You are looking at the past.');
  await page.keyboard.press('?');
  await expect(page.getByRole('heading', { name: 'Presenting' })).toBeInViewport();
});

test('in presentation mode, the workbench writes, and kills a store with the keys in either order @ci', async ({
  page,
}) => {
  await openStopped(page, `?${fast}&bench`);
  const down = page.locator('.replica-card[data-mark=down]');
  await press(page, '2 k');
  await expect(down).toHaveCount(1);
  await press(page, 'w');
  await expect(page.getByRole('list', { name: /^Clients/ })).not.toContainText('c1: is idle');
  await press(page, 'k 3');
  await expect(down).toHaveCount(2);
});

test('in presentation mode, Enter or a button runs the headline’s suggested action', async ({
  page,
}) => {
  await openStopped(page, `?${fast}&traffic`);
  const talk = page.getByRole('toolbar', { name: 'Talk' });
  await run(page, 'wait 7s');
  await expect(talk).toContainText('More traffic');
  await press(page, 'Enter');
  await settled(page);
  await run(page, 'wait 8s');
  await talk.getByRole('button', { name: 'Split the data' }).click();
  await settled(page);
  await run(page, 'wait 15s');
  await expect(talk).toContainText('Add three stores');
});

test('a step’s text disappears when the next step starts', async ({ page }) => {
  await openLoom(page, `?${fast}&scene=txn-client-dies&step=2`);
  const words = page.locator('.present-words');
  await expect(words).toContainText('prewrite');
  await page.evaluate(() => window.lab.run('speed 1ms'));
  await page.keyboard.press('PageDown');
  await expect(words).toHaveText('The lesson killed c1.');
});

test('a presented table shows its first rows and whole labels', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const table = page.locator('.steps-view');
  const hiddenHeight = () => table.evaluate((view) => view.scrollHeight - view.clientHeight);
  await page.goto(`/?${fast}&scene=versions-seek&step=4`);
  await waitForStep(page);
  await expect(table).toContainText('waited for transfer');
  const cut = await table
    .locator('.step-note, .key-lock p')
    .evaluateAll((all) =>
      all.flatMap((label) => (label.scrollWidth > label.clientWidth ? label.textContent : [])),
    );
  expect.soft(cut).toEqual([]);
  expect.soft(await hiddenHeight()).toBeLessThanOrEqual(1);

  await page.goto(`/?${fast}&scene=transactions-closing&step=1`);
  await waitForStep(page);
  await page.locator('.crash-square').nth(2).click();
  await expect(table).toContainText('Roll back bob');
  const typeSizes = await page.locator('.crash-rows :is(th, .crash-square)').evaluateAll((all) =>
    all.map((cell) => {
      const scale = cell.getBoundingClientRect().width / cell.clientWidth || 1;
      return parseFloat(getComputedStyle(cell).fontSize) * scale;
    }),
  );
  expect.soft(Math.min(...typeSizes), 'the smallest type in the grid').toBeGreaterThan(16);
  await expect.poll(hiddenHeight).toBeLessThanOrEqual(1);
});

test('an action’s button covers no client, and a closing gives its reason', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`/?${fast}&scene=log-closing&step=1`);
  await waitForStep(page);
  const button = page.locator('.step-target button');
  await expect(button).toBeVisible();
  const covered = await button.evaluate((element) => {
    const a = element.getBoundingClientRect();
    return [...document.querySelectorAll('[data-names~="client:c2"]')]
      .map((client) => client.getBoundingClientRect())
      .map((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom);
  });
  expect.soft(covered).toEqual([false]);

  await page.goto(`/?${fast}&scene=log-closing&step=4`);
  await expect(page.getByText('Restarting S1 cannot help')).toBeVisible();
});

test('a presented write skew has steps in large type, and none is cut short', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  for (const slide of ['scene=isolation-closing&step=3', 'schedule=write-skew&step=99']) {
    await openLoom(page, `?host=one&storage=memory&present&${slide}`);
    const label = page.locator('.step-label', { hasText: 'Write amy' });
    const { size, hidden } = await label.evaluate((text: HTMLElement) => ({
      size:
        (parseFloat(getComputedStyle(text).fontSize) * text.getBoundingClientRect().width) /
        text.offsetWidth,
      hidden: text.scrollWidth - text.clientWidth,
    }));
    expect.soft(size, slide).toBeGreaterThanOrEqual(17);
    expect.soft(hidden, slide).toBe(0);
  }
});
