// How far an attempt at a challenge has come, and the words for one that has not solved it.

import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import type { Challenge } from './scene-format.ts';

/** A command that the challenge does not allow. */
export type Foul =
  | { readonly kind: 'rule-not-offered' | 'second-rule' | 'no-actions-left' }
  | { readonly kind: 'verb-not-allowed'; readonly verb: string };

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
  readonly because: string | null;
  /** Milliseconds at which the time is over; null: there is no limit. */
  readonly endsAt: number | null;
}

/** Why an attempt is over, or why a command is refused. */
export function attemptFailureWords({ allow, never }: Challenge, failure: AttemptFailure): string {
  switch (failure.kind) {
    case 'never':
      return never[failure.index]?.text ?? '';
    case 'time-over':
      return t('The time is over.');
    case 'rule-not-offered':
      return t('You cannot break this rule here.');
    case 'second-rule':
      return t('You may break only one rule.');
    case 'no-actions-left':
      return t('No actions left.');
    case 'verb-not-allowed':
      return t('`{verb}` is not allowed here. Use: {allowed}.', {
        verb: failure.verb,
        allowed: series(allow),
      });
  }
}

/** Why an attempt that has not failed is not solved either. */
export function unmetOf({ goals }: Challenge, attempt: Attempt): string[] {
  const left = goals.filter((_, i) => attempt.goals[i] === null).map(({ text }) => text);
  return left.length > 0 ? left : [t('The goals still hold once the cluster has settled')];
}
