// Tests the handout that is generated from a lesson.

// @ci
import { expect, test } from 'vitest';
import { leaderOf } from '../projections/topics/cluster/selectors.ts';
import { whoCanWin } from '../lessons/scenes/who-can-win.ts';
import { handoutOf } from './handout.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

test('a handout has the narration, the cluster at each question, and the right answer', async () => {
  const made = await handoutOf(sceneOf(whoCanWin));
  if (!made.ok) throw new Error(made.reason);
  const [, next] = made.handout.questions;
  expect(next?.narration).toEqual(['S1 has lost power. S3 missed the last write, joe = 30.']);
  expect(next?.options.filter(({ right }) => right)).toEqual([
    { text: 'S2', note: expect.any(String), right: true },
  ]);
  expect(next && leaderOf(next.world, 1)).toBeNull();
  expect(made.handout.questions).toHaveLength(3);
});

test('a handout’s trace is of the newest operation before the question', async () => {
  const options = ['s1', 's2', 's3'].map((id) => ({ id, text: id }));
  const ask = { question: 'Who leads next?', options, answer: "leader('r1')" };
  const script = [
    { id: 'first', do: 'put ann 100', until: 'op(1).ended', say: 'It is written.' },
    { id: 'second', ask, do: 'put bob 5', until: 'op(2).ended', say: 'So is this.' },
  ];
  const { format, id, title, minutes, seed, cluster } = whoCanWin;
  const made = await handoutOf(
    sceneOf({ format, id, title, minutes, seed, cluster, picture: 'trace', script }),
  );
  if (!made.ok) throw new Error(made.reason);
  expect(made.handout.questions[0]?.trace).toMatchObject({ op: 1, end: 'ended' });
});
