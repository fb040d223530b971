// The tokenizer for expressions: names, numbers, strings and operators, each with its position.

import type { ExpressionFailure, ExpressionProblem, SourceSpan } from './expression.ts';
import { toHalfWidth } from './full-width.ts';

export type ExpressionToken = SourceSpan &
  (
    | { readonly type: 'word'; readonly text: string }
    | { readonly type: 'number'; readonly text: string; readonly value: number }
    | { readonly type: 'text'; readonly text: string; readonly value: string }
    | { readonly type: 'sign'; readonly text: string }
    | { readonly type: 'end'; readonly text: string }
  );

export type TokenizeResult =
  | { readonly ok: true; readonly tokens: readonly ExpressionToken[] }
  | ExpressionFailure;

/** Longest first. `===` and `!==` are read as `==` and `!=`, which are strict here. */
const SIGNS = [
  '===',
  '!==',
  '==',
  '!=',
  '<=',
  '>=',
  '&&',
  '||',
  '??',
  '=>',
  '<',
  '>',
  '+',
  '-',
  '*',
  '/',
  '%',
  '!',
  '?',
  ':',
  '.',
  ',',
  '(',
  ')',
  '[',
  ']',
  '=',
];
const LONGEST_SIGN = 3;
const ALIASES: Readonly<Record<string, string>> = { '===': '==', '!==': '!=' };
/** Characters that word processors, papers and input methods use in place of ASCII operators and quotes. */
const TYPESET: Readonly<Record<string, string>> = {
  '–': '-',
  '—': '-',
  '−': '-',
  '×': '*',
  '÷': '/',
  '≤': '<=',
  '≥': '>=',
  '≠': '!=',
  '∧': '&&',
  '∨': '||',
  '¬': '!',
  '＇': "'",
  '＂': '"',
  '「': "'",
  '」': "'",
};
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  '\\': '\\',
  "'": "'",
  '"': '"',
};

const SPACE = /\s+/y;
const WORD = /[A-Za-z_$][A-Za-z0-9_$]*/y;
const NUMBER = /(?:\d+\.\d+|\d+)(?![A-Za-z_$\d]|\.\d)/y;

export function readTokens(text: string): TokenizeResult {
  const tokens: ExpressionToken[] = [];
  // Outside quotes, full-width punctuation and digits are treated as their ASCII equivalents.
  const plain = toHalfWidth(text);
  let at = 0;
  const match = (pattern: RegExp): string | null => {
    pattern.lastIndex = at;
    return pattern.exec(plain)?.[0] ?? null;
  };
  while (at < text.length) {
    const space = match(SPACE);
    if (space !== null) {
      at += space.length;
      continue;
    }
    const token = nextToken(text, at, match);
    if ('mistake' in token) return { ok: false, problem: token };
    tokens.push(token);
    at = token.to;
  }
  tokens.push({ type: 'end', text: '', from: text.length, to: text.length });
  return { ok: true, tokens };
}

function nextToken(
  text: string,
  from: number,
  match: (pattern: RegExp) => string | null,
): ExpressionToken | ExpressionProblem {
  const word = match(WORD);
  if (word !== null) {
    const span = { from, to: from + word.length };
    const typed = text.slice(from, span.to);
    // Reject full-width letters in a name, because code that substitutes values for names needs an exact match.
    return typed === word
      ? { type: 'word', text: word, ...span }
      : { ...span, mistake: { type: 'wrong-sign', written: typed, meant: word } };
  }
  const number = match(NUMBER);
  if (number !== null)
    return { type: 'number', text: number, value: Number(number), from, to: from + number.length };
  const quote = text[from];
  if (quote === "'" || quote === '"') return quoted(text, from, quote);
  if (quote !== undefined && '‘’‚“”„'.includes(quote)) return curly(text, from);
  const ahead = toHalfWidth(text.slice(from, from + LONGEST_SIGN));
  const sign = SIGNS.find((known) => ahead.startsWith(known));
  if (sign !== undefined)
    return { type: 'sign', text: ALIASES[sign] ?? sign, from, to: from + sign.length };
  const written = text.charAt(from);
  const meant = TYPESET[written];
  if (meant !== undefined)
    return { from, to: from + 1, mistake: { type: 'wrong-sign', written, meant } };
  const rest = /^[^\s'"()[\],]+/.exec(text.slice(from))?.[0] ?? written;
  const to = from + rest.length;
  if (/^\d/.test(ahead))
    return { from, to, mistake: { type: 'not-a-number', text: rest, mayBeDuration: true } };
  return { from, to, mistake: { type: 'foreign-text', text: rest } };
}

/**
 * Reads a string in curly quotes. It is an error if they enclose the whole expression, as quotes meant for YAML or a
 * shell would.
 */
function curly(text: string, from: number): ExpressionToken | ExpressionProblem {
  const [all = '', single, double] =
    /^(?:[‘’‚](.*?)[‘’'](?!\p{L})|[“”„](.*?)[“”"])/u.exec(text.slice(from)) ?? [];
  const value = single ?? double;
  if (value !== undefined && all !== text.trim())
    return { type: 'text', text: value, value, from, to: from + all.length };
  return { from, to: from + 1, mistake: { type: 'curly-quotes' } };
}

function quoted(text: string, from: number, quote: string): ExpressionToken | ExpressionProblem {
  let value = '';
  let at = from + 1;
  while (at < text.length) {
    const unit = text[at] as string;
    if (unit === quote) return { type: 'text', text: value, value, from, to: at + 1 };
    if (unit === '\\') {
      const escaped = text[at + 1] ?? '';
      const meant = ESCAPES[escaped];
      if (meant === undefined)
        return { from: at, to: at + 2, mistake: { type: 'bad-escape', escape: `\\${escaped}` } };
      value += meant;
      at += 2;
    } else {
      value += unit;
      at += 1;
    }
  }
  return { from, to: text.length, mistake: { type: 'unclosed-quote', quote } };
}
