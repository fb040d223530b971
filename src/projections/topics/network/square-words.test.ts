// Tests the text that describes a link's message rate.

import { expect, test } from 'vitest';
import { own } from '../../state/copy-on-write.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { linkSquares } from './link.ts';
import { squareName, squareWords } from './square-words.ts';

test('a link’s rate uses the singular for one message and separators for thousands', async () => {
  const lab = await labOf(7);
  await runAll(lab, ["wait until {leader('r1')}"]);
  const { world } = lab;
  const link = own(world, own(world, world, 'links'), 's3>s1');
  link.rateSecond = Math.floor(world.at / 1_000_000);
  const wordsAt = (rate: number) => {
    link.rateBefore = rate;
    const square = linkSquares(world, ['s3', 's1'], world.at)[0]?.[1];
    return square === undefined ? [] : [squareName(square), squareWords(square)];
  };
  expect(wordsAt(1)).toEqual([
    'S3 to S1, 1 message a second',
    expect.stringMatching(/^S3 to S1: 30.*, 1 message a second$/),
  ]);
  expect(wordsAt(1200)[0]).toBe('S3 to S1, 1,200 messages a second');
});
