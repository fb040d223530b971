// The bar on the workbench's usual picture, and in a view that has no room for it.

import { expect, test } from 'vitest';
import type { Box } from '../../drawing/geometry.ts';
import { placeBar, placeInHead } from './bar-place.ts';

const box = (x: number, y: number, width: number, height: number): Box => ({ x, y, width, height });

const TITLE = box(32, 12, 200, 28);
const TOOLS = box(820, 8, 200, 36);
const CLIENT = box(55, 73, 182, 114);
const PD = box(830, 73, 156, 76);
const TOP = box(343, 73, 354, 160);
const LEFT = box(55, 427, 354, 160);
const RIGHT = box(631, 427, 354, 160);

const around = {
  area: box(2, 2, 1036, 672),
  taken: [TITLE, TOOLS, CLIENT, PD, TOP, LEFT, RIGHT],
  row: { width: 376, height: 44 },
  column: { width: 148, height: 191 },
};

test('the bar is at the outer edge: below the lower stores, and above the top one', () => {
  expect(placeBar({ ...around, thing: LEFT })).toMatchObject({ x: 55, y: 597, isColumn: false });
  expect(placeBar({ ...around, thing: RIGHT })).toMatchObject({ x: 609, y: 597, isAbove: false });
  expect(placeBar({ ...around, thing: TOP })).toMatchObject({ x: 332, y: 19, isAbove: true });
});

test('where a row would cover a card, the bar is a column', () => {
  expect(placeBar({ ...around, thing: PD })).toMatchObject({ x: 838, y: 159, isColumn: true });
});

test('without a free place near the thing, the bar goes between the title and the tools', () => {
  const dense = { ...around, thing: LEFT, taken: [TITLE, TOOLS, box(0, 52, 1040, 624)] };
  expect(placeBar(dense)).toBeNull();
  expect(placeInHead(box(0, 0, 1040, 52), dense)).toMatchObject({ x: 332, y: 4 });
  const crowded = { ...dense, taken: [...dense.taken, box(500, 8, 100, 36)] };
  expect(placeInHead(box(0, 0, 1040, 52), crowded)).toBeNull();
});
