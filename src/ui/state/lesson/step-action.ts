// The action that the open lesson waits for, with the words and the icon of its buttons.

import { plainText, sayerOf } from '../../../scenes/scene-words.ts';
import type { IconName } from '../../components/icon.tsx';
import type { SceneState } from './scene-store.ts';

export interface ShownAction {
  readonly label: string;
  readonly icon: IconName;
  /** The highlight that carries it in the picture. */
  readonly on: string | null;
}

/** A step may also have lines that only set the stage, so the first row that fits any line wins. */
const ICONS: readonly (readonly [verbs: RegExp, icon: IconName])[] = [
  [/^(?:kill|power-cut|destroy)\b/, 'kill'],
  [/^(?:restart|resume)\b/, 'restart'],
  [/^(?:pause|freeze)\b/, 'freeze'],
  [/^(?:partition|isolate|(?:operator add )?split)\b/, 'cut'],
  [/^join\b/, 'add'],
  [/^merge\b/, 'merge'],
  [/\b(?:put|delete|commit|load|move)\b/, 'send'],
  [/\b(?:get|read|scan)\b/, 'eye'],
  [/^cut\b/, 'cut'],
  [/^(?:heal|mend)\b/, 'heal'],
  [/^gc\b/, 'trash'],
  [/^(?:link|latency|lag)\b/, 'slow'],
];

/** The next step's action, whether or not its turn has come. */
export function actionAhead({ scene, steps }: SceneState): ShownAction | null {
  const step = scene?.script[steps.length];
  if (scene === null || step?.action === undefined) return null;
  const { label, on } = step.action;
  const bound = steps.at(-1)?.bound ?? {};
  return {
    label: sayerOf(scene, bound)(label),
    icon: ICONS.find(([verbs]) => step.do.some((line) => verbs.test(line)))?.[1] ?? 'play',
    on: on === undefined ? null : plainText(on, bound),
  };
}

/** It is null until the student may act. A step's question comes before its action. */
export function actionAwaited(state: SceneState): ShownAction | null {
  const { scene, steps, phase, hastens, touched, world, predicted } = state;
  if (phase !== 'standing' || hastens || touched || world !== null) return null;
  return scene?.script[steps.length]?.ask && !predicted ? null : actionAhead(state);
}
