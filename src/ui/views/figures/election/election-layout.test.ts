import { expect, test } from 'vitest';
import { ELECTION } from '../../../../projections/pictures/figures/election/election-figure.ts';
import { atEachStep, scenesWith } from '../../../../testing/harness/drivers/figure-runs.ts';
import { layOutElection } from './election-layout.ts';

test('with a client’s lane, the axis and the ballots still fit a laptop', async () => {
  for (const scene of scenesWith('election').filter(({ id }) => id === 'lose-the-leader'))
    await atEachStep(scene, 'election', ({ where, run, ask }) => {
      const facts = ELECTION.facts(run, ask);
      const props = { facts, narrow: false, isSecret: false, isMarked: () => false, handles: [] };
      for (const height of [440, 488, 596])
        expect(layOutElection({ ...props, room: { width: 918, height } }).height, where).toBe(
          height,
        );
    });
  expect.hasAssertions();
});
