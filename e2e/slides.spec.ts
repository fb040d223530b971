// Tests embedding Loom in a reveal.js deck from another origin, following hosting.md, and the generated embed code.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { examplesOf } from '../src/testing/manual.ts';
import { openLoom, openStopped, run } from './support/live-page.ts';
import { expect, freshTest, type Page } from './support/test.ts';

const example = (part: string): string =>
  examplesOf('hosting.md').find(({ code }) => code.includes(part))?.code ?? '';

const revealFile = (name: string): string =>
  readFileSync(new URL(`../node_modules/reveal.js/dist/${name}`, import.meta.url), 'utf8');

const TRICKY_TITLE = '`${a}` "b" </iframe>';
const LESSON = {
  format: 'loom/1',
  id: 'short',
  title: TRICKY_TITLE,
  seed: 1,
  cluster: { stores: 3 },
  script: [
    { id: 'one', say: 'One.' },
    { id: 'two', say: 'Two.' },
    {
      id: 'three',
      ask: {
        question: 'Which?',
        options: [
          { id: 'yes', text: 'Yes' },
          { id: 'no', text: 'No' },
        ],
        answer: "'yes'",
      },
      say: 'Three.',
    },
  ],
};
const SHORT = 'scene=lessons/short.yaml';
const STEP_TEXTS = [/^One/, /^Two/, /^Which\?.*Yes/, /Three/];

/** `openDeck` puts these slides between two plain ones. */
const test = freshTest.extend<{
  deckHost: string;
  openDeck: (...slides: string[]) => Promise<void>;
}>({
  fewerFrames: true,
  deckHost: 'localhost',
  openDeck: async ({ page, context, baseURL, deckHost }, give) => {
    await context.route('**/lessons/short.yaml', (route) => route.fulfill({ json: LESSON }));
    let html = '';
    const server = createServer((_, response) =>
      response.setHeader('content-type', 'text/html; charset=utf-8').end(html),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await give(async (...slides) => {
      const sections = ['Before', ...slides, 'After']
        .map((slide, i) => `<section id="slide-${i}">${slide}</section>`)
        .join('')
        .replaceAll('https://example.org/loom', `${baseURL}`);
      html = `<!doctype html><style>${revealFile('reveal.css')}</style>
        <div class="reveal"><div class="slides">${sections}</div></div>
        <script>${revealFile('reveal.js')}</script>
        <script>Reveal.initialize(); ${example('Reveal.')}</script>`;
      await page.goto(`http://${deckHost}:${(server.address() as AddressInfo).port}/`);
      await page.locator('.reveal.ready').waitFor();
    });
    server.close();
  },
});

/** With `data-src`, reveal.js unloads the iframe whenever the user leaves its slide. */
const iframe = (query: string, source = 'src'): string =>
  example('?embed').replace(/src="(.*)\?.*"/, `${source}="$1?${query}"`);

const slide = (page: Page) => page.locator('section.present');
const frame = (page: Page) => slide(page).frameLocator('iframe');
const words = (page: Page) =>
  frame(page).locator('[data-phase="standing"] :is(.embed-words, .present-words)');
const expectSlide = (page: Page, number: number) =>
  expect(slide(page)).toHaveAttribute('id', `slide-${number}`);

/** Presses the key once per expected text, or once if there are none. The deck must stay on slide `number` after each press. */
async function press(page: Page, key: string, number: number, texts: RegExp[] = []) {
  for (const expected of texts.length === 0 ? [null] : texts) {
    await page.keyboard.press(key);
    await expectSlide(page, number);
    if (expected !== null) await expect(words(page)).toHaveText(expected);
  }
}

for (const mode of ['embed', 'present&storage=memory']) {
  test.describe(() => {
    // Playwright can lose a frame that moves between processes, as one from another site does each time it is unloaded.
    // This deck is therefore on Loom's site, but still on another origin.
    test.use({ deckHost: '127.0.0.1' });

    test(`${mode}: a clicker plays two lessons in a row, forward and backward`, async ({
      page,
      openDeck,
    }) => {
      await openDeck(iframe(`${mode}&${SHORT}`), iframe(`${mode}&${SHORT}&step=2`, 'data-src'));
      await press(page, 'PageDown', 1, STEP_TEXTS);
      await press(page, 'PageDown', 2, STEP_TEXTS.slice(1));
      await press(page, 'PageDown', 3);
      await press(page, 'PageUp', 2, STEP_TEXTS.slice(1).toReversed());
      await press(page, 'PageUp', 1, STEP_TEXTS.toReversed());
      await press(page, 'PageUp', 0);
    });
  });

  test(`${mode}: a key press counts even before the deck knows that the lesson is ready`, async ({
    page,
    openDeck,
  }) => {
    await page.addInitScript(() => {
      const hold = (event: MessageEvent) => {
        if (!event.isTrusted || event.data?.loom !== 'ready') return;
        event.stopImmediatePropagation();
        const { data, source } = event;
        document.title = 'held';
        addEventListener(
          'keyup',
          () => dispatchEvent(new MessageEvent('message', { data, source })),
          { once: true },
        );
      };
      addEventListener('message', hold);
    });
    await openDeck(iframe(`${mode}&${SHORT}`, 'data-src'));
    await press(page, 'PageDown', 1, STEP_TEXTS.slice(0, 1));
    await expect(page).toHaveTitle('held');
    await press(page, 'PageDown', 1, STEP_TEXTS.slice(1, 2));
  });

  test(`${mode}: after a click in the lesson, the deck gets the keys back at either end`, async ({
    page,
    openDeck,
  }) => {
    const click = () =>
      expect(async () => {
        await words(page).click({ force: true });
        // Wait and retry, because reveal.js steals the focus from a new slide's iframe during its first second.
        await page.waitForTimeout(300);
        expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('IFRAME');
      }).toPass();
    await openDeck(iframe(`${mode}&${SHORT}`));
    await press(page, 'PageDown', 1, STEP_TEXTS.slice(0, 1));
    await click();
    await press(page, 'PageDown', 1, STEP_TEXTS.slice(1));
    await press(page, 'PageDown', 2);
    await press(page, 'PageUp', 1, STEP_TEXTS.slice(-1));
    await click();
    await press(page, 'PageUp', 1, STEP_TEXTS.slice(0, -1).toReversed());
    await press(page, 'PageUp', 0);
    await press(page, 'PageDown', 1, STEP_TEXTS.slice(0, 1));
  });

  test(`${mode}: rapid key presses leave a built-in lesson only at its first or last step`, async ({
    page,
    openDeck,
  }) => {
    await openDeck(iframe(`${mode}&scene=who-can-win`));
    const said = page.frameLocator('iframe').locator('.embed-words, .present-words');
    const hurry = async (key: string) => {
      while ((await slide(page).getAttribute('id')) === 'slide-1')
        await page.keyboard.press(key, { delay: 50 });
    };
    await press(page, 'PageDown', 1, [/./]);
    const first = await said.textContent();
    await hurry('PageDown');
    await expectSlide(page, 2);
    const last = await said.textContent();
    expect(last).not.toBe(first);
    await press(page, 'PageUp', 1);
    await hurry('PageUp');
    await expectSlide(page, 0);
    expect(await said.textContent()).toBe(first);
    // After jumping past the lesson, going back shows its last step.
    await press(page, 'End', 2);
    await press(page, 'PageUp', 1);
    await expect(words(page)).toHaveText(last ?? '');
  });

  test(`${mode}: a copied moment plays, and then returns control to the deck`, async ({
    page,
    openDeck,
  }) => {
    await openStopped(page, '?seed=7&host=one&storage=memory');
    await run(page, `put ${JSON.stringify(TRICKY_TITLE)} 1`);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill('embed code');
    await page.getByRole('option', { name: /Copy embed code/ }).click();
    await openDeck((await page.getByLabel('The text').inputValue()).replace('?embed', `?${mode}`));
    await press(page, 'PageDown', 1);
    const stage = frame(page).locator('.stage');
    await stage.getByRole('button', { name: /^S1,/ }).waitFor();
    expect(await stage.evaluate(() => window.lab.export())).toContain('</iframe>');
    await press(page, 'PageDown', 1);
    await expect.poll(() => stage.evaluate(() => window.lab.status().playing)).toBe(true);
    await press(page, 'PageDown', 2);
    await press(page, 'PageUp', 1);
    await press(page, 'PageUp', 0);
  });
}

test('a slow iframe is not skipped, and a failed one does not block the deck', async ({
  page,
  openDeck,
}) => {
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  await page.route(/&slow$/, (route) => held.then(() => route.continue()));
  await page.route(/&dead$/, (route) => route.fulfill({ status: 404, body: 'Not found' }));
  const queries = [`${SHORT}&step=2&slow`, 'scene=no-such-lesson', 'dead'];
  await openDeck(...queries.map((query) => iframe(`embed&${query}`, 'data-src')));
  for (let i = 0; i < 3; i++) await press(page, 'PageDown', 1);
  await page.waitForTimeout(5100);
  release();
  await expect(words(page)).toHaveText(/^Two/);
  await press(page, 'PageDown', 1, STEP_TEXTS.slice(2));
  await press(page, 'PageDown', 2);
  await frame(page).getByText('Loom cannot show this figure.').click();
  await press(page, 'PageDown', 3);
  await press(page, 'PageDown', 3);
  await page.waitForTimeout(5100);
  await frame(page).getByText('Not found').click({ delay: 300 });
  await press(page, 'PageDown', 4);
});

test('a custom lesson’s embed code keeps its title, and accepts messages only from the deck', async ({
  page,
  openDeck,
}) => {
  await openLoom(page, `?storage=memory&${SHORT}`);
  await page.getByText('Step 1 of').waitFor();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByRole('button', { name: 'Copy embed code' }).click();
  await expect(page.getByText('Your readers need a hosted Loom')).toBeVisible();
  await page.getByLabel('Address that others use').fill('https://example.org/loom');
  await expect(page.getByText('Your readers need a hosted Loom')).toBeHidden();
  const code = await page.getByLabel('The text').inputValue();
  expect(code).toContain('src="https://example.org/loom/?embed&amp;step=1#s=1.');
  await openDeck(code);
  await expect(page.locator('iframe')).toHaveAttribute('title', `Loom: ${TRICKY_TITLE}`);
  await press(page, 'PageDown', 1, STEP_TEXTS.slice(0, 1));
  await words(page).evaluate(() => postMessage({ loom: 'last' }, '*'));
  await page.evaluate(() => {
    postMessage({ loom: 'next' }, '*');
    for (const junk of [null, 'next', { loom: 7 }]) frames[0]?.postMessage(junk, '*');
  });
  await press(page, 'PageDown', 1, STEP_TEXTS.slice(1));
});

test('a workbench in an iframe does not warn about in-memory storage', async ({
  page,
  openDeck,
}) => {
  await openDeck(iframe('bench&storage=memory'));
  await press(page, 'PageDown', 1);
  await frame(page).getByRole('button', { name: /^S1,/ }).waitFor();
  await expect(frame(page).getByText('only in memory')).toHaveCount(0);
});

for (const kind of ['embed', 'present&storage=memory'])
  test(`a clicker steps through a schedule with ${kind}, and exits at both ends`, async ({
    page,
    openDeck,
  }) => {
    await openDeck(iframe(`${kind}&schedule=w1(x)+c1`, 'data-src'));
    const press = (key: string) => page.keyboard.press(key);
    const shows = (text: string) => expect(frame(page).getByText(text)).toBeVisible();
    // Wait for reveal.js to unload the iframe. If the slide reopens sooner, `about:blank` can load last and replace Loom.
    const unloaded = () => expect.poll(() => page.frames()[1]?.url()).toBe('about:blank');
    await press('PageDown');
    await shows('What will each step get?');
    await press('PageUp');
    await expect(slide(page)).toHaveText('Before');
    await unloaded();
    await press('PageDown');
    for (const step of [0, 1, 2]) {
      await shows(`Step ${step} of 2`);
      await press('PageDown');
    }
    await expect(frame(page).getByText('Step 2 of 2')).toBeHidden();
    await press('PageDown');
    await shows('Every crash');
    await press('PageDown');
    await expect(slide(page)).toHaveText('After');
    await unloaded();
    await press('PageUp');
    await shows('Every crash');
  });
