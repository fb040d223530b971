// Tests that the pills of messages between the grid's rows hide no tile or log entry, anywhere on their way.

import { range } from 'd3';
import { expect, test } from 'vitest';
import type { World } from '../../../../projections/state/world.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import {
  DESKTOP,
  laidOut,
  LAPTOP,
  PHONE,
} from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { grown, overlaps, type Box } from '../../../drawing/geometry.ts';
import { cardSpace } from '../grid/card-space.ts';
import { idOf, tileIds, type Layout, type LayoutSpace } from './layout.ts';
import { messageOf, positionsAt } from './message-places.ts';
import { labelWidth } from './routes.ts';

/** A tile has no text this close to its edge. */
const PADDING = 3;

type Parts = (layout: Layout) => [name: string, box: Box][];

const tiles: Parts = ({ cards, boxes }) => cards.flatMap(tileIds).map((id) => [id, boxes.get(id)!]);

/** The center of each entry in the logs. */
const entries: Parts = ({ cards, boxes, plan }) =>
  cards.flatMap((card) => {
    const { x, log, cellWidth } = cardSpace(plan, card.startKey);
    const y = boxes.get(idOf.card(card))!.y + log.y + log.height / 2;
    return card.log.flatMap(({ index, state }, place): ReturnType<Parts> => {
      const center = { x: x + log.x + (place + 0.5) * cellWidth, y, width: 1, height: 1 };
      return state === 'missing' ? [] : [[`${card.store} ${index}`, center]];
    });
  });

/** Returns the parts that each pill between two stores hides, at several moments of its flight. */
function hiddenParts(world: World, size: LayoutSpace, parts: Parts): string[][] {
  const drawn = laidOut(world, size);
  const { layout, routes } = drawn;
  const flights = world.flights.filter(({ from, to }) =>
    [from, to].every((it) => layout.plan.stores.includes(it)),
  );
  const messages = flights.flatMap((flight) => messageOf(world, flight, drawn, false) ?? []);
  return range(0, 30_000, 2000).flatMap((later) => {
    const positions = positionsAt(messages, world.at + later, routes, {
      labels: [],
      textBox: undefined,
    });
    return messages.flatMap(({ flight, words }) => {
      const position = positions.get(flight.id);
      if (!position?.hasWords) return [];
      const pill = grown(
        { ...position, width: 0, height: 0 },
        labelWidth(words!, true) / 2 - PADDING,
        12 - PADDING,
      );
      return [parts(layout).flatMap(([name, box]) => (overlaps(pill, box) ? name : []))];
    });
  });
}

test.each([
  ['an entry', ['put zoe 9', 'wait until {messages().some(m => m.entries > 0)}']],
  ['a snapshot', ['join s4', "wait until {messages().some(m => m.kind == 'snapshot')}"]],
])('%s hides no tile', async (_, lines) => {
  const lab = await labOf(7, { stores: 3 });
  await runAll(lab, [
    'wait 6s',
    'batch-put ann 1 bob 2 joe 3 zoe 4',
    'split joe',
    'wait 3s',
    ...lines,
  ]);
  for (const size of [LAPTOP, DESKTOP, PHONE]) {
    const hidden = hiddenParts(lab.world, size, tiles);
    expect(hidden.length, 'the number of pills').toBeGreaterThan(0);
    expect.soft([...new Set(hidden.flat())], `${size.width} wide`).toEqual([]);
  }
});

test('an entry with a long label hides no entry in the logs that it passes', async () => {
  const lab = await labOf(7, { stores: 5, settings: { 'replication.max-replicas': 5 } });
  await runAll(lab, ['wait 10s', 'put key0001 a000001', 'wait 1s', 'put key0002 a000002']);
  await runAll(lab, ['wait until {messages().some(m => m.entries > 0)}']);
  for (const size of [LAPTOP, DESKTOP]) {
    const hidden = hiddenParts(lab.world, size, entries);
    expect(hidden.length, 'the number of pills').toBeGreaterThan(0);
    expect.soft([...new Set(hidden.flat())], `${size.width} wide`).toEqual([]);
  }
});
