// Evaluates an expression tree within a step budget, looking up names and functions in a `Vocabulary`. Missing values are
// null, and null propagates through member access and arithmetic, so a condition about something that does not exist yet
// is simply not met.

import { assertNever } from './assert.ts';
import {
  BadArgument,
  type ArgumentNode,
  type ArrowExpression,
  type BinaryOperator,
  type CallArgument,
  type Expression,
  type ExpressionProblem,
  type MethodName,
  type PredicateArg,
  type Value,
  type Vocabulary,
  isPredicate,
} from './expression.ts';
import type { Mistake, ValueKind, ExpectedArgument } from './expression-mistake.ts';

/** The step limit for one evaluation. Visiting a node costs one step. */
export const BUDGET = 10_000;
/**
 * The step limit for testing one value with a closed predicate (one that depends only on its parameter). Each value is
 * tested only once, so these steps are charged at a discount.
 */
const BUDGET_ALONE = 200;
const COST_ALONE = 1 / 1000;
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

export type EvaluateResult =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly problem: ExpressionProblem };

export function evaluate(
  expression: Expression,
  vocabulary: Vocabulary,
  budget: number = BUDGET,
): EvaluateResult {
  try {
    return { ok: true, value: new Evaluator(vocabulary, budget).value(expression) };
  } catch (thrown) {
    if (thrown instanceof EvaluationError) return { ok: false, problem: thrown.problem };
    throw thrown;
  }
}

/** Follows JavaScript: null, false, 0 and the empty string are falsy. */
export const isTrue = (value: Value): boolean => Boolean(value);

/** Thrown to abort an evaluation. It is always caught within this file. */
class EvaluationError extends Error {
  readonly problem: ExpressionProblem;

  constructor(at: Expression | ArrowExpression, mistake: Mistake) {
    super(mistake.type);
    this.problem = { from: at.from, to: at.to, mistake };
  }
}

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
      throw new EvaluationError(at, { type: 'too-many-steps', limit: this.#budget });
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
    const operand = this.value(node.operand);
    if (node.operator === '!') return !isTrue(operand);
    if (operand === null) return null;
    if (typeof operand !== 'number')
      throw new EvaluationError(node, { type: 'cannot-negate', operand: kindOf(operand) });
    return -operand;
  }

  #binary(node: Expression & { type: 'binary' }): Value {
    const left = this.value(node.left);
    if (node.operator === '&&') return isTrue(left) ? this.value(node.right) : left;
    if (node.operator === '||') return isTrue(left) ? left : this.value(node.right);
    if (node.operator === '??') return left ?? this.value(node.right);
    const right = this.value(node.right);
    if (node.operator === '==') return left === right;
    if (node.operator === '!=') return left !== right;
    if (left === null || right === null) return isOrder(node.operator) ? false : null;
    if (typeof left === 'number' && typeof right === 'number')
      return compute(node.operator, left, right);
    if (typeof left === 'string' && typeof right === 'string' && isOrder(node.operator))
      return compute(node.operator, left < right ? -1 : left > right ? 1 : 0, 0);
    if (node.operator === '+' && isText(left) && isText(right))
      return this.#text(node, `${left}${right}`);
    throw new EvaluationError(node, {
      type: 'bad-operands',
      operator: node.operator,
      left: kindOf(left),
      right: kindOf(right),
    });
  }

  #call(node: Expression & { type: 'call' }): Value {
    const known = this.#vocabulary.functions[node.name];
    if (known === undefined)
      throw new EvaluationError(node, { type: 'unknown-function', name: node.name });
    const args = node.args.map((argument) => this.#argument(argument));
    for (const given of args) if (Array.isArray(given)) this.#chargeFor(node, given);
    try {
      return this.#chargeFor(node, known.call(args));
    } catch (thrown) {
      if (thrown instanceof BadArgument)
        throw new EvaluationError(node, { type: 'refused-arguments', sentence: thrown.message });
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
      const alone = new Evaluator(this.#vocabulary, BUDGET_ALONE);
      alone.#parameter = { name: arrow.parameter, value, outer: null };
      const result = alone.value(arrow.body);
      this.#charge(arrow, (BUDGET_ALONE - alone.#stepsLeft) * COST_ALONE);
      return result;
    };
    return { closed: arrow.closed, site: arrow, test, testAlone };
  }

  #method(node: Expression & { type: 'method' }): Value {
    const of = this.#chargeFor(node, this.value(node.of));
    if (of === null) return null;
    const args = node.args.map((argument) => this.#argument(argument));
    const [first] = args;
    if (typeof of === 'string') return this.#textMethod(node, of, first);
    if (!isList(of))
      throw new EvaluationError(node, { type: 'not-a-list', method: node.name, found: kindOf(of) });
    if (isPredicate(first)) return this.#listWithPredicate(node, of, first);
    const plain: Value = first ?? null;
    switch (node.name) {
      case 'includes':
        return of.includes(plain);
      case 'at':
        return typeof plain === 'number'
          ? (of.at(plain) ?? null)
          : this.#wrongArgument(node, 'number');
      case 'slice':
        return this.#slice(node, of, args);
      case 'join':
        return this.#join(node, of, typeof plain === 'string' ? plain : ',');
      case 'sort':
        return sorted(of, (item) => item);
      default:
        return this.#wrongArgument(node, 'predicate');
    }
  }

  #join(node: Expression, of: readonly Value[], between: string): string {
    const parts = of.map((item) => JOINED[kindOf(item)] ?? `${item as string | number}`);
    // Check the length first, because the JavaScript engine throws if a string exceeds its maximum length.
    this.#checkLength(
      node,
      parts.reduce((sum, part) => sum + part.length + between.length, 0),
    );
    return this.#text(node, parts.join(between));
  }

  #text(node: Expression, text: string): string {
    this.#checkLength(node, text.length);
    this.#chargeFor(node, text);
    return text;
  }

  #checkLength(node: Expression, length: number): void {
    if (length > LONGEST_TEXT) throw new EvaluationError(node, { type: 'text-too-long' });
  }

  #slice(node: Expression, of: readonly Value[], args: readonly CallArgument[]): Value {
    const [from, to = null] = args as readonly Value[];
    if (typeof from !== 'number' || (to !== null && typeof to !== 'number'))
      return this.#wrongArgument(node, 'numbers');
    return to === null ? of.slice(from) : of.slice(from, to);
  }

  #listWithPredicate(
    node: Expression & { type: 'method' },
    of: readonly Value[],
    predicate: PredicateArg,
  ): Value {
    const holds = (item: Value) => isTrue(predicate.test(item));
    switch (node.name satisfies MethodName) {
      case 'every':
        return of.every(holds);
      case 'some':
        return of.some(holds);
      case 'filter':
        return of.filter(holds);
      case 'map':
        return of.map((item) => predicate.test(item));
      case 'find':
        return of.find(holds) ?? null;
      case 'sort':
        return sorted(of, (item) => predicate.test(item));
      default:
        return this.#wrongArgument(node, 'value');
    }
  }

  #textMethod(
    node: Expression & { type: 'method' },
    of: string,
    first: CallArgument | undefined,
  ): Value {
    if (node.name === 'includes' && typeof first === 'string') return of.includes(first);
    if (node.name === 'at' && typeof first === 'number') return of.at(first) ?? null;
    throw new EvaluationError(node, { type: 'not-a-list', method: node.name, found: 'text' });
  }

  #wrongArgument(node: Expression, wanted: ExpectedArgument): never {
    throw new EvaluationError(node, { type: 'wrong-argument', wanted });
  }
}

function memberOf(of: Value, field: string): Value {
  if (of === null) return null;
  if (typeof of === 'string' || isList(of)) {
    if (field === 'length') return of.length;
    return isList(of) && /^\d+$/.test(field) ? (of[Number(field)] ?? null) : null;
  }
  return typeof of === 'object' && Object.hasOwn(of, field) ? (of[field] ?? null) : null;
}

const isList = (value: Value): value is readonly Value[] => Array.isArray(value);
const isText = (value: Value): value is string | number =>
  typeof value === 'string' || typeof value === 'number';
const isOrder = (operator: BinaryOperator) =>
  operator === '<' || operator === '<=' || operator === '>' || operator === '>=';

function compute(operator: BinaryOperator, left: number, right: number): Value {
  switch (operator) {
    case '<':
      return left < right;
    case '<=':
      return left <= right;
    case '>':
      return left > right;
    case '>=':
      return left >= right;
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return right === 0 ? null : left / right;
    case '%':
      return right === 0 ? null : left % right;
    default:
      return null;
  }
}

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
  switch (typeof value) {
    case 'string':
      return 'text';
    case 'number':
      return 'number';
    case 'boolean':
      return 'boolean';
    default:
      return 'record';
  }
}
