// Finds text in a scene file that YAML has silently truncated: at a `#`, which starts a comment, at a comma between
// brackets, or after a `!`.

import { isMap, isPair, isScalar, isSeq, visit, type Document, type Scalar } from 'yaml';
import { t } from '../language/translate.ts';

export interface TruncatedText {
  /** The offset in the scene's text. */
  readonly at: number;
  readonly message: string;
}

/** The user-visible fields that hold whole sentences, and those that hold short labels. */
const SENTENCES = /^(?:say|why|question|task|solved|because|hints|about|intro|cost|think)$/;
const LABELS = /^(?:title|text|note|name|tag|rule|prompt)$/;
const LANGUAGE = /^(?!id|do|hi|to|ms)[a-z]{2}(?:-[A-Za-z]{2,4})?$/;
const SENTENCE_END = /[.?!…。？！][)"'”’]*$/;
const NUMBER_WITH_COMMA = /^-?\d+,\d+(?:\.\d+)?$/;

const isPlain = (node: unknown): node is Scalar => isScalar(node) && node.type === 'PLAIN';
const sourceOf = ({ source = '' }: Scalar): string => source;
const shown = (text: string): string => `"${text.length > 70 ? `…${text.slice(-70)}` : text}"`;

export function cutsIn(document: Document.Parsed, text: string): TruncatedText[] {
  const cuts: TruncatedText[] = [];
  const reportComma = (before: Scalar, after: Scalar) => {
    const at = before.range?.[0] ?? 0;
    const end = after.range?.[1] ?? 0;
    const fullText = text.slice(at, end);
    const message = NUMBER_WITH_COMMA.test(fullText)
      ? t(
          '`{number}` is read as two numbers. Write one number without a comma, such as 1500 or 0.5. Between two numbers, put a space after the comma.',
          { number: fullText.slice(0, 40) },
        )
      : t('A comma ends this text after `{before}`. Text with a comma needs quotes: {quoted}.', {
          before: sourceOf(before).slice(-40),
          quoted: shown(fullText),
        });
    cuts.push({ at, message });
  };
  visit(document, (key, node, path) => {
    const names = path.flatMap((each) =>
      isPair(each) && isScalar(each.key) ? [String(each.key.value)] : [],
    );
    const field = names.findLast((name) => !LANGUAGE.test(name)) ?? '';
    if (isScalar(node) && key !== 'key') cuts.push(...atHash(node, field, text), ...atTag(node));
    if (isMap(node) && node.flow === true)
      for (const [i, { key: name, value }] of node.items.entries()) {
        const before = node.items[i - 1]?.value;
        if (value === null && isScalar(name) && isPlain(before)) reportComma(before, name);
      }
    if (isSeq(node) && node.flow === true) {
      const isSpaced = /, +[-\d]/.test(text.slice(node.range?.[0], node.range?.[1]));
      for (let i = 1; i < node.items.length; i++) {
        const before = node.items[i - 1];
        const after = node.items[i];
        if (!isPlain(before) || !isPlain(after)) continue;
        const next = node.items.slice(i, i + 8);
        const later = next.filter(isPlain).map(sourceOf);
        const pair = text.slice(before.range?.[0], after.range?.[1]);
        if (isOneNumber(pair, isSpaced) || continuesInNext(sourceOf(before), later, field))
          reportComma(before, after);
      }
    }
  });
  return cuts.toSorted((a, b) => a.at - b.at);
}

/**
 * Guesses whether a comma is a thousands separator. It always is in `1,000`. In `1,500`, it is only if other commas are
 * followed by a space.
 */
const isOneNumber = (pair: string, isSpaced: boolean): boolean =>
  NUMBER_WITH_COMMA.test(pair) && (isSpaced || /,0\d/.test(pair));

/** Guesses whether two items of a `[...]` list are really one text that a comma has split. */
function continuesInNext(before: string, later: readonly string[], field: string): boolean {
  if (before.split('(').length > before.split(')').length) return true;
  if (!SENTENCES.test(field) || SENTENCE_END.test(before)) return false;
  return !/^\p{Lu}/u.test(later[0] ?? '') || later.some((each) => SENTENCE_END.test(each));
}

/** Reports text cut off by `#`. A `#` followed by a space is taken for a real comment if the text looks complete. */
function atHash(node: Scalar, field: string, text: string): TruncatedText[] {
  const isSentence = SENTENCES.test(field);
  if (!isPlain(node) || !(isSentence || LABELS.test(field))) return [];
  const [at = 0, end = 0] = node.range ?? [];
  const [, gap = '', comment] = /^([ \t]*)#(.*)/.exec(text.slice(end, end + 500)) ?? [];
  if (comment === undefined) return [];
  const isOpen = gap.length <= 1 && !SENTENCE_END.test(sourceOf(node));
  const isCut =
    /^[^\s#]|^ \d/.test(comment) || (isOpen && (isSentence || SENTENCE_END.test(comment)));
  const quoted = shown(`${sourceOf(node)}${gap}#${comment}`.trim());
  const message = t(
    '`#` starts a comment, so the rest of this line is lost. Put the text in quotes: {quoted}. Or move the comment to a line of its own.',
    { quoted },
  );
  return isCut ? [{ at, message }] : [];
}

function atTag({ tag, range }: Scalar): TruncatedText[] {
  if (tag?.startsWith('!') !== true) return [];
  const message = t(
    'YAML takes a `!` at the start for a tag, and drops it. Put the whole text in quotes.',
  );
  return [{ at: range?.[0] ?? 0, message }];
}
