// Tests that a chapter's opening scene (a naive design) fails and its closing scene (TiKV) does not, given the same
// clicks and any seed.

import { describe, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { mainText } from '../language/authored.ts';
import { checkScene } from './check-scene.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { InvariantMonitor } from '../sim/judges/invariant-monitor.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';
import { CHAPTERS } from '../lessons/road.ts';
import { OPENINGS } from '../lessons/openings/all.ts';

const sceneNamed = (id: string): Scene => sceneOf(OPENINGS.find((scene) => scene.id === id));

/** The invariant that each of these openings violates. The others violate none, so their failure shows only in measurements. */
const FAILING_CHECKS: Readonly<Record<string, string>> = {
  'log-opening': 'leader-completeness',
  'majorities-opening': 'state-machine-safety',
};

/** Plays the scene, and lists the invariants that it violates. */
async function playWithJudges(scene: Scene) {
  const monitor = new InvariantMonitor();
  const played = await playScene(scene, {
    onRecord: (_, record) => void monitor.observe([record]),
  });
  const failing = monitor.verdicts().flatMap(({ holds, name }) => (holds ? [] : name));
  return { ...played, failing };
}

/**
 * The chapters whose closing scene repeats the opening scene's steps. The others end with transaction schedules, which
 * lessons/openings/schedules.slow.test.ts runs.
 */
const PAIRED = CHAPTERS.map(({ id }) => id).filter(
  (id) => sceneNamed(`${id}-closing`).script[0]?.schedule === undefined,
);

describe.each(PAIRED)('%s', (chapter) => {
  const opening = sceneNamed(`${chapter}-opening`);
  const closing = sceneNamed(`${chapter}-closing`);

  test('both designs get the same few clicks and faults, and few words', () => {
    const actions = ({ script }: Scene) => script.map((step) => [step.action, step.do]);
    expect(actions(closing)).toEqual(actions(opening));
    for (const { script } of [opening, closing]) {
      expect(script.length).toBeLessThanOrEqual(4);
      expect(script.slice(1).filter(({ action }) => action === undefined)).toEqual([]);
      const texts = script.flatMap(({ title, say }) => [mainText(title ?? ''), mainText(say!)]);
      expect(texts.join(' ').split(' ').length).toBeLessThanOrEqual(60);
    }
  });

  test.each([1, 2, 3, 4, 5])('only the opening goes wrong with seed %i', async (seed) => {
    const harm = must(opening.script.at(-1), 'a last step').expect.join(' && ');
    for (const scene of [opening, closing]) {
      const played = await playWithJudges({ ...scene, seed });
      expect((await checkScene(scene, played)).filter(({ ok }) => !ok)).toEqual([]);
      expect(played.lab.evaluate(harm)).toMatchObject({ value: scene === opening });
      const check = FAILING_CHECKS[scene.id];
      expect(played.failing).toEqual(check ? expect.arrayContaining([check]) : []);
    }
  });
});

test.each([1, 2, 3, 4, 5])('two separate writes lose money with seed %i', async (seed) => {
  const scene = { ...sceneNamed('transactions-opening'), seed };
  const played = await playWithJudges(scene);
  expect((await checkScene(scene, played)).filter(({ ok }) => !ok)).toEqual([]);
  expect(played.lab.evaluate("client('c2').last.sum")).toMatchObject({ value: 170 });
  expect(played.failing).toEqual([]);
});

test('restarting S1 does not bring back the write that the log’s opening loses', async () => {
  const { lab } = await playScene(sceneNamed('log-opening'));
  for (const line of ['restart s1', 'transfer-leader r1 s1', 'c2: get ann']) {
    await lab.run(line);
    await lab.run('wait 5s');
  }
  expect(lab.evaluate("[leader('r1'), op(4).value]")).toMatchObject({ value: ['s1', '100'] });
});
