// Reads the lines with which a script tells a story, such as `say` and `expect`. None of them changes the cluster.

import { straightened } from './curly-quotes.ts';

export const STORY_WORDS = ['say', 'title', 'expect', 'view', 'point', 'hide', 'show'] as const;

export type StoryWord = (typeof STORY_WORDS)[number];

export interface StoryLine {
  readonly word: StoryWord;
  /** What follows the word. A comment is left out, except after `say` and `title`, where everything is text. */
  readonly rest: string;
}

/** Matches the first word. Whoever knows the lessons' YAML may put a colon after it. */
const FIRST_WORD = /^\s*([a-z]+)(?:[:：]|\s|$)/i;

/** Matches everything before a comment, which begins with a `#` after a space and outside quotes. */
const BEFORE_COMMENT = /^(?:"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|[^#]|(?<=\S)#)*/;

/** Returns null for any other line. */
export function storyLineOf(line: string): StoryLine | null {
  const [start = '', typed = ''] = FIRST_WORD.exec(line) ?? [];
  const word = STORY_WORDS.find((each) => each === typed.toLowerCase());
  if (word === undefined) return null;
  const rest = line.slice(start.length).trim();
  // Text from a web page may have only non-breaking spaces, and would then not wrap.
  if (word === 'say' || word === 'title')
    return { word, rest: rest.includes(' ') ? rest : rest.replaceAll('\u00A0', ' ') };
  // A word processor curls all quotes or none, so curly ones beside straight ones are part of a key or a value.
  const plain = /["']/.test(rest) ? rest : straightened(rest);
  const code = (BEFORE_COMMENT.exec(plain)?.[0] ?? '').trim();
  // Other lines put their expressions in braces, so `expect` accepts them too.
  return { word, rest: word === 'expect' ? code.replace(/^\{(.*)\}$/, '$1').trim() : code };
}

/** Splits the rest of a `view` or `point` line into words. An expression in braces may contain spaces. */
export const argumentsOf = ({ rest }: StoryLine): string[] =>
  rest.match(/(?:\{[^}]*\}?|[^\s,])+/g) ?? [];
