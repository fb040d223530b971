// Checks that nothing in the picture is covered or clipped at the most crowded moments of the course.

import { grown, overlaps, isWithin, type Box } from '../src/ui/drawing/geometry.ts';
import { openBench, splits } from './support/bench-runs.ts';
import { stepEnded } from './support/lesson.ts';
import { openStopped, run } from './support/live-page.ts';
import { settled } from './support/settled.ts';
import { expect, test, type Page } from './support/test.ts';

const FAST = 'host=one&storage=memory';

async function open(page: Page, scene: string, step: number): Promise<void> {
  await page.goto(`/?scene=${scene}&step=${step}&${FAST}`);
  await stepEnded(page);
  await settled(page);
}

async function boxesOf(page: Page, selector: string): Promise<Box[]> {
  const shown = page.locator(selector).filter({ visible: true });
  await shown.first().waitFor();
  return shown.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
}

async function expectApart(page: Page, one: string, other: string): Promise<void> {
  const others = await boxesOf(page, other);
  const touching = (await boxesOf(page, one)).filter((a) => others.some((b) => overlaps(a, b)));
  expect.soft(touching, `${one} is clear of ${other}`).toEqual([]);
}

async function expectInside(page: Page, inner: string, outer: string): Promise<void> {
  const frames = (await boxesOf(page, outer)).map((box) => grown(box, 1));
  const outside = (await boxesOf(page, inner)).filter((a) => !frames.some((b) => isWithin(a, b)));
  expect.soft(outside, `${inner} is inside ${outer}`).toEqual([]);
}

test.use({ viewport: { width: 1366, height: 660 } });

test('a phone shows every store of a partition, and every Region of the map', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 760 });
  for (const step of [5, 6]) {
    await open(page, 'partition', step);
    await expectInside(page, '.replica-card, .group-caption', '.cluster-scroll');
    await open(page, 'client-map', step + 1);
    await expectInside(page, '.routes-region', ':has(> .keys-sheet)');
  }
});

test('buttons, names and notes do not overlap the picture’s lines', async ({ page }) => {
  await open(page, 'partition', 2);
  await expectApart(page, '.step-target button', '.grid-tear');
  await open(page, 'majorities-closing', 2);
  await expectApart(page, '.step-target button', '.grid-tear, .wire');
  await open(page, 'regions-closing', 3);
  await expectApart(page, '.design-picture .column-title', '.design-picture .store-frame');
  await open(page, 'txn-timestamps', 7);
  await expectApart(page, '.keys-stays', '.keys-read-line');
  const [line] = await boxesOf(page, '.keys-read-line');
  const lastRow = (await boxesOf(page, '.keys-row')).at(-1)!;
  expect(line!.y + line!.height).toBeGreaterThan(lastRow.y);
});

test('in presentation mode, a cut link’s label does not cover a queue count', async ({ page }) => {
  await openStopped(page, `?traffic&present&${FAST}`);
  const joins = ['join s4', 'join s5', 'join s6', 'join s7'];
  for (const line of [...joins, 'transfer-leader r1 s2', 'load traffic 200/s', 'wait 2s'])
    await run(page, line);
  for (const cut of ['cut s1 s3', 'cut c1 s2']) {
    await run(page, cut);
    await settled(page);
    await expectApart(page, 'g[data-link]:not(.wire)', '.store-queue span');
    await run(page, 'heal');
  }
});

test('a candidate in the narrowest column has no word on its disc, and the key names it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 660 });
  const isElecting = 'wait until {regions().some(r => r.candidates.length > 0)}';
  await openBench(page, 3, [...splits(14), 'kill s1', isElecting]);
  const discs = page.locator('.replica-card[data-size=disc][data-mark$=candidate] .role-disc');
  await expect(discs.first()).toHaveText('?');
  await expect(page.locator('.marks-key')).toContainText('candidate');
});

test('on a phone, a note stays in its row and covers no tile', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const writes = ['put ann 4', 'wait 1s', 'put zoe 5', 'wait 1s'];
  await openBench(page, 3, [...splits(2), 'kill s2', 'wait 6s', ...writes]);
  await settled(page);
  await expectInside(page, '.replica-note [data-kind=note]', '.store-frame');
  await expectApart(page, '.replica-note [data-kind=note]', '.replica-card .key-tile');
});
