// Tests which wordings the cards of the clients and PD choose when room is short.

import { expect, test } from 'vitest';
import { clientCard } from '../../../../projections/pictures/cluster/client-card.ts';
import type { PdCard } from '../../../../projections/pictures/cluster/parts.ts';
import { labAfter } from '../../../../testing/harness/drivers/lab-after.ts';
import { clientFace, pdCaption } from './actors-layout.ts';

const pdSaying = (doing: string, ...shorter: string[]): PdCard => ({
  node: 'pd1',
  status: 'up',
  tone: 'plain',
  members: [],
  doing,
  shorter,
});

test('PD’s caption wraps only if its card is tall, or if nothing shorter fits', () => {
  const pd = pdSaying('wants S2 to lead Region 1', 'moves a leader');
  expect(pdCaption(pd, { width: 190, height: 56 })).toBe('moves a leader');
  expect(pdCaption(pd, { width: 190, height: 76 })).toBe('wants S2 to lead Region\u00a01');
  expect(pdCaption(pdSaying('no moves under way'), { width: 130, height: 56 })).not.toBe('');
});

test('a client’s card names both commits’ keys, or neither', async () => {
  const lines = ['begin', 'put ann 1', 'put zoe 1', 'commit', 2];
  const { world } = await labAfter(['split m --txn', 4, ...lines], []);
  const card = clientCard(world, 'c1', world.at);
  const faces = Array.from({ length: 20 }, (_, i) =>
    clientFace(card, { width: 210 + 10 * i, height: 52 })
      .steps.map(({ words }) => words)
      .join(' | '),
  );
  expect(faces).toContain('Lock | Commit ann | Commit zoe');
  expect(faces).not.toContain('Lock | Commit | Commit zoe');
});
