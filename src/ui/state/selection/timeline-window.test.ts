// Tests which range of time the timeline shows as time runs and as the user zooms.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { setTimelineZoom, useTimelineZoom, zoomBy } from './timeline-zoom.ts';
import {
  focusWindow,
  windowSpanOf,
  timelineWindow,
  windowAround,
  zoomed,
} from './timeline-window.ts';

const SPAN = 16_000_000;
const framing = { chosen: null, phone: false };
const instant = fc.integer({ min: 0, max: 36_000_000_000 });

test('the window of a short recording begins at zero, and the window moves only in steps', () => {
  expect(timelineWindow(13_705_000, SPAN)).toEqual({ from: 0, to: SPAN });
  expect(timelineWindow(21_000_000, SPAN)).toEqual(timelineWindow(20_000_000, SPAN));
});

test('the present is always in view, with some space after it', async () => {
  await fc.assert(
    fc.property(instant, (now) => {
      const { from, to } = timelineWindow(now, SPAN);
      expect(to - now).toBeGreaterThanOrEqual(0.1 * SPAN);
      expect(now - from).toBeGreaterThanOrEqual(now > SPAN ? SPAN / 2 : 0);
    }),
  );
});

test('an episode keeps its place and its scale however long time runs, and now stays in view', async () => {
  await fc.assert(
    fc.property(instant, fc.nat(90_000_000), instant, (from, length, later) => {
      const episode = { from, to: from + length };
      const first = focusWindow(episode, episode.to, framing);
      const window = focusWindow(episode, episode.to + later, framing);
      expect([window.from, windowSpanOf(window)]).toEqual([first.from, windowSpanOf(first)]);
      expect(window.from).toBeLessThanOrEqual(from);
      expect(window.squeezedFrom ?? window.to).toBeGreaterThan(episode.to);
      expect(window.to).toBeGreaterThan(episode.to + later);
    }),
  );
});

test('a held window moves only when the viewed moment is outside it', async () => {
  const held = { from: 4_000_000, to: 20_000_000 };
  expect(windowAround(5_000_000, held)).toBe(held);
  await fc.assert(
    fc.property(instant, (at) => {
      const { from, to } = windowAround(at, held);
      expect([from >= 0, from <= at, at <= to]).toEqual([true, true, true]);
    }),
  );
});

test('zoom ranges from two seconds to the whole run', () => {
  expect(zoomed(SPAN, 1, 0)).toBe(8_000_000);
  expect(zoomed(2_000_000, 1, 0)).toBe(2_000_000);
  expect(zoomed(SPAN, -1, 5_000_000)).toBe(SPAN);
  expect(zoomed(512_000_000, -1, 600_000_000)).toBeGreaterThan(600_000_000);
});

test('zooming out while you view the past reaches back to the beginning', () => {
  setTimelineZoom({ span: null, shown: SPAN, frozen: { from: 20_000_000, to: 36_000_000 } });
  for (let i = 0; i < 3; i++) zoomBy(-1, 30_000_000);
  expect(useTimelineZoom.getState().frozen?.from).toBe(0);
});
