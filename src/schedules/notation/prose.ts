// Finds the sentences around a pasted schedule, such as an exercise's question, so that the reader can skip them. Text
// that might be a mistyped step is left for the reader to refuse. (schedules.md#pasting-from-a-textbook)
// Untranslated file: it holds only patterns.

import type { SourceSpan } from '../../base/expression.ts';
import * as spelled from './spellings.ts';

interface Token extends SourceSpan {
  /**
   * A `call` has brackets, as `r1(x)` has. A `verb`, such as `commit`, is a step only beside other steps. `notation` is
   * what can come between steps, such as `T1` or `x=5`.
   */
  kind: 'call' | 'verb' | 'notation' | 'word';
  readonly text: string;
  /** The sentence that the token is in. A line break ends one too. */
  readonly sentence: SourceSpan;
}

const { BRACKETS, LETTER, SUBSCRIPT, TXN, VERB } = spelled;
const COMPUTED = String.raw`${LETTER}+ *:?= *[$+(-]*[\p{L}\p{N}_'.]+(?: *[-+*/] *\(*[\p{L}\p{N}_.]+\)*)*(?<!\.)`;
const TOKEN = new RegExp(
  [
    // A call with an unknown verb counts too, so that a mistyped step is refused rather than skipped.
    String.raw`(?<call>(?:${VERB})${SUBSCRIPT} ?${BRACKETS}|(?:read|write) +\( *${LETTER}{1,2} *\)|[a-z_-]{1,11}(?:${SUBSCRIPT})?(?<! \d+)(?!\(s\))${BRACKETS})`,
    String.raw`(?<notation>${LETTER}+ *:?= *(?=(?:r|read|read_item) ?[(\[])|(?!${LETTER}+ *= *[<{(]? *[a-z]+(?:${SUBSCRIPT})? ?[(\[])${COMPUTED}|${TXN}(?!${LETTER})|\d+|(?:${spelled.FILLER_WORDS})(?!${LETTER})|\\[a-z]+)`,
    String.raw`(?<verb>(?:(?:(?:read|write)s?|(?:[sx]|un)?lock) +${LETTER}+(?![(\[])|(?:${VERB})(?! )${SUBSCRIPT}|${spelled.BARE_VERB})(?!${LETTER}| *:))`,
    String.raw`[a-z][a-z\d_]*|(?:(?![a-z])\p{L})+`,
  ].join('|'),
  'giu',
);
const SENTENCE_END = /\n|[?!]+|\.(?=\s|$|\p{sc=Han})|(?<=\p{sc=Han})\./gu;
/** Matches a table's header, and any other line that names transactions in separate cells. */
const COLUMNS = /T_?\d\S{0,3}(?: ?[\t|&]| {2})[\s|&*$]{0,200}T_?\d/;
/** Matches the words after a step that is quoted only to explain the notation. */
const DEFINES = /^(?:means?|denotes?|stands?|represents?|indicates?|refers?|表示)/iu;
/** With fewer words, text after a step is more likely a mistyped step than a sentence. */
const SENTENCE_WORDS = 3;
/** A sentence can quote this many steps. More are a schedule of their own. */
const QUOTED_STEPS_MAX = 2;

const isStep = ({ kind }: Token): boolean => kind === 'call' || kind === 'verb';

function tokensOf(masked: string): Token[] {
  const ends = [...masked.matchAll(SENTENCE_END)].map(({ 0: mark, index }) => index + mark.length);
  const sentences = [...ends, masked.length].map((to, i) => ({ from: ends[i - 1] ?? 0, to }));
  return sentences.flatMap((sentence) => {
    const line = masked.slice(sentence.from, sentence.to);
    const isHeader = COLUMNS.test(line) && !/[,?]/.test(line);
    return [...line.matchAll(TOKEN)].map(({ 0: text, index, groups = {} }): Token => {
      const from = sentence.from + index;
      const kind = (['call', 'notation', 'verb'] as const).find((each) => groups[each]);
      const otherwise = isHeader ? 'notation' : 'word';
      return { from, to: from + text.length, text, sentence, kind: kind ?? otherwise };
    });
  });
}

/** Splits the tokens into the longest stretches in which `isInside` holds for all. */
function stretches(tokens: readonly Token[], isInside: (token: Token) => boolean): Token[][] {
  const all: Token[][] = [[]];
  for (const token of tokens)
    if (isInside(token)) all.at(-1)?.push(token);
    else all.push([]);
  return all.filter(({ length }) => length > 0);
}

/** Turns the steps that a sentence merely mentions into words of that sentence. */
function markMentions(tokens: readonly Token[]): void {
  const marks = tokens.filter(({ kind }) => kind !== 'notation');
  const places = new Map(marks.map((token, place) => [token, place]));
  const callsIn = (some: readonly Token[]): number =>
    some.filter(({ kind }) => kind === 'call').length;
  const runs = stretches(marks, isStep);
  const longest = Math.max(...runs.map(callsIn));
  const isShort = (some: readonly Token[]): boolean =>
    callsIn(some) <= QUOTED_STEPS_MAX && callsIn(some) < longest;
  for (const run of runs) {
    const at = (run[0] && places.get(run[0])) ?? 0;
    const before = marks[at - 1];
    const after = marks[at + run.length];
    const beside = (word?: Token): Token[] =>
      run.filter(({ sentence }) => sentence === word?.sentence);
    const head = beside(before);
    const tail = beside(after);
    const plainVerbs = [head, tail]
      .flatMap((some) => (callsIn(some) === 0 ? some : []))
      .filter(({ text }) => callsIn(run) === 0 || !/\d/.test(text));
    const mentions = [
      plainVerbs,
      isShort(run) && head.length === run.length ? run : [],
      isShort(tail) && DEFINES.test(after?.text ?? '') ? tail : [],
    ];
    for (const token of mentions.flat()) token.kind = 'word';
  }
}

/** Chinese has no spaces between words, and one or two characters in each. */
const wordCount = (words: readonly Token[]): number =>
  words
    .flatMap(({ text }) => text.split(' '))
    .filter((text) => /^\p{L}{2,}$/u.test(text))
    .reduce((sum, text) => sum + (/\p{sc=Han}/u.test(text) ? text.length / 1.5 : 1), 0);

/** Returns the parts of the text that are sentences or labels, in order. */
export function proseIn(masked: string): SourceSpan[] {
  const tokens = tokensOf(masked);
  markMentions(tokens);
  const steps = tokens.filter(isStep);
  return stretches(tokens, (token) => !isStep(token)).flatMap((gap) => {
    const words = gap.filter(({ kind }) => kind === 'word');
    const [first] = words;
    const last = words.at(-1);
    if (first === undefined || last === undefined || steps.length === 0) return [];
    const previous = steps.findLast(({ to }) => to <= first.from);
    const next = steps.find(({ from }) => from >= last.to);
    const start = previous?.sentence === first.sentence ? first.from : first.sentence.from;
    // An exercise's number, such as `21.24.`, ends like a sentence of its own.
    const from = /^[\s\d.()]*$/.test(masked.slice(0, start)) ? 0 : start;
    const to = next === undefined ? masked.length : endBefore(next, last, gap, masked);
    const text = masked.slice(from, to).trimEnd();
    const isLabel = /[:=]$/.test(text.replace(/[\s*$]/g, '')) && (next || !text.includes('='));
    const isSentence = !previous || wordCount(words) >= SENTENCE_WORDS || text.includes('?');
    return isSentence || isLabel ? { from, to: next ? from + text.length : to } : [];
  });
}

/** Finds where a sentence ends that has steps after it. `last` is its last word. */
function endBefore(step: Token, last: Token, gap: readonly Token[], masked: string): number {
  if (step.sentence !== last.sentence) {
    // A sentence that was broken into lines can go on with a line that has no words, such as `and T2.`.
    const rest = gap.findLast(
      ({ sentence }) => sentence !== step.sentence && /[.?!]/.test(masked[sentence.to - 1] ?? ''),
    );
    return Math.max(last.sentence.to, rest?.sentence.to ?? 0);
  }
  // The label of the first step's transaction, as in `Consider T1: R(A)`, belongs to the schedule.
  const owner = gap.at(-1);
  if (owner === undefined || owner === last || !/^T/i.test(owner.text)) return step.from;
  const [ownerNumber, stepNumber = ownerNumber] = [owner, step].map(
    ({ text }) => /^[^([\d]*(\d+)/.exec(text)?.[1],
  );
  return ownerNumber === stepNumber ? owner.from : step.from;
}
