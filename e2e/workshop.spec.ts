// Tests a teaching plan's slides: a full run with a presentation clicker, remembering the current slide, the countdown,
// and how a class joins.

import { join } from 'node:path';
import { decodeQR } from 'qr/decode.js';
import { assignmentFragment } from '../src/grading/assignment-link.ts';
import type { Assignment } from '../src/grading/assignment.ts';
import { classContent } from '../src/grading/class-file.ts';
import { emptySheet } from '../src/grading/score-sheet.ts';
import { writeWork } from '../src/grading/work.ts';
import { meetingNamed, MEETINGS } from '../src/lessons/plans.ts';
import { ITEMS } from '../src/lessons/road.ts';
import { assignmentOf, scheduleOf } from '../src/lessons/schedule.ts';
import { taskAt } from '../src/lessons/tasks.ts';
import { root } from '../src/scripts/project.mjs';
import { axeFindings } from './support/screen-page.ts';
import { settled } from './support/settled.ts';
import { writeClassFile } from './support/single-file.ts';
import { expect, freshTest as test, type Locator, type Page } from './support/test.ts';

test.use({ storageState: { cookies: [], origins: [] }, viewport: { width: 1280, height: 720 } });

const CHEAP = '?host=one&storage=memory';
const NAME = 'Zoë Quill';
const RAFT = assignmentOf(meetingNamed('raft-90')!);

const button = (page: Page | Locator, name: string | RegExp): Locator =>
  page.getByRole('button', { name });

const fileWith = (assignment: Assignment | null): Promise<string> =>
  writeClassFile(test.info().outputPath(), 'loom.html', classContent(assignment, []));

/** Builds a submission that picks the first option for every question. */
function handIn(assignment: Assignment): Buffer {
  const tasks = assignment.tasks.flatMap((task) => {
    if (task.kind !== 'lesson') return [];
    const answers = task.scene.script.flatMap(({ id, ask }) =>
      ask ? [[id, ask.options[0]?.id]] : [],
    );
    return [[`lesson:${task.id}`, { kind: 'lesson', answers: Object.fromEntries(answers) }]];
  });
  const { work } = emptySheet(assignment, NAME);
  return Buffer.from(writeWork({ ...work, tasks: Object.fromEntries(tasks) }));
}

/**
 * Presses a key until the goal slide appears, without waiting for lessons. Returns the positions and texts seen along the
 * way.
 */
async function pressUntil(page: Page, key: string, goal: string) {
  const seen = await page.evaluateHandle(() => {
    const places = new Set<string>();
    const texts = new Set<string>();
    const look = (): void => {
      const wall = document.querySelector<HTMLElement>('.workshop:has(> .present, .slide)');
      const { slide = 'another screen', kind } = wall?.dataset ?? {};
      const step = /(?:step|question)=\d+/.exec(location.search)?.[0];
      if (kind !== 'lesson') {
        places.add(slide);
        const shown = document.querySelector('#root')!.cloneNode(true) as Element;
        // Strip the percent signs from traffic replays, where they describe load and goals rather than scores.
        for (const part of shown.querySelectorAll('.review-picture, .goals'))
          part.textContent = part.textContent.replaceAll('%', '');
        texts.add(shown.textContent);
      } else if (wall?.querySelector('[data-phase="standing"]')) places.add(`${slide} ${step}`);
    };
    const observer = new MutationObserver(look);
    observer.observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['data-phase'],
    });
    look();
    return { places, texts, observer };
  });
  while ((await page.locator('.workshop').getAttribute('data-slide')) !== goal)
    await page.keyboard.press(key, { delay: 30 });
  return seen.evaluate(({ places, texts, observer }) => {
    observer.disconnect();
    return { places: [...places], text: [...texts].join('\n') };
  });
}

/** Lists every step and question of the lessons that a plan presents. */
function lessonPlaces(plan: string): string[] {
  const presented = scheduleOf(meetingNamed(plan)!).filter(({ kind }) => kind === 'present');
  return presented
    .flatMap(({ tasks }) => tasks)
    .flatMap((task) => {
      let asked = 0;
      return ('scene' in task ? task.scene.script : [])
        .flatMap(({ ask }, i) => [...(ask ? [`question=${++asked}`] : []), `step=${i + 1}`])
        .map((place) => `lesson-${task.id} ${place}`);
    });
}

for (const plan of ['raft-90', 'tikv-90'])
  test(`a clicker runs ${plan} to the end and back, from the single-file build`, async ({
    page,
  }) => {
    test.slow();
    const meeting = meetingNamed(plan)!;
    await page.goto(`${await fileWith(null)}${CHEAP}&teachers`);
    await button(page.getByRole('group', { name: meeting.title() }), 'Present this plan').click();
    await expect(page.getByRole('main')).toContainText('Open the class file');
    const taught = await pressUntil(page, 'PageDown', 'review');
    expect(taught.places.filter((place) => place.startsWith('lesson-'))).toEqual(
      lessonPlaces(plan),
    );
    expect(taught.text).toMatch(/Do tasks 1–\d, then stop.*What do you think.*Break/s);

    const buffer = handIn(assignmentOf(meeting));
    const file = { name: `${NAME}.json`, mimeType: 'application/json', buffer };
    await page.locator('input[type=file]').last().setInputFiles(file);
    await settled(page);
    const reviewed = await pressUntil(page, 'PageDown', 'end');
    expect.soft(reviewed.text).toContain('missed this');
    await page.keyboard.press('PageDown');

    const back = await pressUntil(page, 'PageUp', 'welcome');
    expect(back.places.toReversed()).toEqual([...taught.places, ...reviewed.places.slice(1)]);
    expect(back.places).not.toContain('another screen');
    expect(taught.text + reviewed.text + back.text).not.toMatch(/Zoë|Quill|\d\s?%|\d points?/);
    expect(await page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
    await page.goBack();
    await expect(page.getByRole('heading', { name: 'For teachers' })).toBeVisible();
  });

test('Page Down alone runs transactions-90 from its class file to its summary', async ({
  page,
}) => {
  test.slow();
  const plan = 'transactions-90';
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto(`${await fileWith(assignmentOf(meetingNamed(plan)!))}?slides=${plan}&present`);
  await expect(page.getByRole('main')).toContainText('Open the class file');
  const { places, text } = await pressUntil(page, 'PageDown', 'end');
  const isLesson = (place: string): boolean => place.startsWith('lesson-');
  expect(places.filter(isLesson)).toEqual(lessonPlaces(plan));
  const own = places.filter((place) => !isLesson(place) && !place.startsWith('review-'));
  expect(own.join(' ')).toBe(
    'welcome intro primer practice-1 discuss-practice-1 break ' +
      'practice-2 discuss-practice-2 practice-3 discuss-practice-3 review end',
  );
  expect(text).toMatch(/What is TiKV.*Regions.*The lost deposit.*Who is on call/s);
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([
    'All or nothing',
    'Two at once',
  ]);
  expect(await axeFindings(page)).toEqual([]);
  expect(errors).toEqual([]);
});

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 1366, height: 660 },
])
  test(`the first slides and each summary fit ${viewport.width}×${viewport.height}`, async ({
    page,
  }) => {
    test.slow();
    await page.setViewportSize(viewport);
    const slides = [
      'transactions-90&slide=intro',
      'transactions-90&slide=primer',
      ...MEETINGS.map(({ id }) => `${id}&slide=end`),
    ];
    for (const language of ['en', 'zh'])
      for (const slide of slides) {
        await page.goto(`/${CHEAP}&lang=${language}&present&slides=${slide}`);
        const last = page.locator('.slide-fitted :is(p, li)').last();
        await expect(last, slide).toBeInViewport({ ratio: 0.99 });
        const size = await last.evaluate((line) => parseFloat(getComputedStyle(line).fontSize));
        expect(size, slide).toBeGreaterThanOrEqual(19);
      }
  });

test('Esc and a reload keep the step and the countdown', async ({ page }) => {
  await page.goto(`/${CHEAP}&slides=raft-90&slide=lesson-elect&question=1&present`);
  const words = page.locator('.present[data-phase="standing"] .present-words');
  const question = (await words.textContent())!;
  await page.keyboard.press('Escape');
  await button(page, 'Resume the talk').click();
  await expect(words).toHaveText(question);
  await page.keyboard.press('Escape');
  await page.reload();
  await expect(button(page, 'Resume the talk')).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press('F5');
  await expect(words).toHaveText(question);

  await page.keyboard.press('Escape');
  const atMinute = (minute: number): Promise<void> => page.clock.setFixedTime(minute * 60_000);
  await atMinute(1);
  await button(page, /Break$/).click();
  const timer = page.getByRole('timer');
  await expect(timer).toHaveText('5:00');
  await atMinute(3);
  for (const key of ['+', 'p', 'PageDown', 'PageUp', 'b', 'r']) await page.keyboard.press(key);
  await atMinute(5);
  await page.reload();
  await expect(timer).toHaveText('4:00');
  await button(page, 'Resume the countdown').click();
  await atMinute(10);
  await expect(page.getByText('Time is up')).toBeVisible();
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press('r');
  await expect(timer).toHaveText('5:00');
  await button(page, /^Add a minute/).click();
  await expect(timer).toHaveText('6:00');
  await button(page, /^Restart the countdown/).click();
  await expect(timer).toHaveText('5:00');
});

test('a class file presents its embedded assignment, even with 30 tasks', async ({ page }) => {
  const tasks = ITEMS.flatMap((item) => taskAt(item) ?? []).slice(0, 30);
  const edited = { ...RAFT, tasks: tasks.map((task) => ({ ...task, block: 2 })) };
  // The edit moved every task to the second block, so this URL names a slide that no longer exists.
  await page.goto(`${await fileWith(edited)}${CHEAP}&slides=raft-90&slide=practice-1`);
  await expect(page).toHaveURL(/slide=welcome/);
  await button(page, /Do tasks 1–30, then stop/).click();
  await expect(page.getByRole('listitem')).toHaveCount(30);
  for (const task of await page.getByRole('listitem').all())
    await expect(task).toBeInViewport({ ratio: 0.99 });
});

/** Decodes the QR code from a screenshot, as a camera would see it. */
async function scanQrCode(page: Page): Promise<string> {
  const png = await page.getByRole('img', { name: 'QR code' }).screenshot();
  const { pixels, ...size } = await page.evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(bytes)]));
      const { width, height } = image;
      const canvas = new OffscreenCanvas(width, height).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      return { width, height, pixels: canvas.getImageData(0, 0, width, height).data.join() };
    },
    [...png],
  );
  return decodeQR({ ...size, data: Uint8Array.from(pixels.split(','), Number) });
}

test('on localhost, the welcome slide shows the URL entered for the class', async ({ page }) => {
  await page.goto(`/${CHEAP}&teachers`);
  await button(page, 'Present this plan').first().click();
  await expect(page.getByText('Open the class file from your teacher')).toBeVisible();
  await page.goBack();
  await button(page, /^Class links/).click();
  await page.getByLabel('Address that others use').fill('http://class.test/');
  await page.goto(`/${CHEAP}&slides=raft-90&present`);
  await expect(page.locator('.slide-address')).toContainText('http://class.test/?join=raft-90');
  await expect(page.locator('.slide-address')).toHaveText(await scanQrCode(page));
});

test('a hosted welcome slide links to the assignment, even after an edit', async ({
  page,
  context,
}) => {
  const site = 'http://class.test/';
  await context.route(`${site}**`, async (route) => {
    const file = new URL(route.request().url()).pathname.slice(1) || 'index.html';
    await route.fulfill({ path: join(root, 'dist', file) });
  });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${site}${CHEAP}&teachers`);
  await button(page, 'Present this plan').first().click();
  const short = await scanQrCode(page);
  await expect(page.locator('.slide-address')).toHaveText(short);
  expect(await axeFindings(page)).toEqual([]);

  await page.goBack();
  await button(page, 'Edit the assignment').first().click();
  await page.getByLabel('Your words to the class').fill('Work in pairs.');
  await page.goBack();
  await button(page, 'Present this plan').first().click();
  await expect(page.getByText('too long to type')).toBeVisible();
  expect(await scanQrCode(page)).toBe(
    site + assignmentFragment({ ...RAFT, about: 'Work in pairs.' }),
  );

  await page.goto(short);
  await expect(page.getByLabel('Your name')).toBeVisible();
  expect(page.url()).toBe(site + assignmentFragment(RAFT));
  await context.unrouteAll({ behavior: 'ignoreErrors' });
});
