// Implements a goal: a condition that Loom waits for while advancing virtual time. The caller that advances time, at full
// or playback speed, checks it after every simulation input until it holds, fails to evaluate or times out.

import { evaluate, isTrue } from '../../base/expression-interpreter.ts';
import { parseExpression } from '../../base/expression-parser.ts';
import type { Expression, Vocabulary } from '../../base/expression.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { Micros } from '../../tikv/ids.ts';
import { duration } from '../../projections/state/format.ts';
import { durationOf } from '../syntax/read-duration.ts';
import { WITHIN_MAX } from '../syntax/argument-limits.ts';
import type { UnmetKind, UntilAnswer } from '../verbs/answers.ts';
import { notTextWords, placedMistakeWords } from './evaluation.ts';
import { unknownFields } from './unknown-fields.ts';

/** The default timeout when waiting for a condition. */
export const WITHIN: Micros = 30_000_000;

interface GoalOptions {
  readonly vocabulary: Vocabulary;
  readonly now: Micros;
  /** The timeout, in milliseconds or as a duration such as `5s`. */
  readonly within: number | string | undefined;
}

/** Parses a goal, or returns an error message. */
export function readGoal(text: unknown, options: GoalOptions): Goal | string {
  if (typeof text !== 'string') return notTextWords();
  const { vocabulary, now } = options;
  const within = withinOf(options.within);
  if (within === null)
    return t(
      '`within` must be a number of milliseconds or a duration such as 5s, at most one day.',
    );
  const parsed = parseExpression(text, vocabulary);
  if (!parsed.ok) return placedMistakeWords(parsed.problem);
  return new Goal(parsed.expression, vocabulary, { text, now, within });
}

export class Goal {
  /** The time at which the wait times out. */
  readonly limit: Micros;
  readonly #expression: Expression;
  readonly #text: string;
  readonly #vocabulary: Vocabulary;
  readonly #within: Micros;
  /** Why the wait failed. Null while waiting, and if the condition was met. */
  #unmet: { readonly kind: UnmetKind; readonly why: string } | null = null;
  #settled = false;

  constructor(
    expression: Expression,
    vocabulary: Vocabulary,
    { text, now, within }: { readonly text: string; readonly now: Micros; readonly within: Micros },
  ) {
    this.#expression = expression;
    this.#text = text;
    this.#vocabulary = vocabulary;
    this.#within = within;
    this.limit = now + within;
  }

  /** Checks the condition after a simulation input. Returns true if the wait is over. */
  check(): boolean {
    if (this.#settled) return true;
    const result = evaluate(this.#expression, this.#vocabulary);
    if (!result.ok) this.end('bad-expression', placedMistakeWords(result.problem));
    else if (isTrue(result.value)) this.#settled = true;
    return this.#settled;
  }

  /** Like `check`, but also times out if `now` has reached the limit. */
  checkAt(now: Micros): boolean {
    if (!this.check() && now >= this.limit) {
      this.end(
        'timed-out',
        t('This did not happen within {time}.', { time: duration(this.#within) }),
      );
    }
    return this.#settled;
  }

  /**
   * Checks whether the wait is over after an animation frame. Frames end at arbitrary times, so the condition itself is
   * evaluated here only on timeout.
   */
  isOverAt(now: Micros): boolean {
    return now >= this.limit ? this.checkAt(now) : this.#settled;
  }

  /** Ends the wait, unless it is already over. */
  end(kind: UnmetKind, why: string): void {
    if (this.#settled) return;
    this.#settled = true;
    this.#unmet = { kind, why };
  }

  /** Returns the result of a finished wait. `at` is in milliseconds. */
  answer(at: number): UntilAnswer {
    if (this.#unmet === null) return { met: true, at };
    const unmet = { met: false, at, ...this.#unmet } as const;
    if (unmet.kind !== 'timed-out') return unmet;
    const typos = paragraph(unknownFields(this.#expression, this.#text, new Map()).problems);
    return {
      ...unmet,
      timedOutAfter: this.#within / 1000,
      ...(typos && { why: paragraph([unmet.why, typos]), typos }),
    };
  }
}

/** Returns the time limit in microseconds, or null if it is invalid. */
function withinOf(within: number | string | undefined): Micros | null {
  if (within === undefined) return WITHIN;
  const micros = typeof within === 'number' ? Math.round(within * 1000) : durationOf(within);
  return micros !== null && micros >= 0 && micros <= WITHIN_MAX ? micros : null;
}
