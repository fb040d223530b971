// Tests converting random user sessions into lessons. LOOM_LESSON_RUNS sets the number of sessions and turns on
// statistics for each. LOOM_SEED sets the first seed.

import { expect, test } from 'vitest';
import { pageDialect } from '../../../lab/dialects/meanings.ts';
import { runOpening } from '../../../lab/sample-data/sample-writes.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { TRAFFIC_CLUSTER } from '../../../projections/topics/traffic/traffic-cluster.ts';
import { versionsNow } from '../../../projections/topics/transactions/key-lookup.ts';
import { checkScene } from '../../../scenes/check-scene.ts';
import { sceneFromRun } from '../../../scenes/from-run/scene-from-run.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import { readSceneText, writeSceneText } from '../../../scenes/scene-yaml.ts';
import { stepWords } from '../../../scenes/scene-words.ts';
import { actionsOf } from '../../../sim/actions.ts';
import { ODD_WORDS, playFreely } from '../../../testing/harness/drivers/free-player.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';

const REQUESTED_RUNS = process.env['LOOM_LESSON_RUNS'];
const FIRST_SEED = Number(process.env['LOOM_SEED'] ?? 1);
const SEEDS = Array.from(
  { length: Number(REQUESTED_RUNS ?? sampled(3, 50)) },
  (_, i) => FIRST_SEED + i,
);
const SLOW = { timeout: 120_000 };

const leadersIn = ({ world }: ClusterLab): unknown =>
  mapRegions(world).map(({ id, from }) => [from, leaderOf(world, id)?.store]);

const keysIn = ({ world }: ClusterLab): unknown => [
  mapRegions(world).flatMap(({ id }) => world.regions[id]?.data),
  versionsNow(world).flatMap(({ key, writes }) => {
    const newest = writes.find(({ writeType }) => writeType === 'Put' || writeType === 'Delete');
    return newest?.writeType === 'Put' ? [key, newest.shortValue] : [];
  }),
];

/** Lists the requests that the activity log and the lesson's “doing” line should describe. */
const requestsIn = ({ conductor }: ClusterLab): string[] =>
  actionsOf(conductor.commands).flatMap(({ own }) =>
    own.flatMap(({ command }) => (command.type === 'request' ? command.request.type : [])),
  );

/** Converts the run into a lesson, round-trips it through YAML, plays it, and checks the guarantees of generated lessons. */
async function lessonOf(run: ClusterLab) {
  const made = await sceneFromRun(run.conductor.recording(), { id: 'mine' });
  if (!made.ok) throw new Error(made.reason);
  const { scene, warnings } = made;
  const text = writeSceneText(scene);
  expect(readSceneText(text)).toEqual({ ok: true, scene, cuts: [] });
  const played = await playScene(scene);
  expect(
    (await checkScene(scene, played)).filter(({ ok }) => !ok),
    text,
  ).toEqual([]);
  const words = played.steps.flatMap((step) => (step.ok ? stepWords(scene, step) : []));
  const shown = [words, scene.script.map((step) => [step.action, step.do])];
  expect(JSON.stringify(shown), text).not.toMatch(/setup|Loom|delete ann|reseed/);
  expect(requestsIn(played.lab), text).toEqual(requestsIn(run));
  expect(text).not.toMatch(/\dus\b|\.\d\d+m?s\b/);
  let lastAction = '';
  for (const { setup = [], say, do: lines } of scene.script) {
    // The table of steps draws no stores, so its lesson says nothing of a leader that moved during a mere request.
    const isSilent = scene.picture === 'steps' && lastAction.startsWith('try ');
    if (!isSilent && setup.some((line) => line.startsWith('transfer-leader')))
      expect(say, text).toMatch(/Before this step, S\d became the leader of Region \d/);
    lastAction = [lines ?? []].flat()[0] ?? lastAction;
  }
  return { scene, warnings, text, words, lab: played.lab };
}

test.each(SEEDS)('free play %i becomes a lesson with the same end', SLOW, async (seed) => {
  const run = await playFreely(seed);
  if (actionsOf(run.conductor.commands).length === 0) await runAll(run, ['join c2', 'wait 5s']);
  const { scene, warnings, text, lab } = await lessonOf(run);
  if (REQUESTED_RUNS !== undefined) {
    const setup = scene.script.flatMap((step) => step.setup ?? []);
    const verbs = new Set(setup.map((line) => line.split(' ')[0]));
    const durations = scene.script.filter(({ until }) => /^\d/.test(until ?? '')).length;
    const needs = [...verbs, ...warnings].join(' ');
    process.stdout.write(
      `seed ${seed}: ${scene.script.length} steps, ${durations} durations; ${needs}\n`,
    );
  }
  expect(leadersIn(lab), text).toEqual(leadersIn(run));
  expect(keysIn(lab), text).toEqual(keysIn(run));
});

test.each([
  ['timer', 2042, /^set-timer/],
  ['handover', 2022, /^transfer-leader|^wait until leader/],
  ['new seed', 2007, /^reseed/],
])(
  'a hidden %s makes a lesson end with the same leaders as its run',
  SLOW,
  async (_, seed, steering) => {
    const run = await playFreely(seed);
    const { scene, lab, text } = await lessonOf(run);
    expect(leadersIn(lab), text).toEqual(leadersIn(run));
    const script = scene.script.map((step) => ({
      ...step,
      setup: (step.setup ?? []).filter((line) => !steering.test(line)),
    }));
    const unsteered = await playScene({ ...scene, script });
    expect(leadersIn(unsteered.lab), text).not.toEqual(leadersIn(run));
  },
);

test('the search backtracks when its first round misplaces a replica', SLOW, async () => {
  const { warnings, text } = await lessonOf(await playFreely(2039));
  expect(warnings, text).toEqual([]);
});

test('a split that had to create keys creates them in the lesson too', SLOW, async () => {
  const run = await startInMemory({ seed: 1, dialect: pageDialect() });
  for (const line of ['wait 3s', 'try split', 'wait 2s'])
    expect(await run.run(line)).toMatchObject({ ok: true });
  const { lab, text } = await lessonOf(run);
  expect(keysIn(lab), text).toEqual([[], ['ann', '100', 'bob', '100']]);
});

test('odd keys and values stay text', SLOW, async () => {
  const run = await firstVisit(1);
  const headlines: string[] = [];
  for (const word of ODD_WORDS) {
    await runAll(run, [`put ${word} ${word}`, 'wait 300ms', `get ${word}`, 'wait 300ms']);
    headlines.push(narrate(run.world, run.conductor.now).what);
    await runAll(run, [`delete ${word}`, 'wait 300ms']);
  }
  const { words, warnings } = await lessonOf(run);
  expect(warnings).toEqual([]);
  expect(words.map(({ title }) => title)).toEqual(expect.arrayContaining(headlines));
});

test(
  'a kill during a commit, after a reload and a dropped message, keeps its meaning',
  SLOW,
  async () => {
    const run = await firstVisit(2);
    await run.conductor.give({ type: 'power-cut', kept: [] });
    await runAll(run, [
      'wait 7654321us',
      'wait until messages().length > 0',
      'drop {messages()[0].id}',
    ]);
    for (const line of [
      'wait 1s',
      'try split',
      'wait 5s',
      'try move',
      'wait until locks().length == 2',
      'try kill',
      'wait 9s',
    ])
      expect(await run.run(line)).toMatchObject({ ok: true });
    const { scene, warnings, lab, text } = await lessonOf(run);
    expect([warnings, keysIn(lab), leadersIn(lab)]).toEqual([[], keysIn(run), leadersIn(run)]);
    expect(text).not.toContain('power');
    const kill = scene.script.findIndex(({ id }) => id.startsWith('kill'));
    const killed = await playScene(scene, { steps: kill + 1 });
    expect(killed.lab.evaluate('locks().length'), text).toMatchObject({ value: 2 });
  },
);

test(
  'a run in Traffic keeps its picture and leaders, and says that its values differ',
  SLOW,
  async () => {
    const run = await startInMemory({ seed: 1, cluster: TRAFFIC_CLUSTER });
    await runOpening(run.conductor, 'traffic', run.dialect);
    await runAll(run, ['wait 8123456us', 'try divide', 'wait 12s', 'try kill', 'wait 9s']);
    const { scene, warnings, lab, text } = await lessonOf(run);
    expect(scene.picture).toBe('load');
    expect(leadersIn(lab), text).toEqual(leadersIn(run));
    expect(warnings).toEqual([expect.stringContaining('A load’s writes')]);
  },
);
