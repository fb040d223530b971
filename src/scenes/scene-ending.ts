// Plays a scene (a lesson or challenge) in the background, for a page that shows only its final state.

import type { World } from '../projections/state/world.ts';
import type { Micros } from '../tikv/ids.ts';
import { mustBeDone, playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import type { StepDone } from './scene-run.ts';

export interface SceneEnding {
  readonly scene: Scene;
  readonly steps: readonly StepDone[];
  readonly world: World;
  readonly at: Micros;
}

export async function playToEnding(scene: Scene): Promise<SceneEnding> {
  const { lab, steps } = await playScene(scene);
  return { scene, steps: steps.map(mustBeDone), world: lab.world, at: lab.conductor.now };
}
