import { expect, test } from 'vitest';
import { leaderOf } from '../projections/cluster/questions.ts';
import { whoCanWin } from '../lessons/scenes/who-can-win.ts';
import { handoutOf } from '../scenes/handout.ts';
import { readScene } from '../scenes/scene-reader.ts';

test('a handout has the narration, the cluster at each question, and the right answer', async () => {
  const read = readScene(whoCanWin);
  if (!read.ok) throw new Error(read.problem.message);
  const made = await handoutOf(read.scene);
  if (!made.ok) throw new Error(made.reason);
  const [, next] = made.handout.questions;
  expect(next?.narration).toEqual(['S1 has lost power. S3 missed the last write, joe = 30.']);
  expect(next?.options.filter(({ right }) => right)).toEqual([
    { text: 'S2', note: expect.any(String), right: true },
  ]);
  expect(next && leaderOf(next.world, 1)).toBeNull();
  expect(made.handout.questions).toHaveLength(3);
});
