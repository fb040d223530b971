// Finds the action that the open lesson expects from the student, along with its button label.

import type { SceneStep } from '../../../scenes/scene-format.ts';
import { plainText, sceneTextRenderer } from '../../../scenes/scene-words.ts';
import type { SceneState } from './scene-store.ts';

export interface ShownAction {
  readonly label: string;
  readonly step: SceneStep;
  /** The highlight in the picture that the action's button is attached to. */
  readonly on: string | null;
}

/** The next step's action, whether or not it is available yet. */
export function actionAhead({ scene, steps }: SceneState): ShownAction | null {
  const step = scene?.script[steps.length];
  if (scene === null || step?.action === undefined) return null;
  const { label, on } = step.action;
  const bound = steps.at(-1)?.bound ?? {};
  return {
    label: sceneTextRenderer(scene, bound)(label),
    step,
    on: on === undefined ? null : plainText(on, bound),
  };
}

/** Returns null until the student may act. A step's question comes before its action. */
export function actionAwaited(state: SceneState): ShownAction | null {
  const { scene, steps, phase, hasJustEnded, touched, world, predicted } = state;
  if (phase !== 'standing' || hasJustEnded || touched || world !== null) return null;
  return scene?.script[steps.length]?.ask && !predicted ? null : actionAhead(state);
}
