// Tests the layout of the Election figure at the steps of real lessons.

import { expect, test } from 'vitest';
import { elect } from '../../../../lessons/scenes/elect.ts';
import { loseTheLeader } from '../../../../lessons/scenes/lose-the-leader.ts';
import { preVote } from '../../../../lessons/scenes/pre-vote.ts';
import { ELECTION } from '../../../../projections/pictures/figures/election/election-figure.ts';
import { atEachStep, sceneOf } from '../../../../testing/harness/drivers/figure-runs.ts';
import { layOutElection } from './election-layout.ts';

test('with a client’s lane, the axis and the ballots still fit a laptop', async () => {
  const scene = sceneOf({ ...loseTheLeader, picture: 'election', show: ['plain', 'client'] });
  await atEachStep(scene, 'election', ({ where, run, ask }) => {
    const facts = ELECTION.facts(run, ask);
    const props = { facts, narrow: false, isSecret: false, isMarked: () => false, handles: [] };
    for (const height of [440, 488, 596])
      expect(layOutElection({ ...props, space: { width: 918, height } }).height, where).toBe(
        height,
      );
  });
  expect.hasAssertions();
});

test('a running timer’s length labels its end, and not the part that has passed', async () => {
  await atEachStep(sceneOf(elect), 'election', ({ where, run, ask }) => {
    if (where !== 'elect/timers') return;
    const facts = ELECTION.facts(run, ask);
    const props = { facts, narrow: false, isSecret: false, isMarked: () => false, handles: [] };
    const { lanes, deadlines } = layOutElection({ ...props, space: { width: 918, height: 488 } });
    expect(
      lanes.lanes.flatMap(({ bars }) => bars.flatMap(({ labels }) => labels)).join(' '),
    ).not.toMatch(/\d/);
    expect(deadlines.map(({ length }) => length)).toEqual([1_200_000, 1_600_000, 2_000_000]);
  });
  expect.hasAssertions();
});

test('two failed pre-votes fit beside the palette on a low laptop', async () => {
  const script = [
    { id: 'led', until: '3s', say: 'S1 leads.' },
    { id: 'away', do: ['isolate s3'], until: '6s', say: 'S3 asks.' },
  ];
  const scene = sceneOf({ ...preVote, show: [], script });
  await atEachStep(scene, 'election', ({ where, run, ask }) => {
    if (!where.endsWith('away')) return;
    const facts = ELECTION.facts(run, ask);
    const props = { facts, narrow: false, isSecret: false, isMarked: () => false, handles: [] };
    expect(facts.roundsWithBallots).toHaveLength(2);
    expect(layOutElection({ ...props, space: { width: 734, height: 310 } }).height).toBe(310);
  });
  expect.hasAssertions();
});
