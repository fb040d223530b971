// Decides in whose voice the page tells a command. In a lesson, the script gave most of them.

import type { Actor, Voice } from '../../../projections/topics/wording/voice.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isCaseOpen, type SceneState } from './scene-store.ts';

export type Told = Pick<
  SceneState,
  'scene' | 'steps' | 'phase' | 'touched' | 'handIn' | 'ownAt' | 'staged'
>;

function actorAt({ scene, steps, phase, touched, handIn, ownAt, staged }: Told, at: Micros): Actor {
  if (scene === null)
    return staged !== null && (staged.at === 'all' || staged.at.includes(at))
      ? staged.actor
      : 'you';
  if (handIn !== null || ownAt.includes(at)) return 'you';
  if (!touched && scene.challenge === null) return 'lesson';
  // A command through `window.lab` has no noted instant, but it is the visitor's if it came after the script's.
  const isPlaying = phase === 'running' || phase === 'coming';
  const end = isPlaying ? Infinity : Math.round((steps.at(-1)?.at ?? 0) * 1000);
  return at > end || at === Infinity ? 'you' : 'lesson';
}

/** The rule is secret whoever acts, because the visitor can restore it and break it again without knowing its name. */
export const voiceAt = (state: Told, at: Micros): Voice => ({
  actor: actorAt(state, at),
  isRuleSecret: isCaseOpen(state),
});

/** The run as a whole is the visitor's only once they have acted. */
export const voiceOfRun = (state: Told): Voice => voiceAt(state, Infinity);
