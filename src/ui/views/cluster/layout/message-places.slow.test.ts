// Tests that the pills of messages between the grid's rows hide no tile, anywhere on their way.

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
import { grown, overlaps } from '../../../drawing/geometry.ts';
import { tileIds, type LayoutSpace } from './layout.ts';
import { messageOf, positionsAt } from './message-places.ts';
import { labelWidth } from './routes.ts';

/** A tile has no text this close to its edge. */
const PADDING = 3;

/** Returns the tiles that each pill between two stores hides, at several moments of its flight. */
function hiddenTiles(world: World, size: LayoutSpace): string[][] {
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
      return [layout.cards.flatMap(tileIds).filter((id) => overlaps(pill, layout.boxes.get(id)!))];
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
    const hidden = hiddenTiles(lab.world, size);
    expect(hidden.length, 'the number of pills').toBeGreaterThan(0);
    expect.soft([...new Set(hidden.flat())], `${size.width} wide`).toEqual([]);
  }
});
