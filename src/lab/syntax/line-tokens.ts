// Splits a console line into words with their positions. Quotes join several words, `#` at the start of a word begins a
// comment, and `{ … }` holds an expression.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import { escapeControls } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';

export interface Token {
  readonly type: 'word' | 'quoted' | 'braces';
  /** The text without its quotes or braces, with escapes resolved. */
  readonly text: string;
  /** The text as UTF-8 bytes, with each `\xNN` escape decoded to one byte. */
  readonly bytes: Bytes;
  readonly from: number;
  readonly to: number;
}

/** An error in a line, with its position. The console's parser catches it and returns it as a value. */
export class LineProblem extends Error {
  override readonly name = 'LineProblem';
  readonly from: number | null;
  readonly to: number | null;

  constructor(message: string, place: Pick<Token, 'from' | 'to'> | null = null) {
    // Escape control characters, because the message may quote arbitrary user input.
    super(escapeControls(message));
    this.from = place?.from ?? null;
    this.to = place?.to ?? null;
  }
}

export interface TokenizedLine {
  readonly tokens: readonly Token[];
  /** The line ends in `&`. */
  readonly background: boolean;
}

/** @throws LineProblem for an unclosed quote or brace. */
export function readWords(line: string): TokenizedLine {
  const tokens: Token[] = [];
  let at = 0;
  while (at < line.length) {
    const char = line[at] as string;
    if (/\s/.test(char)) {
      at += 1;
      continue;
    }
    if (char === '#') break;
    const token = tokenAt(line, at, char);
    tokens.push(token);
    at = token.to;
  }
  const last = tokens.at(-1);
  const background = last?.type === 'word' && last.text === '&';
  return { tokens: background ? tokens.slice(0, -1) : tokens, background };
}

function tokenAt(line: string, at: number, firstChar: string): Token {
  if (firstChar === "'" || firstChar === '"') return quoted(line, at, firstChar);
  return firstChar === '{' ? braces(line, at) : word(line, at);
}

function word(line: string, from: number): Token {
  let to = from;
  while (to < line.length && !/\s/.test(line[to] as string)) to += 1;
  const text = line.slice(from, to);
  return { type: 'word', text, bytes: bytesOf(text), from, to };
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '\\': '\\',
  "'": "'",
  '"': '"',
};

function quoted(line: string, from: number, quote: string): Token {
  let bytes: Bytes = '';
  let at = from + 1;
  while (at < line.length && line[at] !== quote) {
    const codePoint = line.codePointAt(at) as number;
    const char = String.fromCodePoint(codePoint);
    if (char !== '\\') {
      bytes += bytesOf(char);
      at += char.length;
      continue;
    }
    const escape = line[at + 1] ?? '';
    const hex = /^x([0-9a-fA-F]{2})/.exec(line.slice(at + 1));
    const unescaped = ESCAPES[escape];
    if (hex !== null) bytes += String.fromCharCode(Number.parseInt(hex[1] as string, 16));
    else if (unescaped === undefined)
      throw new LineProblem(
        t('`{escape}` is not an escape. Use {escapes}, or {byte} for a byte.', {
          escape: `\\${escape}`,
          escapes: Object.keys(ESCAPES)
            .map((each) => `\\${each}`)
            .join(' '),
          byte: '\\x41',
        }),
        { from: at, to: at + 1 + escape.length },
      );
    else bytes += unescaped;
    at += hex === null ? 2 : 4;
  }
  if (at >= line.length) throw unclosedQuote(line, from);
  const next = line[at + 1];
  if (next !== undefined && !/\s/.test(next))
    throw new LineProblem(t('Put a space after the closing quote.'), { from: at + 1, to: at + 2 });
  return { type: 'quoted', text: textOf(bytes), bytes, from, to: at + 1 };
}

const unclosedQuote = (line: string, from: number): LineProblem =>
  new LineProblem(t('The closing {quote} is missing.', { quote: line.charAt(from) }), {
    from,
    to: line.length,
  });

function braces(line: string, from: number): Token {
  let quoteAt: number | null = null;
  for (let at = from + 1; at < line.length; at++) {
    const char = line[at] as string;
    if (quoteAt !== null) {
      if (char === '\\') at += 1;
      else if (char === line[quoteAt]) quoteAt = null;
    } else if (char === "'" || char === '"') {
      quoteAt = at;
    } else if (char === '}') {
      const text = line.slice(from + 1, at);
      return { type: 'braces', text, bytes: bytesOf(text), from, to: at + 1 };
    }
  }
  if (quoteAt !== null) throw unclosedQuote(line, quoteAt);
  throw new LineProblem(t("The closing '}' of this expression is missing."), {
    from,
    to: line.length,
  });
}
