// Saves a run with transactions as a lesson, and returns what its author and its class would see.

import { expect } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { mainText } from '../../../language/authored.ts';
import { stepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { stepsText } from '../../../projections/pictures/steps/steps-text.ts';
import { checkScene } from '../../../scenes/check-scene.ts';
import { sceneFromRun, type LessonOptions } from '../../../scenes/from-run/scene-from-run.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { readSceneText, writeSceneText } from '../../../scenes/scene-yaml.ts';
import { stepWords } from '../../../scenes/scene-words.ts';

interface SavedLesson {
  readonly scene: Scene;
  readonly buttons: readonly string[];
  /** Each step's title and text. */
  readonly slides: readonly string[];
  /** The table of transaction steps at the end of the lesson. */
  readonly table: string;
}

export const tableOf = ({ world, conductor }: ClusterLab): string =>
  stepsText(stepsTable(world, conductor.now));

/** Saves the run as a lesson. Fails unless it has no warnings, survives a YAML round trip, and passes `loom check`. */
export async function savedLesson(
  run: ClusterLab,
  options: Partial<LessonOptions> = {},
): Promise<SavedLesson> {
  const saved = await sceneFromRun(run.conductor.recording(), { id: 'mine', ...options });
  if (!saved.ok) expect.fail(saved.reason);
  const { scene, warnings } = saved;
  const text = writeSceneText(scene);
  expect(readSceneText(text)).toEqual({ ok: true, scene, cuts: [] });
  const played = await playScene(scene);
  const failures = (await checkScene(scene, played)).filter(({ ok }) => !ok);
  expect([...warnings, ...failures], text).toEqual([]);
  const words = played.steps.flatMap((step) => (step.ok ? stepWords(scene, step) : []));
  return {
    scene,
    buttons: scene.script.flatMap(({ action }) => (action ? mainText(action.label) : [])),
    slides: words.map(({ title, say }) => `${title ?? ''} ${say}`.trim()),
    table: tableOf(played.lab),
  };
}
