// Searches the manual's sections, and builds the excerpts for the results.

import { ENGLISH, languageNow, perLanguage } from '../../../language/translate.ts';
import { TextIndex, type SearchHit, type Searchable } from '../search/text-search.ts';
import { matchesWord, formsIn, matchesIn, queryWords } from '../search/words.ts';
import { GLOSSARY, namesAt } from './glossary.ts';
import type { Page, PageSection } from './markdown.ts';
import { allPages, isAboutSource, parsePages } from './pages.ts';

export interface ManualSection extends Searchable {
  /** The page's file. */
  readonly page: string;
  /** The section's link target, such as `console.md#kill`. */
  readonly place: string;
}

const EXCERPT_LEAD = 40;
const EXCERPT_LENGTH = 160;

/** Boosts the pages whose headings name things that users look up. */
const WEIGHTS: Readonly<Record<string, number>> = {
  [GLOSSARY]: 3,
  'console.md': 2,
  'workbench.md': 2,
};

/** Returns extra search terms for languages other than English: a page's English title, or a glossary term's names. */
function otherNames({ name }: Page, { anchor, level, heading }: PageSection): string {
  if (languageNow() === ENGLISH) return '';
  if (level === 1) return heading;
  return name === GLOSSARY ? namesAt(anchor) : '';
}

const manualIndex = perLanguage(
  (): TextIndex<ManualSection> =>
    new TextIndex(
      allPages().flatMap((page) =>
        page.sections.map((section) => ({
          page: page.name,
          place: `${page.name}#${section.anchor}`,
          title: section.level === 1 ? page.title : section.heading,
          keywords: otherNames(page, section),
          text: section.text,
          context: section.level === 1 ? '' : page.title,
          weight: WEIGHTS[page.name] ?? 1,
        })),
      ),
    ),
);

/** Parses and indexes the manual in short tasks. A search that comes earlier does the rest at once. */
export async function prepareManual(): Promise<void> {
  await parsePages();
  await manualIndex().prepare();
}

/**
 * Ranks a hit, lowest first. Pages about the source code or event names come last, unless the query matches their heading
 * and other pages only mention it.
 */
function rankOf({ item: { page }, fit }: SearchHit<ManualSection>): number {
  const isSource = isAboutSource(page);
  if (!isSource && page !== 'events.md') return fit === 'text' ? 2 : 0;
  if (fit === 'name') return 1;
  return isSource ? 4 : 3;
}

/** Searches the manual, and returns the best matches first. */
export const searchManual = (query: string): SearchHit<ManualSection>[] =>
  manualIndex()
    .search(query)
    .toSorted((a, b) => rankOf(a) - rankOf(b));

/** The index of the first text that matches the query best, or -1 if none has any of its words. */
export function bestOf(texts: readonly string[], query: string): number {
  const words = queryWords(query);
  const scores = texts.map(formsIn).map((forms) =>
    // Weight each word by its length, because long words are more specific.
    words.reduce((sum, word) => sum + (matchesWord(forms, word) ? word.length : 0), 0),
  );
  return scores.indexOf(Math.max(1, ...scores));
}

/** Returns the text around the densest cluster of query words, in pieces. Every second piece is a match. */
export function excerptOf(text: string, query: string): string[] {
  const matches = matchesIn(text, queryWords(query));
  const densities = matches.map(({ at }) => {
    const following = matches.filter((each) => each.at >= at && each.at < at + 2 * EXCERPT_LEAD);
    return new Set(following.map(({ word }) => word)).size;
  });
  const first = matches[densities.indexOf(Math.max(...densities))]?.at ?? 0;
  // Treat Chinese punctuation as word boundaries too, because Chinese text has few spaces.
  const spaced = text.replace(/[，。；：、]/g, ' ');
  const from = first <= EXCERPT_LEAD ? 0 : spaced.lastIndexOf(' ', first - EXCERPT_LEAD) + 1;
  const space = spaced.indexOf(' ', from + EXCERPT_LENGTH);
  const to = space < 0 ? text.trimEnd().length : space;
  const edges = matches
    .filter(({ at }) => at >= from && at < to)
    .flatMap(({ at, end }) => [at, end]);
  const pieces = [from, ...edges].map((at, i) => text.slice(at, edges[i] ?? to));
  if (from > 0) pieces[0] = `… ${pieces[0]}`;
  if (to < text.trimEnd().length) pieces[edges.length] += ' …';
  return pieces;
}
