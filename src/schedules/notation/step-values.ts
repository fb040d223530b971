// Evaluates the values and conditions in a schedule's steps. They are Loom expressions in which a key's name stands for
// the value that the transaction last read for it.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import { evaluate } from '../../base/expression-interpreter.ts';
import { parseExpression, type ParseResult } from '../../base/expression-parser.ts';
import type { Value, Vocabulary } from '../../base/expression.ts';
import { bytesOfPrintable, printable } from '../../base/printable.ts';
import { MATH_FUNCTIONS } from '../../lab/conditions/math-functions.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { isChange, PIECE_MAX, readsAsTextbook, type Schedule } from './schedule.ts';
import { exactValue } from './whole-numbers.ts';

/** The values that a transaction has read so far, by key. Includes `count` after a scan. */
export type ReadValues = ReadonlyMap<Bytes, Bytes | null>;

export const COUNT = 'count';

const NUMBER = /^[+-]?\d+(?:\.\d+)?(?:e[+-]\d+)?$/;
const QUOTED = /^'(?:[^'\\]|\\.)*'$/s;
/** Matches variable names, but not fields or functions. Whole strings are matched too, so that their contents are skipped. */
const NAMES =
  /'(?:[^'\\]|\\.)*'|(?<![\p{L}\p{N}_.])[\p{L}_][\p{L}\p{N}_]*(?![\p{L}\p{N}_]|\s*\()/gsu;
const LITERALS: ReadonlySet<string> = new Set(['true', 'false', 'null']);
/** The number of significant digits to keep. It hides floating-point error, so that 100 × 1.1 is 110. */
const DIGITS = 12;
/** The number of digits that floating point always gets right. */
const SURE_DIGITS = 15;
const WHOLE = /^-?\d+$/;

export const spellsNumber = (text: string): boolean => NUMBER.test(text);

export const quoted = (bytes: Bytes): string =>
  `'${printable(bytes).replace(/'|\\(?!x[0-9a-f]{2})/g, '\\$&')}'`;

export const unquoted = (text: string): Bytes =>
  text
    .slice(1, -1)
    .split('\\\\')
    .map((part) => bytesOfPrintable(part.replace(/\\(['"])/g, '$1')))
    .join('\\');

/** Formats a value as a literal: unquoted if it is a number, and quoted otherwise. */
export const literalOf = (value: Bytes): string =>
  valueOfLiteral(value) === value ? value : quoted(value);

/** Returns the value of a number or string literal, preserving its spelling, or null for any other expression. */
export function valueOfLiteral(expression: string): Bytes | null {
  if (QUOTED.test(expression)) return unquoted(expression);
  return spellsNumber(expression) ? expression.replace(/^\+/, '') : null;
}

export const replaceNames = (
  expression: string,
  replacement: (name: string, at: number) => string,
): string =>
  expression.replace(NAMES, (match, at: number) =>
    match.startsWith("'") ? match : replacement(match, at),
  );

/** Returns each name in the expression that is neither known nor a literal, with its position. */
export function unknownNames(
  expression: string,
  isKnown: (key: Bytes) => boolean,
): { readonly name: string; readonly at: number }[] {
  return [...expression.matchAll(NAMES)].flatMap(({ 0: name, index: at }) =>
    name.startsWith("'") || LITERALS.has(name) || isKnown(bytesOf(name)) ? [] : { name, at },
  );
}

/** Returns the numbers and texts that an expression spells out. */
export const literalsIn = (expression: string): Bytes[] =>
  [...expression.matchAll(/'(?:[^'\\]|\\.)*'|(?<![\p{L}\p{N}_.])-?\d+(?:\.\d+)?/gsu)].flatMap(
    ([literal]) => valueOfLiteral(literal) ?? [],
  );

function valueOfRead(bytes: Bytes | null): Value {
  if (bytes === null) return null;
  return spellsNumber(bytes) ? Number(bytes) : textOf(bytes);
}

/**
 * Parses an expression whose variables are the keys read so far. Non-ASCII and reserved names get aliases. Strings with
 * escapes get them too, so that they are decoded the same way as initial values.
 */
export function parseOver(
  expression: string,
  read: ReadValues,
): ParseResult & { readonly vocabulary: Vocabulary } {
  const names: [string, () => Value][] = [];
  const text = expression.replace(NAMES, (name) => {
    if (name.startsWith("'") && !name.includes('\\')) return name;
    const value = name.startsWith("'") ? unquoted(name) : read.get(bytesOf(name));
    if (value === undefined) return name;
    const alias = /^\w+$/.test(name) && !LITERALS.has(name) ? name : `$${names.length}`;
    names.push([alias, () => valueOfRead(value)]);
    return alias;
  });
  const vocabulary = { names: Object.fromEntries(names), functions: MATH_FUNCTIONS };
  return { ...parseExpression(text, vocabulary), vocabulary };
}

type Evaluation = { readonly ok: true; readonly value: Value } | { readonly ok: false };

/** Floating point loses digits above 2^53, so a computation with such a number gets no value instead of a wrong one. */
const isTooLarge = (number: number): boolean => Math.abs(number) > Number.MAX_SAFE_INTEGER;

/** A whole number that is too large for floating point is returned as its digits. */
export function evaluateOver(
  expression: string,
  read: ReadValues,
  edition: number = NEWEST_EDITION,
): Evaluation {
  const parsed = parseOver(expression, read);
  const rounded = parsed.ok ? evaluate(parsed.expression, parsed.vocabulary) : parsed;
  if (!readsAsTextbook(edition) || !rounded.ok) return rounded;
  const filled = replaceNames(expression, (name) => {
    const value = read.get(bytesOf(name));
    return value && WHOLE.test(value) ? `(${BigInt(value)})` : name;
  });
  const exact = exactValue(filled);
  if (typeof exact === 'boolean') return { ok: true, value: exact };
  if (exact !== null)
    return { ok: true, value: isTooLarge(Number(exact)) ? `${exact}` : Number(exact) };
  // Fractions and texts need floating point. Give no value rather than one with wrong digits.
  const numbers = [rounded.value, ...literalsIn(filled).map(Number)];
  return numbers.some((each) => typeof each === 'number' && isTooLarge(each))
    ? { ok: false }
    : rounded;
}

/** Keeps all digits before the decimal point, and two after it as far as they are sure. */
function digitsFor(number: number): number {
  const { length } = `${Math.trunc(Math.abs(number))}`;
  return Math.max(DIGITS, length, Math.min(length + 2, SURE_DIGITS));
}

/** Evaluates the value of a write. Returns null if it cannot be stored, as after a division by zero or with a missing key. */
export function computeValue(
  expression: string,
  read: ReadValues,
  edition: number = NEWEST_EDITION,
): Bytes | null {
  const literal = valueOfLiteral(expression);
  if (literal !== null) return literal;
  const result = evaluateOver(expression, read, edition);
  if (!result.ok || typeof result.value === 'object') return null;
  const { value } = result;
  if (typeof value !== 'number') return `${value}`.length > PIECE_MAX ? null : bytesOf(`${value}`);
  if (!Number.isFinite(value)) return null;
  return `${Number(value.toPrecision(readsAsTextbook(edition) ? digitsFor(value) : DIGITS))}`;
}

/** Substitutes the values that were read for the names in an expression, giving for example `100*2`. */
export const withValues = (expression: string, read: ReadValues): string =>
  replaceNames(expression, (name) => {
    const value = read.get(bytesOf(name));
    if (value === undefined) return name;
    return value === null ? 'null' : literalOf(value);
  });

/**
 * Assigns a unique value to each write that has none, such as 201 and 202 for T2, keyed by step index. If other steps
 * compute their values, the assigned ones are spaced further apart, so that a small addition cannot cause a collision.
 */
export function defaultWriteValues({ start, steps }: Schedule): Map<number, Bytes> {
  const given = steps.flatMap((step) => (isChange(step) ? (step.value ?? []) : []));
  const taken = new Set([...start.map(([, value]) => value), ...given.map(valueOfLiteral)]);
  const unit = taken.has(null) ? 100 : 1;
  const values = new Map<number, Bytes>();
  for (const [index, step] of [...steps.entries()].toSorted(([, a], [, b]) => a.txn - b.txn)) {
    if (!isChange(step) || step.does === 'delete' || step.value !== undefined) continue;
    let value = (step.txn * 100 + 1) * unit;
    while (taken.has(`${value}`)) value += unit;
    taken.add(`${value}`);
    values.set(index, `${value}`);
  }
  return values;
}
