// Tests what the check tells the author of a challenge with ordered goals and zones.

import { expect, test } from 'vitest';
import { CART_IS_2, EAST_IS_DOWN, zoneChallenge } from '../testing/fixtures/zone-challenge.ts';
import { checkScene } from './check-scene.ts';
import { earlyGoalWords } from './attempt.ts';
import { attemptIn, attemptWith } from './play-attempt.ts';
import { playScene } from './play-scene.ts';
import type { ChallengeSource } from './scene-format.ts';
import { variationsOf } from './solution-variations.ts';

const UNORDERED = [EAST_IS_DOWN, CART_IS_2];
const WRITE_FIRST = ['put cart 2', 'kill zone=east'];
const REMEDY = 'If “cart is 2” must come after the goal before it, give it `then: true`.';

async function remarksOn(challenge: Partial<ChallengeSource>): Promise<[boolean, string][]> {
  const findings = await checkScene(zoneChallenge(challenge));
  return findings.filter(({ ok, isAdvice }) => !ok || isAdvice).map(({ ok, says }) => [ok, says]);
}

test('with `then`, only the right order wins', async () => {
  expect(await remarksOn({ wrong: [WRITE_FIRST] })).toEqual([]);
});

test('with `then`, a write that is still under way at the kill came too early', async () => {
  const hasty = ['put cart 2 &', 'kill zone=east'];
  expect(await attemptWith(zoneChallenge(), hasty)).toMatchObject({
    solved: false,
    says: expect.stringMatching(
      /^not solved: “cart is 2” .*its request was sent before “[^”]+”\.$/,
    ),
  });
  const quick = ['kill zone=east &', 'put cart 2 &'];
  expect(await attemptWith(zoneChallenge(), quick)).toMatchObject({ solved: true });
});

test('a student who wrote too hastily is told so, also after the later goals', async () => {
  const down = "!store('s3').up";
  const scene = zoneChallenge({
    goals: [
      { text: 'S3 is down', when: down },
      { text: 'cart is 2 meanwhile', when: `${CART_IS_2.when} && ${down}`, then: true },
      { text: 'S3 is back', when: "store('s3').up", then: true },
    ],
  });
  const played = await playScene(scene);
  await attemptIn(played, scene, ['put cart 2 &', 'kill s3', 'wait 2s', 'restart s3']);
  expect(earlyGoalWords(scene, played.referee!.attempt)).toEqual([
    '“cart is 2 meanwhile” does not count, because its request was sent before “S3 is down”. Start again, and keep that order.',
  ]);
});

test('without `then`, a note names the order that also wins', async () => {
  const solution = [['kill s3', 'kill s6', 'put cart 2']];
  expect(await remarksOn({ goals: UNORDERED, solution })).toEqual([
    [true, `solution 1 still wins with \`put cart 2\` before \`kill s3\`, \`kill s6\`. ${REMEDY}`],
  ]);
});

test('a solution that does not win is told which of its requests failed, and why', async () => {
  const solution = [['pause leader', 'put cart 2']];
  const challenge = { goals: [CART_IS_2], solution, allow: ['pause', 'put'] };
  const failed = (await checkScene(zoneChallenge(challenge)))
    .filter(({ ok }) => !ok)
    .map(({ says }) => says);
  expect(failed).toEqual([
    expect.stringMatching(
      /^solution 1: not solved: cart is 2\. .*c1 .*write cart = 2.+`api: txn`\.$/,
    ),
  ]);
  const mended = zoneChallenge(challenge, { api: 'txn' });
  expect((await checkScene(mended)).filter(({ ok }) => !ok)).toEqual([]);
});

test('a wrong way that wins suggests `then`, and gets no note besides', async () => {
  expect(await remarksOn({ goals: UNORDERED, wrong: [WRITE_FIRST] })).toEqual([
    [false, `wrong way 1: solved in 3 actions. ${REMEDY}`],
  ]);
});

test('a note names an action that is not needed, even if the solution waits for it', async () => {
  const solution = [
    ['put hat 1', "wait until key('hat').exists within 2s", 'kill zone=east', 'put cart 2'],
  ];
  expect(await remarksOn({ solution })).toContainEqual([
    true,
    expect.stringContaining('still wins without `put hat 1`'),
  ]);
});

test('notes about equal actions say which one they mean', async () => {
  const solution = [['put hat 1', 'kill zone=east', 'put hat 1', 'put cart 2']];
  const notes = (await remarksOn({ solution })).map(([, says]) => says);
  expect(notes.flatMap((says) => /without (.*?)\./.exec(says)?.[1] ?? [])).toEqual([
    '`put hat 1` (action 1)',
    '`put hat 1` (action 3)',
  ]);
});

test.each([
  ['kill s1; wait 1s; pause s2', []],
  ['put a 1; put b 1', []],
  ['put a 1; wait 1s; put a 2; wait 2s', ['put a 2; wait 1s; put a 1; wait 2s']],
  ['kill s1; restart s1', ['restart s1; kill s1']],
  ['kill s1; kill zone=east; wait 1s; get a', ['get a; wait 1s; kill s1; kill zone=east']],
])('the exchanges in `%s` are %j', (lines, expected) => {
  const exchanges = variationsOf(lines.split('; ')).filter(({ type }) => type === 'exchanged');
  expect(exchanges.map((each) => each.lines.join('; '))).toEqual(expected);
});

test('a zone that exceeds the budget is refused as a whole', async () => {
  const { lab, referee } = await playScene(zoneChallenge({ budget: { actions: 1 } }));
  expect(await lab.run('kill zone=east')).toMatchObject({
    reason: 'This takes more actions than you have left.',
  });
  expect(referee?.attempt).toMatchObject({ actions: 0, failed: null });
});

test('allowing `isolate` allows it for a zone, but no other partition', async () => {
  const goals = [{ text: 'S3 is cut off', when: "link('s3', 's1').cut" }];
  const scene = zoneChallenge({ goals, allow: ['isolate'] });
  expect(await attemptWith(scene, ['isolate zone=east'])).toMatchObject({ solved: true });
  expect(await attemptWith(scene, ['partition s3|s1'])).toMatchObject({ solved: false });
});

test('a wrong way that wins in the right order says which command met each goal', async () => {
  const wrong = [['kill s3', 'kill s6', 'put cart 2']];
  expect(await remarksOn({ wrong })).toEqual([
    [false, expect.stringContaining('“cart is 2” was met after `put cart 2`.')],
  ]);
});
