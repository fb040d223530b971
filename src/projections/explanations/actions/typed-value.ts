// Decides what the text in a step's value prompt means. The Transactions tab and a schedule's + Step both ask here.

import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import { toHalfWidth } from '../../../base/full-width.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { RELATIVE_VALUE } from './offer.ts';

export type TypedValue = Readonly<
  | { type: 'value'; value: Bytes }
  /** A whole number to add to the value that the transaction last read or wrote. */
  | { type: 'change'; by: number }
  /** Any other arithmetic. If it begins with an operator, as `*1.1` does, it applies to that same value. */
  | { type: 'formula'; formula: string; isRelative: boolean }
>;

export interface ValueContext {
  /** The keys that a formula can name. */
  readonly keys: readonly Bytes[];
  /** False for an insert or a start value, which has no earlier value. There, `-5` is a number. */
  readonly canChange: boolean;
}

const NUMBER = /^[+-]?\d+(?:\.\d+)?$/;
const ARITHMETIC = /^[\p{L}\p{N}_.,%()*/+-]+$/u;
const OPERATOR = /[*/+-]/;
const NAMES = /(?<![\p{L}\p{N}_])[\p{L}_][\p{L}\p{N}_]*/gu;

/** Removes spaces, and replaces the signs and digits of input methods and typeset text with those of a keyboard. */
const compact = (typed: string): string =>
  toHalfWidth(typed)
    .replace(/[−–—]/g, '-')
    .replaceAll('×', '*')
    .replaceAll('÷', '/')
    .replace(/\s/g, '');

/** Reads a typed value. An equals sign before a number or a formula writes what follows it as it is. */
export function readTypedValue(typed: string, context: ValueContext): TypedValue {
  const [, rest] = /^[=＝]\s*(.+)$/s.exec(typed) ?? [];
  // Look past all the equals signs, so that `==5` writes `=5`, while `=hello` stays as it was typed.
  const bare = typed.replace(/^[=＝\s]+/, '');
  if (
    rest === undefined ||
    (!NUMBER.test(compact(bare)) && isLiteral(bare, readBare(bare, context)))
  )
    return readBare(typed, context);
  const isSigned = /^-\d+(?:\.\d+)?$/.test(compact(rest));
  return { type: 'value', value: isSigned ? compact(rest) : bytesOfPrintable(rest) };
}

function readBare(typed: string, context: ValueContext): TypedValue {
  const text = compact(typed);
  if (context.canChange && RELATIVE_VALUE.test(text)) return { type: 'change', by: Number(text) };
  const isRelative = context.canChange && OPERATOR.test(text.charAt(0));
  const names = text.match(NAMES) ?? [];
  const isOverKeys =
    ARITHMETIC.test(text) &&
    OPERATOR.test(text) &&
    names.length > 0 &&
    names.every((name) => context.keys.includes(bytesOf(name)));
  // A mistyped change such as `+1O` counts as a formula too, so that it is refused and not written as text.
  if (isOverKeys || (isRelative && /^[*/+(.-]+\d/.test(text)))
    return { type: 'formula', formula: text, isRelative };
  const isNumber = NUMBER.test(text) && !/\d\s+\d/.test(toHalfWidth(typed));
  return { type: 'value', value: isNumber ? text.replace(/^\+/, '') : bytesOfPrintable(typed) };
}

const isLiteral = (typed: string, read: TypedValue): boolean =>
  read.type === 'value' && read.value === bytesOfPrintable(typed);

/** Returns the text that `readTypedValue` reads as this value. */
export function typedFormOf(value: Bytes, context: ValueContext): string {
  const text = printable(value);
  return isLiteral(text, readTypedValue(text, context)) ? text : `=${text}`;
}
