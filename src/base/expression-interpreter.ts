// Evaluates an expression tree within a step budget, looking up names and functions in a `Vocabulary`. Missing values are
// null, and null propagates through member access and arithmetic, so a condition about something that does not exist yet
// is simply not met.

import { assertNever } from './assert.ts';
import { compareBytes } from './bytes.ts';
import {
  asNumber,
  BadArgument,
  catchProblem,
  ExpressionError,
  type ArgumentNode,
  type ArrowExpression,
  type BinaryOperator,
  type CallArgument,
  type Expression,
  type ExpressionFailure,
  type MethodName,
  type PredicateArg,
  type Value,
  type Vocabulary,
  isPredicate,
} from './expression.ts';
import type { ValueKind, ExpectedArgument } from './expression-mistake.ts';

/** The step limit for one evaluation. Visiting a node costs one step. */
export const BUDGET = 10_000;
/**
 * The step limit for testing one value with a closed predicate (one that depends only on its parameter). Each value is
 * tested only once, so these steps are charged at a discount.
 */
const CLOSED_BUDGET = 200;
const CLOSED_STEP_COST = 1 / 1000;
/** The number of list items or characters that one step can process. */
const PER_STEP = 100;
/** The maximum length of a string that an expression can build, which stops repeated doubling. */
const LONGEST_TEXT = 100_000;

/** The placeholders that `join` writes for items other than strings and numbers. They are values, not UI messages. */
const JOINED: Readonly<Partial<Record<ValueKind, string>>> = {
  nothing: 'nothing',
  list: 'a list',
  boolean: 'true or false',
  record: 'a record',
};

export type EvaluateResult = { readonly ok: true; readonly value: Value } | ExpressionFailure;

export function evaluate(
  expression: Expression,
  vocabulary: Vocabulary,
  budget: number = BUDGET,
): EvaluateResult {
  return catchProblem(() => ({
    ok: true,
    value: new Evaluator(vocabulary, budget).value(expression),
  }));
}

/** Follows JavaScript: null, false, 0 and the empty string are falsy. */
export const isTrue = (value: Value): boolean => Boolean(value);

/** An arrow function's parameter, linked to the parameters of the enclosing arrow functions. */
interface Parameter {
  readonly name: string;
  readonly value: Value;
  readonly outer: Parameter | null;
}

class Evaluator {
  readonly #vocabulary: Vocabulary;
  #parameter: Parameter | null = null;
  readonly #budget: number;
  #stepsLeft: number;

  constructor(vocabulary: Vocabulary, budget: number) {
    this.#vocabulary = vocabulary;
    this.#budget = budget;
    this.#stepsLeft = budget;
  }

  #charge(at: Expression | ArrowExpression, steps: number): void {
    this.#stepsLeft -= steps;
    if (this.#stepsLeft < 0)
      throw new ExpressionError(at, { type: 'too-many-steps', limit: this.#budget });
  }

  #chargeFor(at: Expression, value: Value): Value {
    if (typeof value === 'string' || isList(value)) this.#charge(at, value.length / PER_STEP);
    return value;
  }

  value(node: Expression): Value {
    this.#charge(node, 1);
    switch (node.type) {
      case 'literal':
        return node.value;
      case 'list':
        return node.items.map((item) => this.value(item));
      case 'name':
        return this.#name(node.name);
      case 'member':
        return memberOf(this.value(node.of), node.field);
      case 'unary':
        return this.#unary(node);
      case 'binary':
        return this.#binary(node);
      case 'choice':
        return this.value(isTrue(this.value(node.condition)) ? node.then : node.otherwise);
      case 'call':
        return this.#call(node);
      case 'method':
        return this.#method(node);
    }
    return assertNever(node);
  }

  #name(name: string): Value {
    for (let each = this.#parameter; each !== null; each = each.outer)
      if (each.name === name) return each.value;
    return this.#vocabulary.names[name]?.() ?? null;
  }

  #unary(node: Expression & { type: 'unary' }): Value {
    const given = this.value(node.operand);
    if (node.operator === '!') return !isTrue(given);
    const operand = this.#number(given);
    if (operand === null) return null;
    if (typeof operand !== 'number')
      throw new ExpressionError(node, { type: 'cannot-negate', operand: kindOf(operand) });
    return -operand;
  }

  #binary(node: Expression & { type: 'binary' }): Value {
    const left = this.value(node.left);
    if (node.operator === '&&') return isTrue(left) ? this.value(node.right) : left;
    if (node.operator === '||') return isTrue(left) ? left : this.value(node.right);
    if (node.operator === '??') return left ?? this.value(node.right);
    const right = this.value(node.right);
    if (node.operator === '==') return this.#equals(left, right);
    if (node.operator === '!=') return !this.#equals(left, right);
    if (left === null || right === null) return isComparison(node.operator) ? false : null;
    const a = this.#number(left);
    const b = this.#number(right);
    if (typeof a === 'number' && typeof b === 'number')
      return NUMERIC_OPERATORS[node.operator](a, b);
    if (typeof left === 'string' && typeof right === 'string' && isComparison(node.operator))
      return NUMERIC_OPERATORS[node.operator](compareBytes(left, right), 0);
    if (node.operator === '+' && isText(left) && isText(right))
      return this.#text(node, `${left}${right}`);
    throw new ExpressionError(node, {
      type: 'bad-operands',
      operator: node.operator,
      left: kindOf(left),
      right: kindOf(right),
    });
  }

  #number(value: Value): Value {
    return typeof value === 'string' && this.#vocabulary.readsNumbers?.() ? asNumber(value) : value;
  }

  #numbers(value: Value): Value {
    return isList(value) ? value.map((item) => this.#number(item)) : this.#number(value);
  }

  /** Two texts are equal only if they are spelled alike, so that the keys `01` and `1` stay apart. */
  #equals(left: Value, right: Value): boolean {
    return typeof left === typeof right
      ? left === right
      : this.#number(left) === this.#number(right);
  }

  #call(node: Expression & { type: 'call' }): Value {
    const definition = this.#vocabulary.functions[node.name];
    if (definition === undefined)
      throw new ExpressionError(node, { type: 'unknown-function', name: node.name });
    const args = node.args.map((argument) => {
      const given = this.#argument(argument);
      return definition.takesNumbers && !isPredicate(given) ? this.#numbers(given) : given;
    });
    for (const given of args) if (Array.isArray(given)) this.#chargeFor(node, given);
    try {
      return this.#chargeFor(node, definition.call(args));
    } catch (thrown) {
      if (thrown instanceof BadArgument)
        throw new ExpressionError(node, { type: 'refused-arguments', sentence: thrown.message });
      throw thrown;
    }
  }

  #argument(argument: ArgumentNode): CallArgument {
    return argument.type === 'arrow' ? this.#predicate(argument) : this.value(argument);
  }

  #predicate(arrow: ArrowExpression): PredicateArg {
    // Capture the scope now, because the predicate may be called after the evaluator has left this scope.
    const outer = this.#parameter;
    const test = (value: Value): Value => {
      const before = this.#parameter;
      this.#parameter = { name: arrow.parameter, value, outer };
      const result = this.value(arrow.body);
      this.#parameter = before;
      return result;
    };
    const testAlone = (value: Value): Value => {
      const alone = new Evaluator(this.#vocabulary, CLOSED_BUDGET);
      alone.#parameter = { name: arrow.parameter, value, outer: null };
      const result = alone.value(arrow.body);
      this.#charge(arrow, (CLOSED_BUDGET - alone.#stepsLeft) * CLOSED_STEP_COST);
      return result;
    };
    return { closed: arrow.closed, site: arrow, test, testAlone };
  }

  #method(node: Expression & { type: 'method' }): Value {
    const target = this.#chargeFor(node, this.value(node.of));
    if (target === null) return null;
    const args = node.args.map((argument) => this.#argument(argument));
    const [first] = args;
    if (typeof target === 'string') return this.#textMethod(node, target, first);
    if (!isList(target))
      throw new ExpressionError(node, {
        type: 'not-a-list',
        method: node.name,
        found: kindOf(target),
      });
    if (isPredicate(first)) return this.#listWithPredicate(node, target, first);
    const plain: Value = first ?? null;
    switch (node.name) {
      case 'includes':
        return target.some((item) => this.#equals(item, plain));
      case 'at':
        return typeof plain === 'number'
          ? (target.at(plain) ?? null)
          : this.#wrongArgument(node, 'number');
      case 'slice':
        return this.#slice(node, target, args);
      case 'join':
        return this.#join(node, target, typeof plain === 'string' ? plain : ',');
      case 'sort':
        return sorted(target, (item) => this.#number(item));
      default:
        return this.#wrongArgument(node, 'predicate');
    }
  }

  #join(node: Expression, list: readonly Value[], separator: string): string {
    const parts = list.map((item) => JOINED[kindOf(item)] ?? `${item as string | number}`);
    // Check the length first, because the JavaScript engine throws if a string exceeds its maximum length.
    this.#checkLength(
      node,
      parts.reduce((sum, part) => sum + part.length + separator.length, 0),
    );
    return this.#text(node, parts.join(separator));
  }

  #text(node: Expression, text: string): string {
    this.#checkLength(node, text.length);
    this.#chargeFor(node, text);
    return text;
  }

  #checkLength(node: Expression, length: number): void {
    if (length > LONGEST_TEXT) throw new ExpressionError(node, { type: 'text-too-long' });
  }

  #slice(node: Expression, list: readonly Value[], args: readonly CallArgument[]): Value {
    const [from, to = null] = args as readonly Value[];
    if (typeof from !== 'number' || (to !== null && typeof to !== 'number'))
      return this.#wrongArgument(node, 'numbers');
    return to === null ? list.slice(from) : list.slice(from, to);
  }

  #listWithPredicate(
    node: Expression & { type: 'method' },
    list: readonly Value[],
    predicate: PredicateArg,
  ): Value {
    const holds = (item: Value) => isTrue(predicate.test(item));
    switch (node.name satisfies MethodName) {
      case 'every':
        return list.every(holds);
      case 'some':
        return list.some(holds);
      case 'filter':
        return list.filter(holds);
      case 'map':
        return list.map((item) => predicate.test(item));
      case 'find':
        return list.find(holds) ?? null;
      case 'sort':
        return sorted(list, (item) => this.#number(predicate.test(item)));
      default:
        return this.#wrongArgument(node, 'value');
    }
  }

  #textMethod(
    node: Expression & { type: 'method' },
    text: string,
    first: CallArgument | undefined,
  ): Value {
    if (node.name === 'includes' && typeof first === 'string') return text.includes(first);
    if (node.name === 'at' && typeof first === 'number') return text.at(first) ?? null;
    throw new ExpressionError(node, { type: 'not-a-list', method: node.name, found: 'text' });
  }

  #wrongArgument(node: Expression, wanted: ExpectedArgument): never {
    throw new ExpressionError(node, { type: 'wrong-argument', wanted });
  }
}

function memberOf(target: Value, field: string): Value {
  if (target === null) return null;
  if (typeof target === 'string' || isList(target)) {
    if (field === 'length') return target.length;
    return isList(target) && /^\d+$/.test(field) ? (target[Number(field)] ?? null) : null;
  }
  return typeof target === 'object' && Object.hasOwn(target, field)
    ? (target[field] ?? null)
    : null;
}

const isList = (value: Value): value is readonly Value[] => Array.isArray(value);
const isText = (value: Value): value is string | number =>
  typeof value === 'string' || typeof value === 'number';
const isComparison = (operator: BinaryOperator) =>
  operator === '<' || operator === '<=' || operator === '>' || operator === '>=';

const NUMERIC_OPERATORS = {
  '<': (left, right) => left < right,
  '<=': (left, right) => left <= right,
  '>': (left, right) => left > right,
  '>=': (left, right) => left >= right,
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => (right === 0 ? null : left / right),
  '%': (left, right) => (right === 0 ? null : left % right),
} satisfies Record<string, (left: number, right: number) => Value>;

/** A stable sort by a number or string key. Items with any other key go last. */
function sorted(list: readonly Value[], key: (item: Value) => Value): Value[] {
  const keyed = list.map((item) => ({ item, key: key(item) }));
  const rank = (value: Value) =>
    typeof value === 'number' ? 0 : typeof value === 'string' ? 1 : 2;
  keyed.sort((a, b) => {
    const ranks = rank(a.key) - rank(b.key);
    if (ranks !== 0 || rank(a.key) === 2) return ranks;
    const x = a.key as number | string;
    const y = b.key as number | string;
    return x < y ? -1 : x > y ? 1 : 0;
  });
  return keyed.map(({ item }) => item);
}

function kindOf(value: Value): ValueKind {
  if (value === null) return 'nothing';
  if (Array.isArray(value)) return 'list';
  if (typeof value === 'string') return 'text';
  if (typeof value === 'number') return 'number';
  return typeof value === 'boolean' ? 'boolean' : 'record';
}
