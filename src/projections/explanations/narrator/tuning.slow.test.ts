// Tests the headlines after a change in Tune against the narration oracle, with their next step and their “Why?”.

import { expect, test } from 'vitest';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  hearFor,
  listener,
  narrationText,
  type NarrationListener,
  type TimedNarration,
} from '../../../testing/harness/drivers/listener.ts';
import { plainSpaces } from '../../../testing/harness/drivers/why-of.ts';
import { headlineSubject } from '../actions/headline-subject.ts';
import { nextStep } from '../actions/next-step.ts';
import { storyOf } from '../story/story.ts';
import { reasonSentence } from '../why/answer/summary.ts';
import { why } from '../why/why.ts';
import { narrate } from './narrate.ts';
import { narrateTraffic } from './traffic.ts';

const headlines = (heard: readonly TimedNarration[]): string[] =>
  heard.map(({ what }) => plainSpaces(what)).filter((what, i, all) => what !== all[i - 1]);

const lastText = (heard: readonly TimedNarration[]): string =>
  plainSpaces(narrationText(heard.at(-1)));

function headlineWhy({ lab: { world, journal, conductor } }: NarrationListener): string {
  const subject = headlineSubject(world, narrate(world, conductor.now));
  const { brief } = why(queryOf(world, journal, conductor.now), subject!);
  return plainSpaces(reasonSentence(brief.reason));
}

function suggestion({ lab: { world, conductor } }: NarrationListener): string | undefined {
  const step = nextStep(world, narrate(world, conductor.now));
  return step && 'request' in step ? printTry(step.request) : step?.label;
}

test.each([[[]], [['requests keys 2/s']]])(
  'five replicas are reached, and explain why two stores can be off, after %j',
  async (setup: string[]) => {
    const cluster = await listener(1);
    expect(headlines(await hearFor(cluster, 3, ...setup, 'tune replicas 5'))).toEqual([
      'PD is adding replicas.',
      'Every Region has 5 replicas.',
    ]);
    expect(headlineWhy(cluster)).toMatch(/^You set the number of replicas to 5, and S\d got a/);
    expect(lastText(await hearFor(cluster, 7, 'kill s2', 'kill s1'))).toMatch(
      /three of (its )?five/,
    );
    expect(cluster.problems).toEqual([]);
  },
);

test('PD removes replicas, and a lone one comes with the offer to go back', async () => {
  const cluster = await listener(1);
  const heard = await hearFor(cluster, 2, 'tune replicas 1');
  expect(headlines(heard)).toEqual(['PD is removing replicas.', 'Every Region has one replica.']);
  expect(headlineWhy(cluster)).toMatch(/^You set the number of replicas to 1, and S\d lost its/);
  expect(suggestion(cluster)).toBe('tune replicas 3');
  expect(cluster.problems).toEqual([]);
});

test('time stops hurrying if PD cannot add the replicas', async () => {
  const cluster = await listener(1);
  const heard = await cluster.hear([
    'config set schedule.replica-schedule-limit 0',
    'tune replicas 5',
  ]);
  expect(heard.at(-1)?.what).toBe('PD has not changed every Region yet.');
  expect(cluster.problems).toEqual([]);
});

test.each([
  ['tune timeout 40ms'],
  ['requests transfers 3/s; wait 2s; tune delay 200ms; wait 1s; tune timeout 300ms'],
])('one restful headline covers all the toppling after %s', async (lines) => {
  const cluster = await listener(1);
  await cluster.hear(lines.split('; '), ({ kind }) => kind === 'toppling');
  const heard = await hearFor(cluster, 4, 'try write');
  expect(heard).toMatchObject([{ kind: 'toppling', pace: 'rest' }]);
  expect(headlineWhy(cluster)).toMatch(/^You set the election timeout to \d+ ms, .* too late/);
  expect(suggestion(cluster)).toBe('tune timeout 1s');
  const back = await hearFor(cluster, 3, 'tune timeout 1s');
  expect(headlines(back)).toEqual(['Leaders can last again.']);
  expect(cluster.problems).toEqual([]);
});

test('a leader that holds on is not said to topple, and the next step tries a new one', async () => {
  const cluster = await listener(1);
  await hearFor(cluster, 1, 'tune timeout 300ms', 'tune delay 100ms');
  expect(await hearFor(cluster, 2, 'tune delay 200ms')).toMatchObject([{ kind: 'at-risk' }]);
  expect(suggestion(cluster)).toBe('Make S2 the leader');
  const heard = await hearFor(cluster, 4, 'operator add transfer-leader 1 2');
  const fell = heard.findIndex(({ kind }) => kind === 'toppling');
  expect(heard.slice(fell)).toMatchObject([{ kind: 'toppling' }]);
  expect(cluster.problems).toEqual([]);
});

test.each([
  [[], ['try write']],
  [['requests keys 3/s'], []],
])('a write under a new delay is measured, after %j', async (setup: string[], then: string[]) => {
  const cluster = await listener(1);
  await hearFor(cluster, 2, ...setup, 'try write');
  const [first] = await hearFor(cluster, 0.1, 'tune delay 200ms');
  expect(plainSpaces(first!.what)).toBe('A round trip now takes 400 ms.');
  const heard = await cluster.hear(then, ({ claims }) => claims[0]?.type === 'took');
  expect(lastText(heard)).toMatch(/^A write now takes about 1\.\d+ s\..* one took 0\.\d+ s\.$/);
  expect(headlineWhy(cluster)).toMatch(/^You set the network delay to 200 ms, and c\d spent/);
  expect(suggestion(cluster)).toBe('tune delay 30ms');
  expect(cluster.problems).toEqual([]);
});

test('a smaller size splits Regions, and the headline then returns to Requests', async () => {
  const cluster = await listener(1);
  const heard = await hearFor(cluster, 4, 'requests keys 5/s', 'wait 2s', 'tune region-size 6');
  expect(headlines(heard)).toEqual([
    'A Region now splits at 6 rows.',
    'Regions split at the new limit.',
  ]);
  expect(headlineWhy(cluster)).toMatch(
    /^You set the Region size to 6 rows, and Region \d+ had reached that size/,
  );
  expect((await hearFor(cluster, 4)).at(-1)?.kind).not.toBe('tuned');
  expect(cluster.problems).toEqual([]);
});

test('Traffic’s diagnosis gives way to toppling leaders', async () => {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', 'load traffic 5/s', 'wait 1s', 'tune timeout 40ms', 'wait 1s']);
  expect(narrateTraffic(lab.world, lab.conductor.now).kind).toBe('toppling');
});

test('endless split votes share one row of the story, so that the change and its Undo stay', async () => {
  const { lab } = await listener(2);
  await runAll(lab, ['requests keys 5/s', 'wait 12s', 'tune timeout 50ms', 'wait 12s']);
  const rows = storyOf(lab.world).map(({ text }) => plainSpaces(text));
  expect(rows.filter((text) => text.includes('split the vote'))).toEqual([
    expect.stringMatching(/^Candidates split the vote \d\d+ times\.$/),
  ]);
  expect(rows).toContainEqual(expect.stringMatching(/^Leaders came and went in \d+ elections\.$/));
  expect(rows.slice(0, 8)).toContain('You set the election timeout to 50 ms.');
});

test('a write that waited through toppling leaders is not compared with those under a new delay', async () => {
  const cluster = await listener(2);
  await runAll(cluster.lab, ['requests transfers 3/s', 'wait 3s', 'tune delay 200ms']);
  await runAll(cluster.lab, ['tune timeout 300ms', 'wait 8s', 'tune timeout 1s', 'wait 8s']);
  const heard = await hearFor(cluster, 4, 'tune delay 30ms');
  const { then } = heard.find(({ what }) => what.startsWith('A transfer now takes'))!;
  expect(plainSpaces(then ?? '')).not.toMatch(/one took ([89]|\d\d)\.\d+ s/);
});
