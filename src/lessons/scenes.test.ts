// Tests that every built-in scene parses, plays to the end, and matches its golden values.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { goldenDifference, goldenOf, type Golden } from '../scenes/golden.ts';
import { playScene } from '../scenes/play-scene.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { failureWords } from '../scenes/scene-run.ts';
import { renderSceneText } from '../scenes/scene-words.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { falseClaims, misreadTerms } from '../testing/harness/oracles/lesson-claims.ts';
import { mainText } from '../language/authored.ts';
import { SCENES, SCRIPTED } from './catalogue.ts';
import { sceneOf } from '../testing/harness/drivers/figure-runs.ts';

const golden = JSON.parse(
  readFileSync(new URL('./scenes/golden.json', import.meta.url), 'utf8'),
) as Golden;

/**
 * Plays a scene and collects texts that contradict the picture. Questions are checked against the state before their
 * step, and other texts against the state after it.
 */
async function playAndRead(scene: Scene) {
  const contradictions: string[] = [];
  let world: ClusterLab['world'] | null = null;
  let done = 0;
  const played = await playScene(scene, {
    onRecord: (lab) => void (world = lab.world),
    onStep: (step) => {
      if (!step.ok || world === null) return;
      const replies = scene.script[done]?.ask?.options.map(({ why }) => why) ?? [];
      done += 1;
      // Skip schedule steps, which run on their own clusters. openings/schedules.slow.test.ts checks their texts.
      if (scene.script[done - 1]?.schedule !== undefined) return;
      for (const text of [
        step.texts.title,
        step.texts.say,
        ...replies,
        scene.script[done]?.ask?.question,
      ])
        for (const claim of falseClaims(world, renderSceneText(mainText(text ?? ''), step.bound)))
          contradictions.push(`${step.id}: ${claim}`);
    },
  });
  return { played, contradictions };
}

test.each(SCRIPTED.map((source) => [source.id, source] as const))(
  '%s plays to the end and matches its golden values',
  async (_, source) => {
    const scene = sceneOf(source);
    const { played, contradictions } = await playAndRead(scene);
    expect(contradictions).toEqual([]);
    const failed = played.steps.flatMap((step) => (step.ok ? [] : [failureWords(step)]));
    expect(failed).toEqual([]);
    expect(played.steps).toHaveLength(source.script.length);
    expect(
      goldenDifference(golden[source.id], goldenOf(played)),
      'Where this is meant: npm run lab -- scenes --golden',
    ).toBeNull();
  },
);

test('every scene has golden values, and no golden values are orphaned', () => {
  expect(Object.keys(golden).toSorted()).toEqual(SCRIPTED.map(({ id }) => id).toSorted());
});

test.each(SCENES.map((source) => [source.id, source] as const))(
  '%s is short, and its text takes numbers from variables',
  (_, source) => {
    expect(source.script.length).toBeGreaterThanOrEqual(4);
    expect(source.script.length).toBeLessThanOrEqual(8);
    for (const { id, say } of sceneOf(source).script) {
      expect(mainText(say!).split(/\s+/).length, id).toBeLessThanOrEqual(40);
      // Numbers must come from variables, because a hard-coded term or index could be wrong after an engine change.
      expect(mainText(say!), id).not.toMatch(/(term|entry|index|timestamp) \d/);
      expect(mainText(say!), id).not.toMatch(/[!]|please|oops|successfully/i);
    }
  },
);

test('each linked term gets the definition that its sentence intends', () => {
  expect(SCRIPTED.map(sceneOf).flatMap(misreadTerms)).toEqual([]);
});
