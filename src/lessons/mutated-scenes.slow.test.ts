// Tests corrupted scenes. None may throw. Each is either rejected with a position and a suggested fix, or plays
// deterministically to its end or to a failing step. Set LOOM_SCENES=1000 to test more.

// @ci
import { expect, test } from 'vitest';
import { below, newRng } from '../base/rng.ts';
import { playScene } from '../scenes/play-scene.ts';
import type { SceneSource } from '../scenes/scene-format.ts';
import { failureWords } from '../scenes/scene-run.ts';
import { readSceneText } from '../scenes/scene-yaml.ts';
import { damaged } from '../testing/fixtures/mutated.ts';
import { SCENES } from './catalogue.ts';

const COUNT = Number(process.env['LOOM_SCENES'] ?? 80);
/** The virtual time limit for each condition, which cuts endless waits short. */
const WITHIN = '3s';

type Pick = (count: number) => number;

/** Drops, duplicates or replaces some characters in the scene's text. */
function damageText(scene: SceneSource, pick: Pick): string {
  let text = JSON.stringify(scene, null, 1);
  for (let i = pick(3); i >= 0; i--) {
    const at = pick(text.length);
    const length = 1 + pick(pick(4) === 0 ? 200 : 3);
    const piece = text.slice(at, at + length);
    const kind = pick(4);
    const instead =
      kind === 0
        ? ''
        : kind === 1
          ? piece + piece
          : kind === 2
            ? '{}[]:,"\'&*!\\\n\u0000$9é'[pick(17)]
            : piece.toUpperCase();
    text = text.slice(0, at) + (instead ?? '') + text.slice(at + length);
  }
  return text;
}

test(`none of ${COUNT} corrupted scenes throws or reaches a wrong state`, async () => {
  const rng = newRng(20_261, 'damage');
  const pick: Pick = (count) => below(rng, count);
  const seen = { refused: 0, failed: 0, ended: 0 };
  for (let i = 0; i < COUNT; i++) {
    const scene = SCENES[pick(SCENES.length)] as SceneSource;
    const text =
      i % 2 === 0 ? JSON.stringify(damaged(scene, rng), null, 1) : damageText(scene, pick);
    const read = readSceneText(text);
    if (!read.ok) {
      seen.refused += 1;
      expect(read.reason, text).toMatch(
        /^(Line \d+, column \d+: |This is no(t a)? scene|The scene has)/,
      );
      expect(read.reason.split(/\s+/).length, read.reason).toBeGreaterThan(6);
      expect(read.reason).not.toMatch(/Invalid (type|key)/);
      // The limit is high because the longest error, which lists every message kind, has over 600 characters.
      expect(read.reason.length, read.reason).toBeLessThan(800);
      continue;
    }
    const hurried = read.scene.script.map((step) => ({ ...step, within: WITHIN }));
    const { steps, hash } = await playScene({ ...read.scene, script: hurried });
    const last = steps.at(-1);
    if (last !== undefined && !last.ok) {
      seen.failed += 1;
      expect(failureWords(last)).toMatch(/^(Step [a-z0-9-]+, |Before the first step, )\S+: /);
    } else {
      seen.ended += 1;
      expect(steps).toHaveLength(read.scene.script.length);
    }
    if (i % 25 > 0) continue;
    const again = await playScene({ ...read.scene, script: hurried });
    expect(again.hash).toBe(hash);
  }
  expect(seen.refused).toBeGreaterThan(COUNT / 4);
  expect(seen.failed).toBeGreaterThan(COUNT / 100);
  expect(seen.ended).toBeGreaterThan(COUNT / 100);
}, 600_000);
