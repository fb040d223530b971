// Warns an author if the place of the right options gives them away. Loom does not shuffle options, because only their
// author knows whether “Neither” has to come last, and a class must see the same numbers on every screen and on paper.

import type { FieldProblem } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import type { Scene } from './scene-format.ts';
import type { StepAnswer } from './scene-run.ts';

/** The places that somebody might always choose. The last one is -1. */
export const PLACES = [0, 1, 2, 3, -1];

/** Three questions with two options each cannot do better. */
const FAIR_SHARE = 2 / 3;

/** An answer that names its option is known at once, and any other once its step is among those `played`. */
export function orderProblems({ script }: Scene, played: readonly StepAnswer[]): FieldProblem[] {
  const questions = script.flatMap(({ id, ask }, index) => {
    if (ask === null) return [];
    const step = played.find((each) => each.id === id);
    const named = ask.options.find((option) => ask.answer === `'${option.id}'`);
    const right = named?.id ?? (step?.ok ? step.answer : null);
    return [{ id, index, options: ask.options, right }];
  });
  for (const place of PLACES) {
    const hits = questions.filter(({ options, right }) => options.at(place)?.id === right);
    const [, second] = hits;
    if (second === undefined || hits.length / questions.length <= FAIR_SHARE) continue;
    const message = t(
      'Always choosing {place, plural, =0 {the last option} other {option #}} gets {hits} of {all} questions right. Move the right option in step {step} to another place.',
      { place: place + 1, hits: hits.length, all: questions.length, step: second.id },
    );
    return [{ path: ['script', second.index, 'ask', 'options'], message }];
  }
  return [];
}
