// Tests that the setup phase of a randomized fault run is not reported as an engine bug.

// @ci
import { expect, test } from 'vitest';
import { runSwarmOnce } from './mixed-storm.ts';

test('the accounts are funded even if the first election is tied and the client gives up early', async () => {
  expect((await runSwarmOnce(82_900_004, [])).breaches).toEqual([]);
});
