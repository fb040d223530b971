// Tests the npm package’s exports, and its error messages for invalid arguments.
import { expect, test } from 'vitest';
import * as library from './library.ts';

const { clientOf, startInMemory } = library;

test('the library exports exactly its public API', () => {
  expect(Object.keys(library).toSorted()).toEqual([
    'clientOf',
    'measureOdds',
    'runCrashes',
    'runExperiment',
    'runOrders',
    'runSchedule',
    'startInMemory',
  ]);
});

test.each([
  [3, 'The options must be an object.'],
  [{ stores: 5 }, 'has no option `stores`. Try startInMemory({ seed: 3, cluster: { stores: 5 } })'],
  [{ seed: 1.5 }, 'A seed must be a whole number'],
  [{ cluster: 5 }, 'cluster: must be an object.'],
  [{ cluster: { stores: 9 } }, /^cluster\.stores: .*1 to 7/],
  [{ cluster: { store: 5 } }, 'cluster.store: is not a field here. Did you mean `stores`?'],
  [{ cluster: { settings: { 'no.such': 1 } } }, 'There is no setting no.such'],
])('startInMemory(%j) explains what is wrong', async (options, words) => {
  await expect(startInMemory(options as never)).rejects.toThrow(words);
});

test('clientOf detects a missing await', () => {
  expect(() => clientOf(startInMemory() as never)).toThrow('await startInMemory()');
});

test('measureOdds names the invalid argument', async () => {
  const recording = (await startInMemory()).export();
  const { measureOdds } = library;
  await expect(measureOdds(recording, undefined as never)).rejects.toThrow('and an outcome');
  await expect(measureOdds('{', { outcome: 'true' })).rejects.toThrow(TypeError);
  await expect(measureOdds(recording, { outcome: 'true', runs: 0 })).rejects.toThrow('runs:');
});
