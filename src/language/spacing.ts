// Adjusts the spaces around placeholders in Chinese messages. Translations put a space beside each placeholder, because
// most values are in Latin script. This file removes the space when the value turns out to be Chinese.

import { TYPE, type MessageFormatElement } from '@formatjs/icu-messageformat-parser';
import { IntlMessageFormat } from 'intl-messageformat';
import { FORMATS, type Formatter } from './translate.ts';

const WIDE = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/u;
/** Full-width punctuation has built-in spacing, so it never needs a space next to it. */
const FULL_WIDTH =
  /[\u3001-\u3003\u3008-\u301f\uff01-\uff0f\uff1a-\uff20\uff3b-\uff40\uff5b-\uff65]/;
/** English uses these punctuation marks too, so they count as wide only next to a wide character. */
const SHARED_PUNCTUATION = /[“”‘’…—]/;

function needsSpace(before: string, after: string): boolean {
  const pair = before + after;
  if (FULL_WIDTH.test(pair)) return false;
  const isWide = (char: string): boolean => WIDE.test(char) || SHARED_PUNCTUATION.test(char);
  return !(WIDE.test(pair) && isWide(before) && isWide(after));
}

/** The placeholder name that stands for an optional space (a gap). No real message can use this name. */
const GAP_NAME = ' ';
const GAP = Symbol('gap');

/** Placeholders for user data. Their spaces are always kept, or a Chinese key would blend into the sentence. */
const DATA_NAMES: ReadonlySet<string> = new Set(['key', 'value', 'primary']);

function isData(element: MessageFormatElement | undefined, edge: 0 | -1): boolean {
  if (element?.type === TYPE.tag) return isData(element.children.at(edge), edge);
  return element?.type === TYPE.argument && DATA_NAMES.has(element.value);
}

function withGaps(elements: readonly MessageFormatElement[]): MessageFormatElement[] {
  return elements.flatMap((element, i): MessageFormatElement[] => {
    if (element.type === TYPE.tag) return [{ ...element, children: withGaps(element.children) }];
    if ('options' in element)
      for (const option of Object.values(element.options)) option.value = withGaps(option.value);
    if (element.type !== TYPE.literal) return [element];
    const pieces = element.value.split(/(^ | $)/).filter(Boolean);
    return pieces.map((value, at) => {
      const isKept =
        (at === 0 && isData(elements[i - 1], -1)) ||
        (at === pieces.length - 1 && isData(elements[i + 1], 0));
      return { type: value === GAP_NAME && !isKept ? TYPE.argument : TYPE.literal, value };
    });
  });
}

type Tag = (chunks: unknown[]) => unknown;

/** Defers a rich-text tag until the spaces inside it are decided, since that can depend on characters outside the tag. */
class Tagged {
  readonly tag: Tag;
  readonly chunks: readonly unknown[];

  constructor(tag: Tag, chunks: readonly unknown[]) {
    this.tag = tag;
    this.chunks = chunks;
  }
}

const leavesOf = (chunks: readonly unknown[]): unknown[] =>
  chunks.flatMap((chunk) => (chunk instanceof Tagged ? leavesOf(chunk.chunks) : [chunk]));

/** A placeholder for a value whose text is unknown, such as an icon. */
const OBJECT = '\ufffc';

/** Extracts the plain text of a placeholder value, which may be a string, `TextPart`s or a React element. */
function textOf(value: unknown): string {
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  if (Array.isArray(value)) return value.map(textOf).join('');
  if (typeof value !== 'object' || value === null) return '';
  const { text, props } = value as { text?: string; props?: { children?: unknown } };
  return text ?? (textOf(props?.children) || OBJECT);
}

/** Resolves each optional space (gap) to a space or an empty string, in text order. */
function spacesOf(chunks: readonly unknown[]): string[] {
  const leaves = leavesOf(chunks);
  const texts = leaves.map(textOf);
  return leaves.flatMap((leaf, i) => {
    if (leaf !== GAP) return [];
    const before = /.$/su.exec(texts.slice(0, i).findLast(Boolean)?.slice(-2) ?? '')?.[0] ?? '';
    const [after = ''] = texts.slice(i).find(Boolean) ?? '';
    return needsSpace(before, after) ? ' ' : '';
  });
}

/** Replaces each gap with the next entry of `spaces`, and applies the deferred tags. */
function filled(chunks: readonly unknown[], spaces: string[]): unknown[] {
  const result: unknown[] = [];
  for (const chunk of chunks) {
    const untagged = chunk instanceof Tagged ? chunk.tag(filled(chunk.chunks, spaces)) : chunk;
    const piece = untagged === GAP ? spaces.shift() : untagged;
    const last = result.at(-1);
    if (typeof piece === 'string' && typeof last === 'string')
      result[result.length - 1] = last + piece;
    else result.push(piece);
  }
  return result;
}

/** Formats like `plain`, but keeps a space beside a value or a tag only where the writing system needs one. */
export function withSpacing(plain: IntlMessageFormat): Formatter {
  const { locale } = plain.resolvedOptions();
  const gapped = new IntlMessageFormat(withGaps(plain.getAst()), locale, FORMATS);
  return {
    format(values = {}) {
      const deferred: Record<string, unknown> = { [GAP_NAME]: GAP };
      for (const [name, value] of Object.entries(values))
        deferred[name] =
          typeof value === 'function'
            ? (chunks: unknown[]) => new Tagged(value as Tag, chunks)
            : value;
      const chunks = gapped.formatToParts<unknown>(deferred).map(({ value }) => value);
      const pieces = filled(chunks, spacesOf(chunks));
      const [only = ''] = pieces;
      return pieces.length <= 1 && typeof only === 'string' ? only : pieces;
    },
  };
}
