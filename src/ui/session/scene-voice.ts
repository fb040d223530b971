// Sentences about commands say “You”. In a lesson, the script gave most of them.

import type { Micros } from '../../tikv/ids.ts';
import { isCaseOpen, type SceneState } from './scene-store.ts';

type Told = Pick<SceneState, 'scene' | 'steps' | 'touched' | 'handIn'>;

export const SECRET_RULE = 'One rule is switched off. It is named once you have answered.';

function isScripted({ scene, steps, touched, handIn }: Told, at: Micros): boolean {
  if (scene === null || handIn !== null) return false;
  return (!touched && scene.challenge === null) || at < Math.floor(steps.at(-1)?.at ?? 0) * 1000;
}

/** The sentence about what happened at that time, as it reads in the lesson that is open. */
export function inSceneVoice(state: Told, at: Micros, sentence: string): string {
  if (!isScripted(state, at)) return sentence;
  if (isCaseOpen(state) && sentence.startsWith('You broke a rule')) return SECRET_RULE;
  return sentence
    .replace(/^You /, 'The lesson ')
    .replace(/because you asked\.$/, 'because the lesson asked.');
}
