// Evaluates an expression against the current state. If it is not true, also reports the values of its parts, so that a
// failed expectation can show the actual values.

import { evaluate, isTrue } from '../../base/expression-interpreter.ts';
import { parseExpression } from '../../base/expression-parser.ts';
import type { Expression, ExpressionProblem, Value, Vocabulary } from '../../base/expression.ts';
import { clipped, escapeControls } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import { atCharacter } from '../syntax/field-path.ts';
import type { Refused } from '../verbs/refusals.ts';

export interface PartValue {
  /** The source text of this part of the expression. */
  readonly text: string;
  /** The value, formatted for display. */
  readonly value: string;
}

export type Evaluation =
  /** `parts` lists the subexpressions that made the result false, and is empty if it is true. */
  { readonly ok: true; readonly value: Value; readonly parts: readonly PartValue[] } | Refused;

/** The maximum number of subexpressions reported for a false result. */
const PARTS_MAX = 6;
const SHOWN_LENGTH_MAX = 80;
/**
 * The maximum printed size of a value, in characters and items. Lists can share items, so a short expression can produce
 * exponentially large output.
 */
const VALUE_SIZE_MAX = 20_000;

const tooLargeWords = (): string =>
  t('This value has more than {limit} characters. Ask for one of its parts, or for its `length`.', {
    limit: VALUE_SIZE_MAX,
  });

/** Formats an error with its position, for output that cannot underline it. */
export const placedMistakeWords = ({ mistake, from }: ExpressionProblem): string =>
  atCharacter(mistakeWords(mistake), from);

export const notTextWords = (): string =>
  t('A condition or expression must be a string, not a function or another value. Try {example}.', {
    // Untranslated: This is an expression.
    example: '"locks().length == 2"',
  });

const badExpression = (reason: string): Refused => ({ ok: false, kind: 'bad-expression', reason });

/** Parses and evaluates an expression with the given names and functions. Bad input never throws. */
export function evaluateText(text: unknown, vocabulary: Vocabulary): Evaluation {
  if (typeof text !== 'string') return badExpression(notTextWords());
  const parsed = parseExpression(text, vocabulary);
  if (!parsed.ok) return badExpression(placedMistakeWords(parsed.problem));
  const result = evaluate(parsed.expression, vocabulary);
  if (!result.ok) return badExpression(placedMistakeWords(result.problem));
  if (isTrue(result.value))
    return isTooLarge(result.value)
      ? { ok: false, kind: 'value-too-large', reason: tooLargeWords() }
      : { ok: true, value: result.value, parts: [] };
  const parts = decidingParts(parsed.expression, vocabulary)
    .slice(0, PARTS_MAX)
    .flatMap((part) => {
      const found = evaluate(part, vocabulary);
      const value = found.ok ? valueWords(found.value) : mistakeWords(found.problem.mistake);
      return [
        { text: text.slice(part.from, part.to), value },
        ...detailsOf(part, text, vocabulary),
      ];
    });
  return { ok: true, value: result.value, parts: parts.slice(0, PARTS_MAX) };
}

/** Whether the value would be too long to print, counting every occurrence of a shared part. */
function isTooLarge(value: Value): boolean {
  const rest: Value[] = [value];
  let size = 0;
  while (rest.length > 0 && size + rest.length <= VALUE_SIZE_MAX) {
    const part = rest.pop() ?? null;
    size += typeof part === 'string' ? part.length : 1;
    if (typeof part === 'object' && part !== null)
      for (const inner of Object.values(part)) rest.push(inner);
  }
  return size + rest.length > VALUE_SIZE_MAX;
}

/** Returns the parts that make an expression false: the false operand of `&&`, or both sides of a comparison. */
function decidingParts(expression: Expression, vocabulary: Vocabulary): Expression[] {
  if (expression.type === 'unary' && expression.operator === '!') return [expression.operand];
  if (expression.type !== 'binary') return expression.type === 'literal' ? [] : [expression];
  const { operator, left, right } = expression;
  if (operator === '&&') {
    const first = evaluate(left, vocabulary);
    return decidingParts(first.ok && isTrue(first.value) ? right : left, vocabulary);
  }
  if (operator === '||') return [left, right].flatMap((side) => decidingParts(side, vocabulary));
  return [left, right].filter((side) => side.type !== 'literal');
}

/**
 * Returns extra detail for a false subexpression: `op(2).reason` for `op(2).ok`, the available fields if a field does not
 * exist, or similar events if an event never happened.
 */
function detailsOf(part: Expression, text: string, vocabulary: Vocabulary): PartValue[] {
  if (part.type === 'call') return alternativesTo(part, vocabulary);
  if (part.type !== 'member' || part.field === 'reason') return [];
  const found = evaluate(part.of, vocabulary);
  const object = found.ok ? found.value : null;
  const name = text.slice(part.of.from, part.of.to);
  if (object === null) return [{ text: name, value: valueWords(null) }];
  if (typeof object !== 'object' || Array.isArray(object)) return [];
  if (!Object.hasOwn(object, part.field))
    return [
      { text: name, value: t('a record with {fields}', { fields: series(Object.keys(object)) }) },
    ];
  const { reason } = object as { readonly [field: string]: Value };
  return typeof reason === 'string' ? [{ text: `${name}.reason`, value: `'${reason}'` }] : [];
}

function alternativesTo(
  { name, args }: Expression & { type: 'call' },
  vocabulary: Vocabulary,
): PartValue[] {
  const [first] = args;
  const instead = vocabulary.functions[name]?.instead;
  if (instead === undefined || first?.type !== 'literal') return [];
  const others = instead(first.value);
  return others === null ? [] : [others];
}

/** Formats a value for display, such as `'s2'`, `6`, `nothing` or `[s1, s2]`. */
export function valueWords(value: Value): string {
  if (typeof value === 'object' && isTooLarge(value))
    return Array.isArray(value)
      ? t('a list of {length}', { length: value.length })
      : t('a large record');
  const words = JSON.stringify(value) ?? 'null';
  const shown = value === null ? t('nothing') : words.replace(/"/g, "'");
  return clipped(escapeControls(shown), SHOWN_LENGTH_MAX);
}
