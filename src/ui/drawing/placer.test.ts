// Tests placing labels so that they cover neither each other nor other shapes.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { around, grown, overlaps, isWithin } from './geometry.ts';
import { beside, either, inside, Placer } from './placer.ts';

const area = { x: 0, y: 0, width: 400, height: 100 };
const wide = (...widths: number[]) => widths.map((width) => ({ width, height: 20 }));

test('a label tries each side, then gets shorter, and then is left out', () => {
  const mark = around({ x: 100, y: 50 }, 5);
  const placed = (wall: number, ...widths: number[]) =>
    new Placer(area, [mark], [{ from: { x: wall, y: 0 }, to: { x: wall, y: 100 } }]).place(
      wide(...widths),
      beside(mark, 'left', 'right'),
    );
  expect(placed(300, 60)).toMatchObject({ x: 28, y: 40 });
  expect(placed(60, 60)).toMatchObject({ x: 112 });
  expect(placed(150, 120, 20)).toMatchObject({ width: 20 });
  expect(placed(150, 120)).toBeNull();
});

test('labels stay in the area, and cover neither each other nor an obstacle', async () => {
  const point = fc.record({ x: fc.nat(400), y: fc.nat(100) });
  await fc.assert(
    fc.property(fc.array(point), (points) => {
      const marks = points.map((each) => around(each, 4));
      const placer = new Placer(area, marks);
      const labels = marks.flatMap(
        (mark) =>
          placer.place(wide(90, 30), either(beside(mark, 'above'), inside(area, mark))) ?? [],
      );
      for (const [i, label] of labels.entries()) {
        const core = grown(label, -0.1);
        expect(isWithin(core, area)).toBe(true);
        expect([...marks, ...labels.slice(0, i)].some((box) => overlaps(core, box))).toBe(false);
      }
    }),
  );
});
