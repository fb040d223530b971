// Finds the sections of the manual that contain every word of a query.

import { TextIndex, type Found, type Searchable } from '../search/text-search.ts';
import { answers, formsIn, formsOf, soughtWords, WORD } from '../search/words.ts';
import { allPages, isAboutSource } from './pages.ts';

export interface ManualSection extends Searchable {
  /** The page's file. */
  readonly page: string;
  readonly place: string;
}

const BEFORE = 40;
const EXCERPT = 160;

/** The pages on which a heading names a thing that users look up. */
const WEIGHTS: Readonly<Record<string, number>> = {
  'glossary.md': 3,
  'console.md': 2,
  'workbench.md': 2,
};

let index: TextIndex<ManualSection> | null = null;

export function manualIndex(): TextIndex<ManualSection> {
  index ??= new TextIndex(
    allPages().flatMap(({ name, title, sections }) =>
      sections.map(({ anchor, heading, text }) => ({
        page: name,
        place: `${name}#${anchor}`,
        title: heading,
        keywords: '',
        text,
        context: heading === title ? '' : title,
        weight: WEIGHTS[name] ?? 1,
      })),
    ),
  );
  return index;
}

/** Pages about the source code and the names of events come last, unless the query is such a heading and others only mention it. */
function rankOf({ item: { page }, fit }: Found<ManualSection>): number {
  const isSource = isAboutSource(page);
  if (!isSource && page !== 'events.md') return fit === 'text' ? 2 : 0;
  if (fit === 'name') return 1;
  return isSource ? 4 : 3;
}

/** The best comes first. */
export const searchManual = (query: string): Found<ManualSection>[] =>
  manualIndex()
    .search(query)
    .toSorted((a, b) => rankOf(a) - rankOf(b));

/** The index of the first text that matches the query best, or -1 if none has any of its words. */
export function bestOf(texts: readonly string[], query: string): number {
  const words = soughtWords(query);
  const scores = texts.map(formsIn).map((forms) =>
    // A long word says more than a short one.
    words.reduce((sum, word) => sum + (answers(forms, word) ? word.length : 0), 0),
  );
  return scores.indexOf(Math.max(1, ...scores));
}

/** The text around the place where most words of the query stand together. Every second piece is a match. */
export function excerptOf(text: string, query: string): string[] {
  const words = soughtWords(query);
  const matches = [...text.matchAll(WORD)].flatMap(({ 0: found, index: at }) => {
    const word = words.find((each) => answers(formsOf(found), each));
    return word === undefined ? [] : { word, at, end: at + found.length };
  });
  const near = matches.map(({ at }) => {
    const following = matches.filter((each) => each.at >= at && each.at < at + 2 * BEFORE);
    return new Set(following.map(({ word }) => word)).size;
  });
  const first = matches[near.indexOf(Math.max(...near))]?.at ?? 0;
  const from = first <= BEFORE ? 0 : text.lastIndexOf(' ', first - BEFORE) + 1;
  const space = text.indexOf(' ', from + EXCERPT);
  const to = space < 0 ? text.trimEnd().length : space;
  const edges = matches
    .filter(({ at }) => at >= from && at < to)
    .flatMap(({ at, end }) => [at, end]);
  const pieces = [from, ...edges].map((at, i) => text.slice(at, edges[i] ?? to));
  const isCut = to < text.trimEnd().length;
  return pieces.map((piece, i) =>
    [i === 0 && from > 0 ? '… ' : '', piece, i === edges.length && isCut ? ' …' : ''].join(''),
  );
}
