// Tests lessons and runs that are embedded in an iframe, and the messages that they exchange with a slide deck.
// @ci
import { expect, test, vi } from 'vitest';
import type { DomPage } from '../../../testing/dom/dom-page.ts';
import { openPage } from '../../../testing/dom/open-page.ts';
import { played } from '../../../testing/fixtures/odds-runs.ts';
import { customLessonLink } from '../../../testing/fixtures/custom-lesson.ts';
import { lastCommands } from '../../../testing/dom/learner-page.ts';

/** Fakes the index.html script that detects an embed, and the host page around the iframe. */
async function openEmbed(address: string) {
  const posted: string[] = [];
  const parent = { postMessage: ({ loom }: { loom: string }) => posted.push(loom) };
  const watchers: ((entries: object[]) => void)[] = [];
  function IntersectionObserver(watcher: (typeof watchers)[number]) {
    watchers.push(watcher);
    return { observe: vi.fn(), disconnect: vi.fn() };
  }
  const page = await openPage(`?embed${address}`, {
    localStorage: {},
    prepare(window) {
      window.document.documentElement.dataset['embed'] = '';
      Object.defineProperties(window, {
        parent: { value: parent },
        IntersectionObserver: { value: IntersectionObserver },
      });
    },
  });

  async function sendFromHost(loom: string, source: object = parent): Promise<string | undefined> {
    posted.length = 0;
    page.window.dispatchEvent(
      Object.assign(new page.window.Event('message'), { source, data: { loom } }),
    );
    await page.settle();
    return posted.at(-1);
  }
  async function setInSight(isIntersecting: boolean): Promise<void> {
    for (const watcher of watchers) watcher([{ isIntersecting }]);
    await page.settle();
  }
  return { page, posted, sendFromHost, setInSight };
}

const placeOf = (page: DomPage): string | null =>
  page.find('Playhead').getAttribute('aria-valuetext');

test('an embedded lesson follows its player and the page keys, and stores nothing', async () => {
  const { page } = await openEmbed(customLessonLink());
  await page.click('Play');
  expect(page.texts('h1')).toEqual(['S3 is down.']);

  await page.press('{PageDown}');
  await page.click('Two');
  expect(placeOf(page)).toBe('Step 3 of 4');
  expect(page.find('Open in Loom').getAttribute('href')).toMatch(/^\/\?step=3&host=one#s=/);

  await page.press('{PageUp}');
  expect(page.texts('h1')).toEqual(['How many are up?']);

  await page.fill('Playhead', '4');
  expect(placeOf(page)).toBe('Step 4 of 4');

  await page.click('Play');
  expect(placeOf(page)).toBe('Step 1 of 4');
  expect(Object.keys(page.window.localStorage)).toEqual([]);
});

test('a click kills or restarts a store, and time then runs only while the embed is visible', async () => {
  const { page, setInSight } = await openEmbed(`&step=3${customLessonLink()}`);
  for (const store of [/^S3, /, /^S2, /]) await page.click(store, { role: 'button' });
  expect(await lastCommands(page, 2)).toEqual(['restart s3', 'kill s2']);

  for (const isInSight of [false, true]) {
    await setInSight(isInSight);
    expect(page.lab.status().playing).toBe(isInSight);
  }
  await page.click('Pause');
  expect(page.lab.status().playing).toBe(false);
  await page.click('Play');
  expect(page.lab.status().playing).toBe(true);

  await page.click('Start over');
  expect(placeOf(page)).toBe('Step 3 of 4');
});

test('a slide deck steps through a lesson, and its message is sent back at either end', async () => {
  const script = ['a', 'b', 'c', 'd'].map((id) => ({ id, say: 'Look.' }));
  const { page, posted, sendFromHost } = await openEmbed(`&step=2${customLessonLink({ script })}`);
  expect(posted).toEqual(['ready']);
  expect(await sendFromHost('last', {})).toBeUndefined();

  for (const [word, answer, step] of [
    ['last', 'taken', 4],
    ['next', 'next', 4],
    ['prev', 'taken', 3],
    ['first', 'taken', 2],
    ['prev', 'prev', 2],
    ['next', 'taken', 3],
  ] as const)
    expect([await sendFromHost(word), placeOf(page)], word).toEqual([answer, `Step ${step} of 4`]);

  await page.press('{ArrowRight}');
  await page.press('{PageDown}');
  expect(posted.at(-1)).toBe('next');
});

test('an embedded run replays its actions, and plays on once for a deck', async () => {
  const made = (await played(['wait 3s', 'kill s2', 'wait 1s', 'restart s2', 'wait 1s'])).link();
  if (!made.ok) throw new Error(made.reason);
  const { page, sendFromHost, setInSight } = await openEmbed(made.fragment);
  expect(placeOf(page)).toBe('Now');

  await page.fill('Playhead', '0.99');
  expect(placeOf(page)).toMatch(/^Action 2 of 2/);

  await page.click('Replay');
  expect(placeOf(page)).toMatch(/^3\.00\ss$/);
  expect(page.has('Pause')).toBe(true);

  // The replay pauses when the embed scrolls out of view and resumes when it returns. The live cluster stays paused
  // throughout.
  for (const isInSight of [false, true]) {
    await setInSight(isInSight);
    expect([page.has('Pause'), page.lab.status().playing]).toEqual([isInSight, false]);
  }

  await page.click('Pause');
  expect(page.has('Pause')).toBe(false);
  await page.fill('Playhead', '0.99');
  await page.click('Play');
  expect(placeOf(page)).toMatch(/^Action 2 of 2/);
  expect(page.has('Pause')).toBe(true);

  await sendFromHost('first');
  expect([await sendFromHost('next'), page.lab.status().playing]).toEqual(['taken', true]);
  expect([await sendFromHost('next'), page.lab.status().playing]).toEqual(['next', false]);
});

test('an embed that cannot open says why, and does not trap the deck', async () => {
  const { page, sendFromHost } = await openEmbed('&scene=missing');
  expect(page.text()).toContain('There is no scene missing');

  await sendFromHost('first');
  expect(await sendFromHost('next')).toBe('next');
});
