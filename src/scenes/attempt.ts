// How far an attempt at a challenge has come, and the words for one that has not solved it.

import { must } from '../base/assert.ts';
import type { Text } from '../language/authored.ts';
import { t } from '../language/translate.ts';
import type { Scene } from './scene-format.ts';
import { sceneText } from './scene-words.ts';
import { foulWords, type Foul } from '../lab/commands/allowance.ts';

/** `never` has the position of the challenge's forbidden condition that came true. */
type AttemptFailure =
  | Foul
  | { readonly kind: 'time-over' }
  | { readonly kind: 'never'; readonly index: number };

export interface Attempt {
  /** For each goal the milliseconds at which it was met; null: not yet. A goal for the end is met only while it holds. */
  readonly goals: readonly (number | null)[];
  /** The names of the invariants that are broken. */
  readonly broken: readonly string[];
  readonly actions: number;
  /** The rule that is switched off. */
  readonly rule: string | null;
  /** Why the attempt is over; null: it is not. */
  readonly failed: AttemptFailure | null;
  /** Milliseconds; null: it is not solved. */
  readonly solvedAt: number | null;
  /** Why it worked, in the challenge's words; null: it is not solved, or no reason fits. */
  readonly because: Text | null;
  /** Milliseconds at which the time is over; null: there is no limit. */
  readonly endsAt: number | null;
}

/** Why an attempt is over, or why a command is refused. */
export function attemptFailureWords(scene: Scene, failure: AttemptFailure): string {
  const { allow, never } = must(scene.challenge, 'a challenge');
  switch (failure.kind) {
    case 'never':
      return sceneText(scene, never[failure.index]?.text ?? '');
    case 'time-over':
      return t('The time is over.');
    default:
      return foulWords(failure, { allow });
  }
}

/** Why an attempt that has not failed is not solved either. */
export function unmetOf(scene: Scene, attempt: Attempt): string[] {
  const { goals } = must(scene.challenge, 'a challenge');
  const left = goals
    .filter((_, i) => attempt.goals[i] === null)
    .map(({ text }) => sceneText(scene, text));
  return left.length > 0 ? left : [t('The goals still hold once the cluster has settled')];
}
