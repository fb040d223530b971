// Tests each effect that Tune's panel, its headlines and the manual state, by a run with the change and one without.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces } from '../../../testing/harness/drivers/why-of.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { TermSpan } from '../../state/timeline.ts';
import { mapRegions } from '../cluster/region-map.ts';
import { leaderOf, termSpans } from '../cluster/selectors.ts';
import { effectSentence } from './effect-words.ts';
import { tuningOf, type TuneControl } from './tuning.ts';

const run = (lab: ClusterLab, lines: string): Promise<void> => runAll(lab, lines.split('; '));

async function after(lines: string): Promise<ClusterLab> {
  const lab = await txnLabOf(1, { settings: PAGE_SETTINGS });
  await run(lab, `wait 3s; put ann 1; wait 1s; ${lines}`);
  return lab;
}

const sentence = ({ world }: ClusterLab, control: TuneControl): string =>
  plainSpaces(effectSentence(control, tuningOf(world)));

/** Returns how long a write takes, or Infinity if it has not succeeded after `within`. */
async function writeTime(lab: ClusterLab, within = '3s'): Promise<Micros> {
  await run(lab, `put ann 2; wait ${within}`);
  const { startedAt, endedAt, outcome } = lab.world.timeline.writes.at(-1)!;
  return outcome === 'ok' ? endedAt! - startedAt : Infinity;
}

/** Kills this many of the Region's voters, the leader first. */
async function killVoters(lab: ClusterLab, count: number): Promise<void> {
  const leader = leaderOf(lab.world, 1)!.store;
  const others = mapRegions(lab.world)[0]!.voters.filter((store) => store !== leader);
  for (const store of [leader, ...others].slice(0, count)) await run(lab, `kill ${store}`);
}

const reigns = ({ world }: ClusterLab): TermSpan[] =>
  termSpans(world, 1).filter(({ leader }) => leader !== null);

const falls = (lab: ClusterLab): number =>
  reigns(lab).filter(({ leaderTo }) => leaderTo !== null).length;

test.each([
  [1, 0, 'One failed store stops a Region.'],
  [3, 1, 'Enough to survive one failed store.'],
  [5, 2, 'Enough to survive two failed stores.'],
  [7, 3, 'Enough to survive three failed stores.'],
])('%i replicas survive %i failures, and no more', async (replicas, failures, words) => {
  for (const killed of [failures, failures + 1]) {
    const lab = await after(`tune replicas ${replicas}; wait 4s`);
    expect(sentence(lab, 'replicas')).toBe(words);
    await killVoters(lab, killed);
    expect((await writeTime(lab, '8s')) < Infinity).toBe(killed === failures);
  }
});

test('a write waits for several round trips of twice the delay', async () => {
  for (const [lines, roundTrip] of [
    ['wait 1s', 60],
    ['tune delay 200ms; wait 1s', 400],
  ] as const) {
    const lab = await after(lines);
    expect(sentence(lab, 'delay')).toBe(`Writes wait for round trips of ${roundTrip} ms.`);
    const trips = (await writeTime(lab)) / (roundTrip * 1000);
    expect(trips).toBeGreaterThan(3);
    expect(trips).toBeLessThan(6);
  }
});

test('below a round trip, leaders topple although no store fails, until the timeout is put back', async () => {
  const usual = await after('wait 3s');
  expect(sentence(usual, 'timeout')).toBe('Below 60 ms, new leaders would topple.');
  expect(falls(usual)).toBe(0);
  expect(falls(await after('tune timeout 300ms; wait 3s'))).toBe(0);

  const lab = await after('tune timeout 50ms; wait 3s');
  expect(sentence(lab, 'timeout')).toBe('Too short: new leaders topple.');
  expect(falls(lab)).toBeGreaterThan(1);
  await run(lab, 'tune timeout 1s; wait 3s');
  const before = falls(lab);
  expect(await writeTime(lab)).toBeLessThan(SECOND);
  expect(falls(lab)).toBe(before);
});

test('a leader can hold on through a longer delay, but a new one topples', async () => {
  for (const [delay, isToppled] of [
    ['100ms', false],
    ['200ms', true],
  ] as const) {
    const lab = await after(`tune timeout 300ms; wait 1s; tune delay 100ms; wait 1s`);
    await run(lab, `tune delay ${delay}; wait 3s`);
    expect(falls(lab)).toBe(0);
    const next = leaderOf(lab.world, 1)?.store === 's1' ? 's2' : 's1';
    await run(lab, `transfer-leader r1 ${next}; wait 3s`);
    expect(reigns(lab)[1]?.leader).toBe(next);
    expect(reigns(lab)[1]?.leaderTo !== null).toBe(isToppled);
  }
});

test('a lone replica leads on, however short the timeout is', async () => {
  const lab = await after('tune replicas 1; wait 3s');
  const before = falls(lab);
  await run(lab, 'tune timeout 50ms; wait 2s');
  expect(sentence(lab, 'timeout')).toBe('A lone replica waits for no answers.');
  expect(falls(lab)).toBe(before);
});

test.each([300, 1000, 3000])(
  'with a timeout of %i ms, followers wait about that long for a dead leader',
  async (ms) => {
    const lab = await after(`tune timeout ${ms}ms; wait 1s`);
    const heardAt = Object.values(lab.world.replicas).flatMap((each) => each[1]?.heardAt ?? []);
    const killedAt = lab.conductor.now;
    await killVoters(lab, 1);
    await lab.pass(2200 * ms);
    const { at } = lab.world.timeline.campaigns.find((each) => each.at > killedAt)!;
    // A timer counts whole ticks, and the first may be nearly over when a heartbeat arrives.
    expect(at - Math.min(...heardAt)).toBeGreaterThanOrEqual(900 * ms);
    expect(at - killedAt).toBeLessThan(2200 * ms);
  },
);

const putKeys = (count: number): string =>
  Array.from({ length: count - 1 }, (_, i) => `put k${i} 1; wait 400ms`).join('; ');

test.each([
  [6, 5, 1],
  [6, 6, 2],
  [24, 6, 1],
  [24, 24, 2],
  [48, 24, 1],
])('at a size of %i, %i keys make %i Regions', async (size, keys, regions) => {
  const lab = await after(`tune region-size ${size}; ${putKeys(keys)}; wait 3s`);
  expect(sentence(lab, 'region-size')).toBe('A Region splits when it gets this large.');
  expect(mapRegions(lab.world)).toHaveLength(regions);
});

test('a larger size merges small Regions, but not within a minute of their split', async () => {
  for (const [size, regions] of [
    [6, 2],
    [48, 1],
  ]) {
    const lab = await after(`${putKeys(8)}; tune region-size 6; wait 2s; tune region-size ${size}`);
    await run(lab, 'wait 55s');
    expect(mapRegions(lab.world)).toHaveLength(2);
    await run(lab, 'wait 10s');
    expect(mapRegions(lab.world)).toHaveLength(regions!);
  }
});
