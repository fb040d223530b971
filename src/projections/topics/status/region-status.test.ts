// What the readers of a Region's status say about a real cluster whose leader is in trouble.

import { expect, test } from 'vitest';
import { narrate } from '../../explanations/narrator/narrate.ts';
import { alarmsOf } from './alarms.ts';
import { clusterSentence } from './alarm-words.ts';
import { momentOf } from './moment.ts';
import { plainMoment } from './plain-moment.ts';
import { labAfter, type ScriptStep } from '../../../testing/harness/drivers/lab-after.ts';

/** S1 leads when the steps begin. */
async function saidAfter(steps: readonly ScriptStep[], stores = 3) {
  const { world } = await labAfter(steps, [], { stores, 'replication.max-replicas': stores });
  const { title, lines } = momentOf(world, 1, world.at);
  return {
    cards: Object.values(plainMoment(world, 1)).flat().join(' | '),
    ring: [title, ...lines].join(' | '),
    cluster: clusterSentence(world, alarmsOf(world, world.at)),
    guide: narrate(world, world.at).what,
  };
}

test('a paused leader is not said to take every write', async () => {
  expect(await saidAfter(['pause s1', 0.2])).toEqual({
    cards: 'S1 is paused | It is still the leader, but it answers no requests.',
    ring: 'Term 6 | S1 is the leader, but paused.',
    cluster: 'Region 1 has a leader in trouble: S1 is paused.',
    guide: 'S1 is paused.',
  });
});

test('an isolated leader is not said to take every write', async () => {
  expect(await saidAfter(['isolate s1', 0.2])).toEqual({
    cards: 'S1 is cut off | It is still the leader, but it cannot finish a write.',
    ring: 'Term 6 | S1 is the leader, but cut off.',
    cluster: 'S1 is cut off from every other store.',
    guide: 'S1 is cut off.',
  });
});

test('paused followers leave no majority, in every view', async () => {
  expect(await saidAfter(['pause s2', 'pause s3'])).toMatchObject({
    cards: 'No majority | S2 and S3 are paused.',
    ring: 'No majority | S1 leads, but cannot commit. | S2 and S3 are paused.',
    cluster: 'Region 1 is unavailable: S2 and S3 are paused.',
  });
});

test('one store that is down is singular', async () => {
  const { world } = await labAfter(['operator add remove-peer 1 3', 1, 'kill s2'], [], {
    'replication.max-replicas': 3,
    'schedule.replica-schedule-limit': 0,
  });
  expect(Object.values(plainMoment(world, 1)).flat()).toContain('One of two stores is down.');
});

test('two old leaders are plural', async () => {
  const steps = ['pause s1', 3, "pause {leader('r1')}", 3];
  expect((await saidAfter(steps, 5)).cards).toMatch(/\| S\d and S1 do not know yet\.$/);
});

test('the guide blames the pause for a paused leader’s silence, and not a lost majority', async () => {
  const { world } = await labAfter(['pause s1', 0.2], []);
  expect(narrate(world, world.at).aside).toMatch(
    /^S1 is still the leader, but it sends no heartbeats/,
  );
});

test('the guide promises no new replica when PD has only removed one', async () => {
  const { world } = await labAfter(['operator add remove-peer r1 s3', 1], [], {
    'schedule.replica-schedule-limit': 0,
  });
  expect(narrate(world, world.at)).toMatchObject({
    what: expect.stringContaining('S3'),
    then: null,
  });
});
