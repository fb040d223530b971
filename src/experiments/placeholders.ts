// Fills in the `{{expression}}` placeholders of an experiment. A list acts as a loop and produces one line per item.

import { MATH_FUNCTIONS } from '../lab/conditions/math-functions.ts';
import type { Value, Vocabulary } from '../base/expression.ts';
import { evaluateText, valueWords, type Evaluation } from '../lab/conditions/evaluation.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { EXPANDED_LINES_MAX } from './limits.ts';

export const PLACEHOLDER = /\{\{([^{}]+)\}\}/g;

export type Evaluate = (expression: string) => Evaluation;

/** Lists a text's distinct placeholder expressions, so that a list used twice expands to the same item in both places. */
export const expressionsIn = (text: string): string[] => [
  ...new Set([...text.matchAll(PLACEHOLDER)].map(([, expression = '']) => expression.trim())),
];

/** Builds the vocabulary for expressions evaluated without a cluster: the given values, math, and the given functions. */
export const vocabularyWith = (
  values: Readonly<Record<string, Value>>,
  functions: Vocabulary['functions'] = {},
): Vocabulary => ({
  names: Object.fromEntries(Object.entries(values).map(([name, value]) => [name, () => value])),
  functions: { ...MATH_FUNCTIONS, ...functions },
});

export const evaluateWith =
  (values: Readonly<Record<string, Value>>): Evaluate =>
  (expression) =>
    evaluateText(expression, vocabularyWith(values));

/** Expands a text's placeholders into lines. Several lists produce every combination of their items. */
export function expand(text: string, evaluate: Evaluate): Read<{ readonly lines: string[] }> {
  if (!text.includes('{{')) return { ok: true, lines: [text] };
  const expressions = expressionsIn(text);
  let combinations: string[][] = [[]];
  for (const expression of expressions) {
    const found = itemsOf(expression, evaluate);
    if (!found.ok) return found;
    if (combinations.length * found.items.length > EXPANDED_LINES_MAX)
      return refuse(
        t('These lists give more than {most, number} lines. Shorten them.', {
          most: EXPANDED_LINES_MAX,
        }),
      );
    combinations = combinations.flatMap((before) => found.items.map((item) => [...before, item]));
  }
  const lines = combinations.map((items) =>
    text.replace(
      PLACEHOLDER,
      (_, inside: string) => items[expressions.indexOf(inside.trim())] ?? '',
    ),
  );
  return { ok: true, lines };
}

/** Fills in the placeholders of a field that cannot take a list, such as `until`. */
export function fill(text: string, evaluate: Evaluate): Read<{ readonly text: string }> {
  const expanded = expand(text, evaluate);
  if (!expanded.ok) return expanded;
  const [only, more] = expanded.lines;
  return only === undefined || more !== undefined
    ? refuse(t('This placeholder gives a list, and only one value fits here.'))
    : { ok: true, text: only };
}

function itemsOf(expression: string, evaluate: Evaluate): Read<{ readonly items: string[] }> {
  const found = evaluate(expression);
  if (!found.ok) return found;
  const items: string[] = [];
  for (const item of Array.isArray(found.value) ? (found.value as Value[]) : [found.value]) {
    if (typeof item === 'object')
      return refuse(
        t(
          '`{expression}` gives {value}. A placeholder needs a word, a number, or a list of those.',
          { expression, value: valueWords(found.value) },
        ),
      );
    // Round to three decimals, because the console accepts no finer precision for times in milliseconds.
    items.push(typeof item === 'number' ? `${Number(item.toFixed(3))}` : `${item}`);
  }
  return { ok: true, items };
}
