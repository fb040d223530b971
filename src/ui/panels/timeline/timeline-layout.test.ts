// Tests how the timeline converts between time and position, and places labels and marks without overlap.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { extentAround, layoutTimeline, placeTexts, snapped, spread } from './timeline-layout.ts';

const size = { width: 1040, left: 100, rightMargin: 40 };
const layout = layoutTimeline({ from: 0, to: 16_000_000 }, size);
const bounds = { from: 0, to: 400 };

test('converting a time to a position and back gives the same time, even where time is squeezed', () => {
  const squeezed = layoutTimeline({ from: 0, squeezedFrom: 4_000_000, to: 90_000_000 }, size);
  expect(layout.at(layout.x(3_250_000))).toBe(3_250_000);
  expect(squeezed.at(squeezed.x(60_000_000))).toBe(60_000_000);
  expect(squeezed.x(4_000_000)).toBeGreaterThan(800);
});

test('labels never overlap, and the newest is kept', () => {
  const requests = [100, 110, 120, 130].map((x, i) => ({ key: `${i}`, x, width: 60 }));
  const places = placeTexts(requests, bounds, []);
  expect(places.map((place) => place.key)).toContain('3');
  places.forEach((a, i) => {
    for (const b of places.slice(i + 1))
      expect(a.x + a.width <= b.x || b.x + b.width <= a.x).toBe(true);
  });
});

test('labels move out of the playhead’s way', () => {
  const placed = (x: number, head: number, width: number) =>
    placeTexts([{ key: 'kill', x, width }], bounds, [extentAround(head, 12)])[0];
  expect(placed(100, 300, 60)).toMatchObject({ x: 33 });
  expect(placed(100, 60, 60)).toMatchObject({ x: 107 });
  expect(placed(100, 100, 60)).toMatchObject({ x: 88 - 60 });
  expect(placed(30, 70, 60)).toBeUndefined();
});

test('numbered marks never overlap, stay in view, and move only if they must', async () => {
  expect(spread([50, 200, 200], 26, bounds)).toEqual([50, 187, 213]);
  await fc.assert(
    fc.property(fc.array(fc.nat(400), { maxLength: 5 }), (preferred) => {
      const places = spread(
        preferred.toSorted((a, b) => a - b),
        44,
        bounds,
      );
      expect(places).toHaveLength(preferred.length);
      places.forEach((x, i) => {
        expect(x).toBeGreaterThanOrEqual((places[i - 1] ?? -44) + 43.99);
        expect(x).toBeLessThanOrEqual(400.01);
      });
    }),
  );
});

test('a touch near a mark snaps to it, and a touch elsewhere does not', () => {
  const marks = [3_000_000, 3_050_000, 9_000_000];
  expect(snapped(layout, layout.x(3_050_000) + 3, marks)).toBe(3_050_000);
  expect(snapped(layout, layout.x(5_000_000), marks)).toBe(5_000_000);
});

test('two commands of one instant read in the order in which they were given', () => {
  const requests = ['kill', 'restart'].map((key) => ({ key, x: 300, width: 80 }));
  const places = placeTexts(requests, { from: 0, to: 600 }, []).toSorted((a, b) => a.x - b.x);
  expect(places.map(({ key }) => key)).toEqual(['kill', 'restart']);
});
