// Tests that a split takes the headline and keeps it, also in the middle of a burst of writes.

// @ci
import { expect, test } from 'vitest';
import { SECOND } from '../../../tikv/ids.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  hearFor,
  listener,
  type TimedNarration,
} from '../../../testing/harness/drivers/listener.ts';
import { headlineSubject } from '../actions/headline-subject.ts';
import { narrate } from './narrate.ts';

const FULL = /^Region 1 was full, so it split at \w+\.$/;

/** Starts a cluster whose Region is ten rows short of its limit. */
async function halfFull(seed: number) {
  const session = await listener(seed);
  for (let press = 0; press < 11; press++) await runAll(session.lab, ['try write', 'wait 300ms']);
  await runAll(session.lab, ['wait 2s']);
  return session;
}

test.each([
  [1, 5000],
  [2, 100_000],
  [3, 300_000],
])('fourteen presses of Write a key, seed %i, %i µs apart', async (seed, gap) => {
  const cluster = await halfFull(seed);
  const { lab, problems } = cluster;
  const heard: TimedNarration[] = [];
  for (let press = 0; press < 14; press++)
    heard.push(...(await hearFor(cluster, gap / SECOND, 'try write')));
  heard.push(...(await hearFor(cluster, 6)));
  const splitAt = lab.world.timeline.splits[0]?.at ?? Infinity;
  const during = heard.filter(({ at }) => at >= splitAt && at < splitAt + 3 * SECOND);
  expect(during[0]).toMatchObject({ what: expect.stringMatching(FULL), pace: 'watch' });
  expect((during[0]?.at ?? Infinity) - splitAt).toBeLessThanOrEqual(5000);
  expect(during.filter(({ what }) => !FULL.test(what))).toEqual([]);
  expect(problems).toEqual([]);
});

test('a split after the last write keeps its words, and Why explains it', async () => {
  const cluster = await halfFull(1);
  const { lab, hear } = cluster;
  await runAll(lab, ['config set split-region-check-tick-interval 3000', 'wait 600ms']);
  for (let press = 0; press < 10; press++) await runAll(lab, ['try write']);
  await hear([], ({ kind }) => kind === 'split');
  expect(headlineSubject(lab.world, narrate(lab.world, lab.world.at))?.type).toBe('event');
  expect((await hearFor(cluster, 20)).map(({ what }) => what)).toEqual([
    expect.stringMatching(FULL),
  ]);
});

test.each([
  ['try kill', 'leader-out'],
  ['try move', 'reading'],
  ['try write', 'timestamp'],
])('%s takes the headline back at once', async (line, kind) => {
  const cluster = await halfFull(1);
  const { lab, hear } = cluster;
  for (let press = 0; press < 10; press++) await runAll(lab, ['try write']);
  await hear([], (now) => now.kind === 'split' && now.pace === 'rest');
  expect((await hearFor(cluster, 0, line))[0]?.kind).toBe(kind);
});

test('the user’s split takes the headline although a write came after the click', async () => {
  const { hear } = await halfFull(1);
  const heard = await hear(['split joe', 'try write'], ({ kind }) => kind === 'split');
  expect(heard.at(-1)?.what).toBe('Region 1 split at joe.');
});

test('under a load, a split stays up for three seconds, whatever splits or moves next', async () => {
  const cluster = await halfFull(1);
  const { problems } = cluster;
  const heard = await hearFor(cluster, 10, 'join s4', 'load append 15/s');
  const times = heard.flatMap(({ kind, at }, i) =>
    kind === 'split' ? (heard[i + 1]?.at ?? Infinity) - at : [],
  );
  expect(times.length).toBeGreaterThan(1);
  expect(Math.min(...times)).toBeGreaterThanOrEqual(3 * SECOND - 5000);
  expect(problems).toEqual([]);
});
