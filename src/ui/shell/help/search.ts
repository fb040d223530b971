// Finds the sections of the manual that contain every word of a query.

import type { Page, Section } from './markdown.ts';

export interface Hit {
  readonly place: string;
  readonly page: string;
  readonly heading: string;
  /** Text around the first match. Every second piece is a match. */
  readonly excerpt: readonly string[];
}

interface Query {
  readonly words: readonly RegExp[];
  readonly phrase: RegExp;
  readonly anyWord: RegExp;
}

const BEFORE = 40;
const EXCERPT = 160;

function readQuery(text: string): Query {
  const sources = (text.match(/\S+/g) ?? []).map((word) => {
    const literal = word.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/['’]/g, "['’]");
    // A short word must begin a word, or "in" would find every "link".
    return /^\w{1,3}$/.test(word) ? `\\b${literal}` : literal;
  });
  return {
    words: sources.map((source) => new RegExp(source, 'i')),
    phrase: new RegExp(sources.join('[\\s-]'), 'gi'),
    anyWord: new RegExp(`(${sources.join('|')})`, 'i'),
  };
}

/** The best first. Sections of equal rank keep the order of the manual. */
export function search(pages: readonly Page[], text: string): Hit[] {
  const query = readQuery(text);
  return pages
    .flatMap((page) =>
      page.sections.map((section) => ({ page, section, rank: rankOf(page, section, query) })),
    )
    .filter(({ rank }) => rank > 0)
    .toSorted((a, b) => b.rank - a.rank)
    .map(({ page, section }) => ({
      place: `${page.name}#${section.anchor}`,
      page: page.title,
      heading: section.heading,
      excerpt: excerptOf(section.text, query),
    }));
}

/** The index of the first text that matches the query best, or -1 if none has any of its words. */
export function bestOf(texts: readonly string[], text: string): number {
  const { words } = readQuery(text);
  // A long word says more than a short one.
  const scores = texts.map((each) =>
    words.reduce((sum, word) => sum + (word.exec(each)?.[0].length ?? 0), 0),
  );
  return scores.indexOf(Math.max(1, ...scores));
}

/** A heading counts for more than the text, and a phrase for more than scattered words. 0: no match. */
function rankOf({ title }: Page, { heading, text }: Section, { words, phrase }: Query): number {
  const own = words.filter((word) => word.test(heading) || word.test(text));
  // The page's title may supply some words, as in "console kill". The others then choose the section.
  if (own.length === 0 || !words.every((word) => own.includes(word) || word.test(title))) return 0;
  const telling = words.length === 1 ? words : words.filter((word) => !word.test(title));
  const inHeading = telling.filter((word) => word.test(heading)).length / words.length;
  const often = Math.min(text.match(phrase)?.length ?? 0, 4);
  const isHeading = [phrase, ...telling].some((each) => heading.match(each)?.[0] === heading);
  return 1 + often + 5 * inHeading + (isHeading ? 10 : 0);
}

function excerptOf(text: string, { phrase, anyWord }: Query): string[] {
  const whole = text.search(phrase);
  const first = whole >= 0 ? whole : text.search(anyWord);
  const from = first <= BEFORE ? 0 : text.lastIndexOf(' ', first - BEFORE) + 1;
  const space = text.indexOf(' ', from + EXCERPT);
  const to = space < 0 ? text.length : space + 1;
  const start = from > 0 ? '… ' : '';
  const end = to < text.length ? ' …' : '';
  return `${start}${text.slice(from, to).trim()}${end}`.split(anyWord);
}
