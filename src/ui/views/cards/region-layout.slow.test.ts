// A Region is composed for every cluster in every window: nothing overlaps, and no lane runs through a card or the sentence.

import { expect, test } from 'vitest';
import { CLIENTS_MAX } from '../../../sim/cluster-config.ts';
import { crosses, overlaps, within } from '../../drawing/geometry.ts';
import { everyPlace } from '../ring/arrangements.ts';
import { layoutRegion, withoutOffers } from './region-layout.ts';

const named = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`);

const nodesOf = (stores: number, clients = 1) => ({
  stores: named('s', stores),
  clients: named('c', clients),
  pd: 'pd1',
});

/** The picture's size in each window, and whether the drawer has Logs. */
const PICTURES = [
  ['1440 × 900', 1040, 624, false],
  ['1440 × 900 with the palette', 880, 624, false],
  ['1440 × 900 with the drawer', 1040, 344, true],
  ['1280 × 720', 880, 444, false],
  ['1280 × 720 with the drawer', 880, 238, true],
  ['1024 × 730', 704, 454, false],
  ['1024 × 730 with the palette', 574, 454, false],
  ['900 × 600', 580, 352, false],
  ['900 × 600 with the palette and the drawer', 504, 238, true],
  ['a phone', 390, 520, false],
  ['a phone with the sheet', 390, 300, false],
  ['a phone with the drawer', 390, 340, true],
] as const;

test.each(PICTURES)('%s', (_, width, height, isDense) => {
  const wrong = new Set<string>();
  for (let stores = 1; stores <= 7; stores++)
    for (const clients of [1, 2, CLIENTS_MAX]) {
      const wishes = { isDense, isPhone: width < 400, hasActions: true };
      const layout = layoutRegion(nodesOf(stores, clients), { width, height }, wishes);
      const note = (what: string) => wrong.add(`${stores} stores, ${clients} clients: ${what}`);
      const words = layout.words === null ? [] : [{ node: 'the sentence', box: layout.words }];
      const places = [...everyPlace(layout), ...words];
      places.forEach(({ node, box }, i) => {
        if (!within(box, { x: 0, y: 0, width, height })) note(`${node} is cut off`);
        for (const other of places.slice(i + 1))
          if (overlaps(box, other.box)) note(`${node} overlaps ${other.node}`);
      });
      for (const [pair, lane] of layout.lanes)
        for (const { node, box } of places.filter((each) => !pair.split('>').includes(each.node)))
          if (lane.slice(1).some((to, i) => crosses({ from: lane[i] ?? to, to }, box)))
            note(`${pair} runs through ${node}`);
      if (height >= 600 && layout.words === null) note('there is no sentence');
    }
  expect([...wrong]).toEqual([]);
});

const DESK = { width: 1040, height: 624 };
const PLAIN = { isDense: false, isPhone: false, hasActions: true };

test('three stores stand as in the drawing, above the room for the bar', () => {
  const layout = layoutRegion(nodesOf(3), DESK, PLAIN);
  const boxes = everyPlace(layout).map(({ box }) => [box.x, box.y, box.width, box.height]);
  expect(boxes).toEqual([
    [348, 26, 344, 150],
    [636, 380, 344, 150],
    [60, 380, 344, 150],
    [60, 26, 172, 104],
    [836, 26, 144, 66],
  ]);
  expect(withoutOffers(layout).stores).toEqual(layout.stores);
  // Traffic keeps to the right, so the lane back is the other one.
  const yOf = (pair: string) => layout.lanes.get(pair)?.[0]?.y ?? 0;
  expect(yOf('s3>s2') - yOf('s2>s3')).toBe(12);
});

test('more clients do not shrink the cards', () => {
  const storesWith = (clients: number) => layoutRegion(nodesOf(3, clients), DESK, PLAIN).stores;
  expect(storesWith(CLIENTS_MAX)).toEqual(storesWith(1));
});

test('no card has a negative size, however small the window is for a moment', () => {
  for (const size of [0, 20, 90])
    for (const stores of [0, 3, 7]) {
      const layout = layoutRegion(nodesOf(stores), { width: size, height: size }, PLAIN);
      for (const { box } of everyPlace(layout))
        expect(Math.min(box.width, box.height)).toBeGreaterThan(20);
    }
});
