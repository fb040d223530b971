// Compiles and evaluates flat rules. A flat rule is a boolean expression over a few named inputs, called facts. It is
// type-checked first and has no functions or loops, so a rule that compiles always returns within a few hundred steps.

import { assert } from './assert.ts';
import { closestWord } from './closest-word.ts';
import { evaluate, isTrue } from './expression-interpreter.ts';
import type { BooleanContext, Mistake, RuleType } from './expression-mistake.ts';
import { parseExpression } from './expression-parser.ts';
import { readTokens } from './expression-tokens.ts';
import {
  catchProblem,
  ExpressionError,
  type Expression,
  type ExpressionFailure,
  type ExpressionProblem,
  type Value,
  type Vocabulary,
} from './expression.ts';
import { toHalfWidth } from './full-width.ts';

export type FactValue = number | boolean | string | null;
export type Facts = Readonly<Record<string, FactValue>>;
export type FactType = Exclude<RuleType, 'null'>;
export const NUMBER_OR_NULL = 'number or null';
export type FactTypes = Readonly<Record<string, FactType>>;

export interface FlatRule {
  readonly text: string;
  readonly expression: Expression;
}

export type CompileResult = { readonly ok: true; readonly rule: FlatRule } | ExpressionFailure;

export const LONGEST_RULE = 500;

/** Returns the compiled rule, or the first mistake and its position in `text`. */
export function compileRule(text: string, types: FactTypes): CompileResult {
  if (text.length > LONGEST_RULE) {
    const mistake: Mistake = { type: 'rule-too-long', limit: LONGEST_RULE, length: text.length };
    return { ok: false, problem: { from: LONGEST_RULE, to: text.length, mistake } };
  }
  const stray = strayToken(text, Object.keys(types));
  if (stray !== null) return { ok: false, problem: stray };
  const parsed = parseExpression(text, vocabularyOf(types));
  if (!parsed.ok) return parsed;
  return catchProblem(() => {
    const { expression } = parsed;
    const type = typeOf(expression, types);
    if (type !== 'boolean')
      throw new ExpressionError(expression, { type: 'not-an-answer', place: 'rule', found: type });
    return { ok: true, rule: { text, expression } };
  });
}

/** Parses a rule that `compileRule` has already accepted, so every name in it can be assumed to be a valid input. */
export function parseCheckedRule(text: string): FlatRule {
  const read = readTokens(text);
  const names = (read.ok ? read.tokens : [])
    .filter((token) => token.type === 'word' && !RESERVED.has(token.text))
    .map((token) => [token.text, null] as const);
  const parsed = parseExpression(text, vocabularyOf(Object.fromEntries(names)));
  assert(parsed.ok, 'a written rule was checked before it reached a node');
  return { text, expression: parsed.expression };
}

export const evaluateRule = (rule: FlatRule, facts: Facts): boolean =>
  isTrue(evaluatePart(rule.expression, facts));

/** Evaluates a subexpression of a compiled rule. Returns null if the evaluation fails. */
export function evaluatePart(part: Expression, facts: Facts): Value {
  const result = evaluate(part, vocabularyOf(facts));
  return result.ok ? result.value : null;
}

/** Returns the rule's text with each variable replaced by its value. For example, `a >= b` may become `9 >= 8`. */
export function filledIn(text: string, facts: Facts): string {
  return text.replaceAll(/'[^']*'|"[^"]*"|[A-Za-z_$][\w$]*/g, (word) => {
    if (!Object.hasOwn(facts, word)) return word;
    const value = facts[word];
    return typeof value === 'string' ? `'${value}'` : String(value);
  });
}

/** Collapses the rule's whitespace, so that it fits on one console line. */
export const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

function vocabularyOf(facts: Facts): Vocabulary {
  const names: Record<string, () => Value> = {};
  for (const name in facts) names[name] = () => facts[name] ?? null;
  return { names, functions: {} };
}

/** Reserved words. The parser either accepts them or suggests an operator instead, such as `&&` for `and`. */
const RESERVED = new Set(['true', 'false', 'null', 'not', 'and', 'or', 'is', 'includes']);
const NOT_FLAT: Mistake = { type: 'not-flat' };

/** Finds the first token that a flat rule cannot contain, so that the error message can be specific to rules. */
function strayToken(text: string, names: readonly string[]): ExpressionProblem | null {
  const read = readTokens(text);
  if (!read.ok) {
    const { from, to } = read.problem;
    const written = text.charAt(from);
    const sign = toHalfWidth(written);
    const meant = `${sign}${sign}`;
    if (sign === '&' || sign === '|')
      return { from, to: from + 1, mistake: { type: 'wrong-sign', written, meant } };
    if (!/\d/.test(sign)) return read.problem;
    const number = text.slice(from, to);
    return { from, to, mistake: { type: 'not-a-number', text: number, mayBeDuration: false } };
  }
  for (const [i, { type, text: word, from, to }] of read.tokens.entries()) {
    if (type === 'sign' && word === '=>')
      return { from, to, mistake: { type: 'wrong-sign', written: '=>', meant: '>=' } };
    const next = read.tokens[i + 1];
    if (type === 'sign' && word === '.' && next?.text !== 'includes')
      return { from, to: next?.to ?? to, mistake: NOT_FLAT };
    if (type !== 'word' || names.includes(word) || RESERVED.has(word)) continue;
    const near = closestWord(word, [...names, 'true', 'false', 'null']);
    if (near === null && next?.type === 'sign' && ['(', '.'].includes(next.text))
      return { from, to, mistake: NOT_FLAT };
    return { from, to, mistake: { type: 'unknown-fact', name: word, known: names, near } };
  }
  return null;
}

const isNumeric = (type: RuleType): boolean => type === 'number' || type === 'number or null';

function typeOf(node: Expression, types: FactTypes): RuleType {
  switch (node.type) {
    case 'literal':
      if (node.value === null) return 'null';
      if (typeof node.value === 'string') return 'text';
      return typeof node.value === 'number' ? 'number' : 'boolean';
    case 'name':
      return types[node.name] ?? 'null';
    case 'unary':
      return node.operator === '!'
        ? asCondition(node.operand, types, '!')
        : asNumber(node.operand, types, '-');
    case 'choice':
      asCondition(node.condition, types, '?');
      return commonType(node, typeOf(node.then, types), typeOf(node.otherwise, types));
    case 'binary':
      return typeOfBinary(node, types);
    case 'method': {
      const [wanted] = node.args;
      if (node.of.type !== 'list' || wanted === undefined || wanted.type === 'arrow')
        throw new ExpressionError(node, NOT_FLAT);
      const type = typeOf(wanted, types);
      for (const item of node.of.items) commonType(node, typeOf(item, types), type);
      return 'boolean';
    }
    default:
      throw new ExpressionError(node, NOT_FLAT);
  }
}

function typeOfBinary(node: Expression & { type: 'binary' }, types: FactTypes): RuleType {
  const { operator, left, right } = node;
  switch (operator) {
    case '&&':
    case '||': {
      const a = typeOf(left, types);
      const b = typeOf(right, types);
      // Allow numeric operands, so that `term - myTerm || index - myIndex` gives the first nonzero difference.
      if (isNumeric(a) && isNumeric(b)) return commonType(node, a, b);
      checkSide(left, a, operator);
      return checkSide(right, b, operator);
    }
    case '??':
      return commonType(node, typeOf(left, types), typeOf(right, types));
    case '==':
    case '!=':
      commonType(node, typeOf(left, types), typeOf(right, types));
      return 'boolean';
    default: {
      const sides = [asNumber(left, types, operator), asNumber(right, types, operator)];
      if (/[<>]/.test(operator)) return 'boolean';
      return sides.includes('number or null') ? 'number or null' : 'number';
    }
  }
}

/**
 * Checks that an operand of `&&` or `||` is a boolean. A nullable variable is also accepted, so that a rule can test it
 * for null, as in `lockStart && lockStart == myStart`.
 */
function checkSide(node: Expression, type: RuleType, place: BooleanContext): 'boolean' {
  if (type === 'boolean' || (type === 'number or null' && node.type === 'name')) return 'boolean';
  throw new ExpressionError(node, { type: 'not-an-answer', place, found: type });
}

/** Checks that `node` can be a condition. Numbers are allowed, so `!votedFor` is valid. Both 0 and null are false. */
function asCondition(node: Expression, types: FactTypes, place: BooleanContext): 'boolean' {
  const type = typeOf(node, types);
  if (type === 'boolean' || isNumeric(type)) return 'boolean';
  throw new ExpressionError(node, { type: 'not-an-answer', place, found: type });
}

function asNumber(node: Expression, types: FactTypes, operator: string): RuleType {
  const type = typeOf(node, types);
  if (isNumeric(type)) return type;
  const isChain = node.type === 'binary' && /[<>]/.test(node.operator);
  throw new ExpressionError(node, { type: 'not-numeric', operator, found: type, isChain });
}

function commonType(node: Expression, a: RuleType, b: RuleType): RuleType {
  if (a === b) return a;
  if ([a, b].every((type) => type === 'null' || isNumeric(type))) return 'number or null';
  throw new ExpressionError(node, { type: 'mixed-types', left: a, right: b });
}
