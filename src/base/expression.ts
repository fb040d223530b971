// Defines the expression language for conditions and goals, a subset of JavaScript with its own syntax tree and
// interpreter. An expression cannot loop forever, modify anything, or call anything but the functions supplied in a
// `Vocabulary`, so untrusted expressions are safe to run.

import type { Mistake } from './expression-mistake.ts';

/** A value in an expression. Missing values are null. A record's members are its own properties. */
export type Value =
  | null
  | boolean
  | number
  | string
  | readonly Value[]
  | { readonly [field: string]: Value };

/** The characters of an expression from `from` up to but not including `to`. */
export interface SourceSpan {
  readonly from: number;
  readonly to: number;
}

export interface ExpressionProblem extends SourceSpan {
  readonly mistake: Mistake;
}

export interface ExpressionFailure {
  readonly ok: false;
  readonly problem: ExpressionProblem;
}

/** Thrown to abort parsing, type checking or evaluation. `catchProblem` turns it into a result. */
export class ExpressionError extends Error {
  readonly problem: ExpressionProblem;

  constructor({ from, to }: SourceSpan, mistake: Mistake) {
    super(mistake.type);
    this.problem = { from, to, mistake };
  }
}

export function catchProblem<Result>(run: () => Result): Result | ExpressionFailure {
  try {
    return run();
  } catch (thrown) {
    if (thrown instanceof ExpressionError) return { ok: false, problem: thrown.problem };
    throw thrown;
  }
}

export type UnaryOperator = '!' | '-';
export type BinaryOperator =
  | '=='
  | '!='
  | '<'
  | '<='
  | '>'
  | '>='
  | '+'
  | '-'
  | '*'
  | '/'
  | '%'
  | '&&'
  | '||'
  | '??';

export type Expression = SourceSpan &
  (
    | { readonly type: 'literal'; readonly value: null | boolean | number | string }
    | { readonly type: 'list'; readonly items: readonly Expression[] }
    | { readonly type: 'name'; readonly name: string }
    | { readonly type: 'member'; readonly of: Expression; readonly field: string }
    | { readonly type: 'call'; readonly name: string; readonly args: readonly ArgumentNode[] }
    | {
        readonly type: 'method';
        readonly of: Expression;
        readonly name: MethodName;
        readonly args: readonly ArgumentNode[];
      }
    | { readonly type: 'unary'; readonly operator: UnaryOperator; readonly operand: Expression }
    | {
        readonly type: 'binary';
        readonly operator: BinaryOperator;
        readonly left: Expression;
        readonly right: Expression;
      }
    | {
        readonly type: 'choice';
        readonly condition: Expression;
        readonly then: Expression;
        readonly otherwise: Expression;
      }
  );

/** `entry => entry.term > 5`. Allowed only as the argument of a function that takes a predicate. */
export interface ArrowExpression extends SourceSpan {
  readonly type: 'arrow';
  readonly parameter: string;
  readonly body: Expression;
  /** Whether the body depends only on the parameter, and uses no name or function from the vocabulary. */
  readonly closed: boolean;
}

export type ArgumentNode = Expression | ArrowExpression;

/** The list methods, each with its minimum number of arguments. `at` and `includes` also work on strings. */
export const METHODS = {
  every: 1,
  some: 1,
  filter: 1,
  map: 1,
  find: 1,
  sort: 0,
  includes: 1,
  at: 1,
  slice: 1,
  join: 0,
} as const;
export type MethodName = keyof typeof METHODS;

/** An arrow function, as it is passed to the vocabulary's functions. */
export interface PredicateArg {
  readonly closed: boolean;
  /** The arrow function's syntax node. Its identity is stable, so it can be used as a cache key. */
  readonly site: ArrowExpression;
  test(value: Value): Value;
  /** Like `test`, but with a small separate budget, for callers that test many values once each. Only for closed predicates. */
  testAlone(value: Value): Value;
}

export type CallArgument = Value | PredicateArg;

export const isPredicate = (value: CallArgument | undefined): value is PredicateArg =>
  typeof value === 'object' && value !== null && typeof (value as PredicateArg).test === 'function';

export interface VocabularyFunction {
  /** Set if the arguments are numbers or lists of numbers, which `readsNumbers` then also applies to. */
  readonly takesNumbers?: true;
  /** The call signature shown in messages and help, such as `region(id)`. */
  readonly usage: string;
  readonly min: number;
  readonly max: number;
  /** Throws `BadArgument` if the arguments are invalid. */
  call(args: readonly CallArgument[]): Value;
  /** Suggests a correction for the first argument when the call returns a falsy value. */
  readonly instead?: (given: Value) => { readonly text: string; readonly value: string } | null;
}

/** The names and functions that a higher layer makes available to expressions. */
export interface Vocabulary {
  readonly names: Readonly<Record<string, () => Value>>;
  readonly functions: Readonly<Record<string, VocabularyFunction>>;
  /** Whether a text that spells a number counts as that number. The default is false. */
  readonly readsNumbers?: () => boolean;
}

/** A number has at most 15 digits before its point, so that it is exact. */
const SPELLED_NUMBER = /^-?\d{1,15}(?:\.\d+)?$/;

/** Returns the number that a text spells. Any other value is returned as it is. */
export const asNumber = <Given>(value: Given): Given | number =>
  typeof value === 'string' && SPELLED_NUMBER.test(value) ? Number(value) : value;

/** Thrown when a vocabulary function rejects its arguments. The message is already in the user's language. */
export class BadArgument extends Error {
  override readonly name = 'BadArgument';
}
