// Tests converting a run into a lesson that is ready to present. Random runs are in free-play-lessons.slow.test.ts.

// @ci
import { expect, test } from 'vitest';
import { pageDialect } from '../../lab/dialects/meanings.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { runOpening } from '../../lab/sample-data/sample-writes.ts';
import { replicaKey } from '../../projections/pictures/cluster/replica-keys.ts';
import { replicasOn } from '../../projections/pictures/cluster/ranges.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { failuresOf } from '../check-scene.ts';
import { playScene } from '../play-scene.ts';
import { sceneFromRun } from './scene-from-run.ts';
import { readSceneLink, writeSceneLink } from '../scene-link.ts';
import { SCENE_FILE } from '../scene-reader.ts';
import { readData } from '../file-format.ts';
import { readSceneText, writeSceneText } from '../scene-yaml.ts';
import { startInMemory } from '../../lab/in-memory/in-memory.ts';

const NAMED = { id: 'mine', title: 'What I did' };

async function labAfter(lines: readonly string[]): Promise<ClusterLab> {
  const cluster = { clients: 2, settings: { 'network.latency': 20 } };
  const lab = await startInMemory({ seed: 5, cluster });
  for (const line of lines) expect(await lab.run(line)).toMatchObject({ ok: true });
  return lab;
}

test('four clicks become four actions and two turning points, and any action can be deleted', async () => {
  const lab = await firstVisit(5);
  for (const request of ['write', 'split', 'move', 'kill']) {
    await lab.pass(1_847_769);
    await lab.run(`try ${request}`);
    await lab.pass(2_000_123);
  }
  const result = await sceneFromRun(lab.conductor.recording(), { id: 'mine' });
  if (!result.ok) throw new Error(result.reason);
  const { warnings, ...made } = result;
  const { title, script } = made.scene;
  expect(warnings).toEqual([]);
  expect(title).toBe('What happens when S2 fails?');
  expect(script.map((step) => [step.id, ...step.do, step.title])).toEqual([
    ['start', 'Three computers keep the same data.'],
    ['c1-writes-zoe', 'put zoe 310', 'A write counts once most disks have it.'],
    ['split-a-region', 'try split joe', 'Two Regions, each with its own leader.'],
    ['c1-moves-from-ann-to-zoe', 'try move 30 ann zoe', 'Both keys are locked.'],
    ['finished', 'Both changed. No money is lost.'],
    ['kill-s2', 'kill s2', 'S2, a leader, is down.'],
    ['taken-over', 'Nothing is lost.'],
  ]);
  expect(script.filter(({ until }) => /^\d/.test(until ?? ''))).toEqual([]);
  for (const { id } of script.slice(1)) {
    const shorter = { ...made.scene, script: script.filter((step) => step.id !== id) };
    expect(await failuresOf(shorter), `without ${id}`).toEqual([]);
  }
  // The scene survives a round trip through both a file and a link.
  const text = writeSceneText(made.scene);
  expect(text).not.toMatch(/: null|within|\[\]/);
  expect(readSceneText(text)).toEqual({ ...made, cuts: [] });
  const link = writeSceneLink(made.scene);
  expect(link.ok && readSceneLink(link.fragment)).toEqual(made);
  expect(link.ok && readSceneLink(link.fragment.slice(0, -4))).toMatchObject({
    reason: 'The end of this link is missing. Copy it again, or ask for the lesson as a file.',
  });
});

test('a transfer’s outcome is reported once, even if another action has replaced the headline', async () => {
  const lab = await firstVisit(5);
  const interrupted = ['try move', 'wait until locks().length == 2', 'join s4', 'wait 2s'];
  for (const line of [...interrupted, 'try write', 'wait 1s'])
    expect(await lab.run(line)).toMatchObject({ ok: true });
  const made = await sceneFromRun(lab.conductor.recording(), NAMED);
  if (!made.ok) throw new Error(made.reason);
  const text = writeSceneText(made.scene);
  expect(text.match(/c1\s+moved\s+30/g) ?? [], text).toHaveLength(1);
});

async function lessonOf(lab: ClusterLab, lines: readonly string[]) {
  for (const line of lines) await runAll(lab, [line, 'wait 2s']);
  const made = await sceneFromRun(lab.conductor.recording(), NAMED);
  if (!made.ok) throw new Error(made.reason);
  expect(made.warnings).toEqual([]);
  return made.scene;
}

test('a lesson states its keys and its timing, and flags only the other kind', async () => {
  const lines = ['put ann 1', 'get ann', 'put raw 1 --raw', 'delete bob'];
  const scene = await lessonOf(await firstVisit(5), lines);
  expect(scene).toMatchObject({ format: 'loom/2', api: 'txn', manualTime: true });
  expect(scene.script.flatMap((step) => step.do)).toEqual(lines);
  expect(writeSceneText(scene)).not.toMatch(/commit|transaction|lock/i);
  const raw = await lessonOf(await labAfter(['wait 3s']), ['put a 1']);
  expect([raw.api, raw.script.at(-1)?.do]).toEqual(['raw', ['put a 1']]);
});

test('a stored cluster whose raw samples convert is saved in loom/1', async () => {
  const lab = await labOf(5);
  await runOpening(lab.conductor, 'samples', lab.dialect);
  lab.dialect = pageDialect();
  const scene = await lessonOf(lab, ['put ann 90', 'try move', 'try write', 'get ann']);
  expect(scene.format).toBe('loom/1');
});

test('a lesson can end at a past moment, and reports each action that it works on', async () => {
  const lab = await labAfter(['wait 3s', 'put a 1', 'wait 1s', 'get a', 'wait 1s', 'kill s1']);
  const until = { at: lab.conductor.now - 1000, records: null };
  const reports: unknown[] = [];
  await sceneFromRun(lab.conductor.recording(), { ...NAMED, until }, async (progress) => {
    reports.push(progress);
  });
  expect(reports).toEqual([1, 2].map((action) => ({ action, count: 2, isAgain: false })));
});

test('a run that cannot become a scene is rejected with a remedy', async () => {
  const idle = (await labAfter(['wait 1s'])).conductor.recording();
  const reason = async (recording: typeof idle) => {
    const made = await sceneFromRun(recording, NAMED);
    return made.ok ? '' : made.reason;
  };
  expect(await reason(idle)).toBe('You have done nothing in this cluster yet.');
  expect(await reason({ ...idle, base: [] })).toMatch(/Start over, then do it again\.$/);
  const busy = await labAfter(Array.from({ length: 59 }, () => 'get ann'));
  expect(await reason(busy.conductor.recording())).toMatch(/59 actions.*room for 58\. Start over/);
});

test('a scene’s setup is checked, runs unseen, and fails at its line', async () => {
  const step = { id: 'one', setup: ['join c2', 'wait 1s'], do: 'c2: get ann', say: 'Done.' };
  const source = { ...NAMED, format: 'loom/1', seed: 1, cluster: { stores: 3 }, script: [step] };
  const read = readData(SCENE_FILE, { ...source, setup: ['put ann 1', 'wait until quiet()'] });
  if (!read.ok) throw new Error(read.problem.message);
  const { lab, steps } = await playScene(read.scene);
  expect(steps).toMatchObject([{ ok: true, lines: ['c2: get ann'] }]);
  expect(lab.world.deeds.list).toHaveLength(1);
  expect(lab.world.samples.raw).toEqual(['ann']);
  // The picture does not highlight the setup's key as just written.
  const { world } = (await playScene(read.scene)).lab;
  const [replica] = replicasOn(world, 's1');
  expect(replicaKey(world, replica!, { space: 'raw', key: 'ann' }, world.at).state).toBe('applied');
  const failed = await playScene({ ...read.scene, setup: ['wait 1s', 'restart s1'] });
  expect(failed.steps).toMatchObject([{ ok: false, id: null, place: 'setup[1]' }]);
  expect(readData(SCENE_FILE, { ...source, setup: 'kill s9' })).toMatchObject({
    problem: { path: ['setup', 0] },
  });
  const goals = [{ text: 'Win.', when: 'true' }];
  const challenge = { task: 'Win.', solved: 'Won.', goals, allow: ['kill'], solution: [[]] };
  expect(readData(SCENE_FILE, { ...source, challenge })).toMatchObject({ ok: true });
});
