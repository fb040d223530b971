// Finds the sections of the manual that contain every word of a query.

import type { Page, Section } from './markdown.ts';

export interface Hit {
  readonly place: string;
  readonly page: string;
  readonly heading: string;
  /** Text around the first match. Every second piece is a match. */
  readonly excerpt: readonly string[];
}

const BEFORE = 40;
const EXCERPT = 160;

/** Keeps the length of the text, so that a position in the result is one in the original. */
const fold = (text: string): string =>
  text.replace(/[A-Z]/g, (letter) => letter.toLowerCase()).replaceAll('’', "'");

const escaped = (word: string): string => word.replace(/[^\w']/g, '\\$&').replaceAll("'", "['’]");

/** The best first. Sections of equal rank keep the order of the manual. */
export function search(pages: readonly Page[], query: string): Hit[] {
  const words = fold(query)
    .split(/\s+/)
    .filter((word) => word !== '');
  if (words.length === 0) return [];
  return pages
    .flatMap((page) =>
      page.sections.map((section) => ({ page, section, rank: rankOf(page, section, words) })),
    )
    .filter(({ rank }) => rank > 0)
    .toSorted((a, b) => b.rank - a.rank)
    .map(({ page, section }) => ({
      place: `${page.name}#${section.anchor}`,
      page: page.title,
      heading: section.heading,
      excerpt: excerptOf(section.text, words),
    }));
}

/** A heading counts for more than the text, and a phrase for more than scattered words. 0: no match. */
function rankOf({ title }: Page, section: Section, words: readonly string[]): number {
  const [heading, text, phrase] = [fold(section.heading), fold(section.text), words.join(' ')];
  const inTitle = (word: string) => fold(title).includes(word);
  const own = words.filter((word) => heading.includes(word) || text.includes(word));
  // The page's title may supply some words, as in "console kill".
  if (own.length === 0 || words.some((word) => !own.includes(word) && !inTitle(word))) return 0;
  const inHeading = words.filter(
    (word) => heading.includes(word) && !(inTitle(word) && words.length > 1),
  ).length;
  const often = Math.min(text.split(phrase).length - 1, 4);
  return 1 + often + (5 * inHeading) / words.length + (heading === phrase ? 10 : 0);
}

function excerptOf(text: string, words: readonly string[]): string[] {
  const pattern = new RegExp(`(${words.map(escaped).join('|')})`, 'i');
  const phrase = fold(text).indexOf(words.join(' '));
  const first = phrase >= 0 ? phrase : text.search(pattern);
  const from = first <= BEFORE ? 0 : text.lastIndexOf(' ', first - BEFORE) + 1;
  const [start, end] = [from > 0 ? '… ' : '', from + EXCERPT < text.length ? ' …' : ''];
  return `${start}${text.slice(from, from + EXCERPT).trim()}${end}`.split(pattern);
}
