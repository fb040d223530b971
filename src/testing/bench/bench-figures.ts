// Benchmarks how quickly a lesson's diagram follows a dragged control in Chromium, for every built-in “Try it” step that
// has one.

import type { Page } from 'playwright';
import { SCRIPTED } from '../../lessons/catalogue.ts';
import { VIEWS } from '../../projections/pictures/views/view-table.ts';
import type { TrySource } from '../../scenes/scene-format.ts';
import { inBrowser, PAGE_ADDRESS } from './bench-page.ts';
import { percentile, type Measurement } from './measurements.ts';

/** How many pixels the pointer moves per frame. This is a fairly fast drag. */
const STRIDE = 8;
const FRAME_MS = 16;
/** Simulates the time that a user spends reading the “Try it” prompt before dragging. */
const READING_MS = 1500;
/** Simulates the pause between hovering over the control and pressing it. */
const REACHING_MS = 500;

/** The key map view's draggable controls. This benchmark skips them, because that view is not a lesson diagram. */
const KEY_MAP_HANDLES: readonly string[] = VIEWS.map.handles;

function isDragged(tried: TrySource | undefined): boolean {
  const handle = tried?.handles[0];
  if (tried?.from === undefined || handle === undefined) return false;
  // Skip controls with only two positions, which are toggled rather than dragged.
  return handle.values.length > 2 && !KEY_MAP_HANDLES.some((place) => place === handle.on);
}

const TRIES = SCRIPTED.flatMap(({ id, script }) =>
  script.flatMap((step, i) => (isDragged(step.try) ? [{ id, step: i + 1 }] : [])),
);

export const measureFigures = (): Promise<Measurement[]> =>
  inBrowser(async (browser) => {
    const figures: Measurement[] = [];
    const all: number[] = [];
    for (const { id, step } of TRIES) {
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
      await page.goto(`${PAGE_ADDRESS}?storage=memory&scene=${id}&step=${step}`);
      const delays = await drag(page);
      await page.close();
      if (delays.length === 0) throw new Error(`The drag did not move a handle of ${id}.`);
      all.push(...delays);
      const name = `${id}, step ${step}: the slowest of ${delays.length} moves`;
      figures.push({ name, value: Math.max(...delays), unit: 'ms' });
    }
    const ranks = [50, 95].map((rank) => ({
      name: `from a move to its frame, p${rank} of ${all.length}`,
      value: percentile(all, rank),
      unit: 'ms',
    }));
    return [...figures, ...ranks];
  });

/** Drags the first control to each edge of the diagram. Returns how many milliseconds each new position took to be drawn. */
async function drag(page: Page): Promise<number[]> {
  const handle = page.locator('[data-handle]').first();
  await handle.waitFor();
  await page.waitForTimeout(READING_MS);
  const pill = await handle.boundingBox();
  const figure = await page.locator('.figure').boundingBox();
  if (pill === null || figure === null) return [];
  const delays = await page.evaluateHandle(watchDelays);
  const start = { x: pill.x + pill.width / 2, y: pill.y + pill.height / 2 };
  await page.mouse.move(start.x, start.y);
  await page.waitForTimeout(REACHING_MS);
  await page.mouse.down();
  const ends = [
    { ...start, x: figure.x + figure.width },
    { ...start, x: figure.x },
    start,
    { ...start, y: figure.y },
    { ...start, y: figure.y + figure.height },
  ];
  let from = start;
  for (const to of ends) {
    const strides = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / STRIDE);
    for (let i = 1; i <= strides; i++) {
      const share = i / strides;
      const moved = page.mouse.move(
        from.x + (to.x - from.x) * share,
        from.y + (to.y - from.y) * share,
      );
      await Promise.all([moved, new Promise((done) => setTimeout(done, FRAME_MS))]);
    }
    from = to;
  }
  await page.mouse.up();
  await page.locator('.figure[aria-busy=false]').waitFor();
  await page.waitForTimeout(4 * FRAME_MS);
  return delays.jsonValue();
}

/**
 * Runs in the page, and records the delay from each pointer move to its paint. If a move is never painted, its delay ends
 * when a later one is.
 */
function watchDelays(): number[] {
  const delays: number[] = [];
  let pointerAt = 0;
  let waiting: number[] = [];
  addEventListener('pointermove', ({ timeStamp }) => (pointerAt = timeStamp), { capture: true });
  new MutationObserver((changes) => {
    if (changes.some(({ attributeName }) => attributeName === 'aria-valuenow'))
      waiting.push(pointerAt);
    if (document.querySelector('.figure[aria-busy=false]') === null) return;
    const drawn = waiting;
    waiting = [];
    // A task posted during a frame runs after that frame is painted.
    requestAnimationFrame(() => {
      setTimeout(() => delays.push(...drawn.map((at) => performance.now() - at)));
    });
  }).observe(document.body, { subtree: true, attributeFilter: ['aria-valuenow', 'aria-busy'] });
  return delays;
}
