// Parses an expression, and reports the position of any error that can be found without running it: an unknown name, a
// wrong number of arguments, an assignment, or a misplaced arrow function.

import { closestWord } from './closest-word.ts';
import {
  catchProblem,
  ExpressionError,
  METHODS,
  type ArgumentNode,
  type ArrowExpression,
  type BinaryOperator,
  type Expression,
  type ExpressionFailure,
  type MethodName,
  type Vocabulary,
} from './expression.ts';
import type { MissingPunctuation, Mistake } from './expression-mistake.ts';
import { readTokens, type ExpressionToken } from './expression-tokens.ts';
import { memoizeByText } from './memoize.ts';

export type ParseResult =
  | { readonly ok: true; readonly expression: Expression }
  | ExpressionFailure;

export const MAX_EXPRESSION_LENGTH = 4000;
const MAX_DEPTH = 100;

/** Memoized, because the runs of an experiment parse the same few expressions repeatedly. */
const tokensOf = memoizeByText(readTokens);

/** Parses `text`, accepting only the names and functions in `vocabulary`. */
export function parseExpression(text: string, vocabulary: Vocabulary): ParseResult {
  if (text.length > MAX_EXPRESSION_LENGTH) {
    const mistake: Mistake = { type: 'too-long', limit: MAX_EXPRESSION_LENGTH };
    return { ok: false, problem: { from: MAX_EXPRESSION_LENGTH, to: text.length, mistake } };
  }
  const tokens = tokensOf(text);
  if (!tokens.ok) return tokens;
  const parser = new Parser(tokens.tokens, vocabulary);
  return catchProblem(() => ({ ok: true, expression: parser.parse() }));
}

/** Binary operators by precedence, lowest first. */
const PRECEDENCE: readonly (readonly BinaryOperator[])[] = [
  ['??'],
  ['||'],
  ['&&'],
  ['==', '!='],
  ['<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];

/** Keyword operators from other languages, and their equivalents here. */
const KEYWORDS: Readonly<Record<string, string>> = { not: '!', and: '&&', or: '||', is: '==' };

function wrongSign(written: string): Mistake | null {
  const meant = Object.hasOwn(KEYWORDS, written) ? KEYWORDS[written] : undefined;
  return meant === undefined ? null : { type: 'wrong-sign', written, meant };
}

const LITERALS: Readonly<Record<string, null | boolean>> = { null: null, true: true, false: false };

class Parser {
  readonly #tokens: readonly ExpressionToken[];
  readonly #vocabulary: Vocabulary;
  #next = 0;
  #depth = 0;
  /** The enclosing arrow functions. Each is `closed` as long as it uses nothing but its own parameter. */
  readonly #arrows: { parameter: string; closed: boolean }[] = [];

  constructor(tokens: readonly ExpressionToken[], vocabulary: Vocabulary) {
    this.#tokens = tokens;
    this.#vocabulary = vocabulary;
  }

  parse(): Expression {
    if (this.#peek().type === 'end') throw new ExpressionError(this.#peek(), { type: 'empty' });
    const expression = this.#expression();
    const rest = this.#peek();
    if (rest.type !== 'end') throw new ExpressionError(rest, strayMistake(rest));
    return expression;
  }

  #peek(): ExpressionToken {
    return this.#tokens[this.#next] as ExpressionToken;
  }

  #take(): ExpressionToken {
    const token = this.#peek();
    if (token.type !== 'end') this.#next++;
    return token;
  }

  #isSign(text: string): boolean {
    const token = this.#peek();
    return token.type === 'sign' && token.text === text;
  }

  #expect(text: string, sign: MissingPunctuation): ExpressionToken {
    if (!this.#isSign(text))
      throw new ExpressionError(this.#peek(), { type: 'missing-sign', sign });
    return this.#take();
  }

  /** expression = binary [ "?" expression ":" expression ] */
  #expression(): Expression {
    if (++this.#depth > MAX_DEPTH) throw new ExpressionError(this.#peek(), { type: 'too-deep' });
    const condition = this.#binary(0);
    if (!this.#isSign('?')) {
      this.#depth--;
      return condition;
    }
    this.#take();
    const then = this.#expression();
    this.#expect(':', 'choice-colon');
    const otherwise = this.#expression();
    this.#depth--;
    return { type: 'choice', condition, then, otherwise, from: condition.from, to: otherwise.to };
  }

  #binary(level: number): Expression {
    const operators = PRECEDENCE[level];
    if (operators === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    for (;;) {
      const token = this.#peek();
      const operator =
        token.type === 'sign' ? operators.find((sign) => sign === token.text) : undefined;
      if (operator === undefined) return left;
      this.#take();
      const right = this.#binary(level + 1);
      left = { type: 'binary', operator, left, right, from: left.from, to: right.to };
    }
  }

  #unary(): Expression {
    const token = this.#peek();
    if (token.type !== 'sign' || (token.text !== '!' && token.text !== '-')) return this.#postfix();
    if (++this.#depth > MAX_DEPTH) throw new ExpressionError(token, { type: 'too-deep' });
    this.#take();
    const operand = this.#unary();
    this.#depth--;
    return { type: 'unary', operator: token.text, operand, from: token.from, to: operand.to };
  }

  #postfix(): Expression {
    let target = this.#primary();
    for (;;) {
      if (this.#isSign('.')) target = this.#member(target);
      else if (this.#isSign('[')) target = this.#bracket(target);
      else if (this.#isSign('(')) throw new ExpressionError(this.#peek(), { type: 'not-callable' });
      else return target;
    }
  }

  #member(of: Expression): Expression {
    this.#take();
    const field = this.#take();
    if (field.type !== 'word') throw new ExpressionError(field, { type: 'missing-field' });
    if (!this.#isSign('('))
      return { type: 'member', of, field: field.text, from: of.from, to: field.to };
    const { args, to } = this.#args();
    if (!Object.hasOwn(METHODS, field.text))
      throw new ExpressionError(field, unknownMethod(field.text));
    const name = field.text as MethodName;
    const min = METHODS[name];
    const max = name === 'slice' ? 2 : 1;
    if (args.length < min || args.length > max)
      throw new ExpressionError(field, { type: 'argument-count', name, min, max, usage: null });
    return { type: 'method', of, name, args, from: of.from, to };
  }

  #bracket(of: Expression): Expression {
    this.#take();
    const index = this.#take();
    if (index.type !== 'number' && index.type !== 'text')
      throw new ExpressionError(index, { type: 'bad-index' });
    const end = this.#expect(']', 'index-bracket');
    return { type: 'member', of, field: String(index.value), from: of.from, to: end.to };
  }

  #primary(): Expression {
    const token = this.#take();
    const { from, to } = token;
    switch (token.type) {
      case 'number':
      case 'text':
        return { type: 'literal', value: token.value, from, to };
      case 'word':
        return this.#word(token);
      case 'end':
        throw new ExpressionError(token, { type: 'incomplete' });
      case 'sign':
        break;
    }
    if (token.text === '(') {
      const inner = this.#expression();
      this.#expect(')', 'parenthesis');
      return inner;
    }
    if (token.text === '[') return this.#list(token);
    throw new ExpressionError(token, strayMistake(token));
  }

  #list(open: ExpressionToken): Expression {
    const items: Expression[] = [];
    while (!this.#isSign(']')) {
      if (this.#peek().type === 'end') this.#expect(']', 'list-bracket');
      if (items.length > 0) this.#expect(',', 'item-comma');
      items.push(this.#expression());
    }
    return { type: 'list', items, from: open.from, to: this.#take().to };
  }

  #word(token: ExpressionToken & { type: 'word' }): Expression {
    const { text, from, to } = token;
    if (Object.hasOwn(LITERALS, text))
      return { type: 'literal', value: LITERALS[text] as null | boolean, from, to };
    if (this.#isSign('=>')) throw new ExpressionError(token, { type: 'loose-predicate' });
    if (this.#isSign('(')) return this.#call(token);
    const depth = this.#arrows.findLastIndex((arrow) => arrow.parameter === text);
    if (depth >= 0) {
      // Any arrow function nested inside the one that declares this parameter now depends on an outer variable.
      for (const arrow of this.#arrows.slice(depth + 1)) arrow.closed = false;
      return { type: 'name', name: text, from, to };
    }
    for (const arrow of this.#arrows) arrow.closed = false;
    if (Object.hasOwn(this.#vocabulary.names, text)) return { type: 'name', name: text, from, to };
    throw new ExpressionError(token, this.#unknownName(text));
  }

  #call(token: ExpressionToken & { type: 'word' }): Expression {
    for (const arrow of this.#arrows) arrow.closed = false;
    const { text: name, from } = token;
    const { functions } = this.#vocabulary;
    if (!Object.hasOwn(functions, name)) throw new ExpressionError(token, this.#unknownName(name));
    const { min, max, usage } = functions[name]!;
    const { args, to } = this.#args();
    if (args.length < min || args.length > max)
      throw new ExpressionError(token, { type: 'argument-count', name, min, max, usage });
    return { type: 'call', name, args, from, to };
  }

  #args(): { args: ArgumentNode[]; to: number } {
    this.#take();
    const args: ArgumentNode[] = [];
    while (!this.#isSign(')')) {
      if (this.#peek().type === 'end') this.#expect(')', 'parenthesis');
      if (args.length > 0) this.#expect(',', 'argument-comma');
      args.push(this.#argument());
    }
    return { args, to: this.#take().to };
  }

  /** An expression, or `name => expression`, or `(name) => expression`. */
  #argument(): ArgumentNode {
    const at = this.#next;
    const is = (k: number, type: ExpressionToken['type'], text?: string) => {
      const token = this.#tokens[at + k];
      return token?.type === type && (text === undefined || token.text === text);
    };
    if (is(0, 'word') && is(1, 'sign', '=>')) return this.#arrow(at, 2);
    if (is(0, 'sign', '(') && is(1, 'word') && is(2, 'sign', ')') && is(3, 'sign', '=>'))
      return this.#arrow(at + 1, 4);
    return this.#expression();
  }

  /** Parses an arrow function. `at` is the parameter's token index, and `tokens` is the token count before the body. */
  #arrow(at: number, tokens: number): ArrowExpression {
    const { text: parameter, from } = this.#tokens[at] as ExpressionToken;
    this.#next += tokens;
    const arrow = { parameter, closed: true };
    this.#arrows.push(arrow);
    const body = this.#expression();
    this.#arrows.pop();
    return { type: 'arrow', parameter, body, closed: arrow.closed, from, to: body.to };
  }

  /** Whether the word that was just read is the first argument of a call. */
  #isArgument(): boolean {
    const [callee, bracket] = this.#tokens.slice(Math.max(0, this.#next - 3), this.#next - 1);
    return callee?.type === 'word' && bracket?.type === 'sign' && bracket.text === '(';
  }

  #unknownName(name: string): Mistake {
    const { names, functions } = this.#vocabulary;
    if (Object.hasOwn(names, name)) return { type: 'value-called', name };
    if (Object.hasOwn(functions, name))
      return { type: 'function-not-called', name, usage: functions[name]!.usage };
    const sign = wrongSign(name);
    if (sign !== null) return sign;
    const known = [...Object.keys(names), ...Object.keys(functions)];
    const near = closestWord(name, known);
    if (/^[a-z]+\d+$/.test(name) || (this.#isArgument() && near === null))
      return { type: 'unquoted-name', name };
    return { type: 'unknown-name', name, known, near };
  }
}

function unknownMethod(name: string): Mistake {
  const known = Object.keys(METHODS);
  return { type: 'unknown-method', name, known, near: closestWord(name, known) };
}

function strayMistake(token: ExpressionToken): Mistake {
  if (token.type === 'end') return { type: 'incomplete' };
  if (token.type === 'text') return { type: 'misplaced', text: `'${token.value}'` };
  if (token.text === '=') return { type: 'assignment' };
  return wrongSign(token.text) ?? { type: 'misplaced', text: token.text };
}
