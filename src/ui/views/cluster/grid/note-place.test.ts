// Tests that the words on a low card are whole and clear of its border, at the sizes of a projector's picture.

import { expect, test } from 'vitest';
import { textWidth } from '../../../../language/text-width.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { laidOut } from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { hasYetToSplit } from './card-columns.ts';
import { cardSpace } from './card-space.ts';
import { notePlace } from './note-place.ts';

const lab = await labOf(7, { stores: 5, settings: { 'replication.max-replicas': 5 } });
await runAll(lab, [
  'wait 9s',
  'batch-put ann 1 zoe 2',
  'isolate s5',
  'wait 3s',
  'split kai',
  'wait 1s',
]);

const notes = [420, 440, 460, 480, 500].flatMap((height) => {
  const { layout } = laidOut(lab.world, { width: 690, height });
  return layout.cards.map((card) => ({
    isUnsplit: hasYetToSplit(layout, card),
    place: notePlace(layout, card),
    space: cardSpace(layout.plan, card.startKey),
  }));
});

test('a role below the log keeps clear of the card’s lower border', () => {
  const margins = notes
    .filter(({ place, space }) => place.kind === 'caption' && place.y > 0 && space.height >= 36)
    .map(({ place, space }) => space.height - place.y - place.height);
  expect(margins).not.toEqual([]);
  expect(Math.min(...margins)).toBeGreaterThanOrEqual(5);
});

test('a card that has not split yet has room to say so', () => {
  const widths = notes.filter(({ isUnsplit }) => isUnsplit).map(({ place }) => place.width);
  expect(widths).not.toEqual([]);
  expect(Math.min(...widths)).toBeGreaterThanOrEqual(textWidth('not split yet', 12, true));
});
