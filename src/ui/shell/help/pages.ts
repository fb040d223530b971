// Every page of the manual, in the groups and order of its table of pages.

import { placeOf, readPage, type Page } from './markdown.ts';

export interface Group {
  readonly title: string;
  readonly pages: readonly Page[];
}

export const INDEX = 'README.md';

const SOURCES = import.meta.glob<string>('../../../manual/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

let parsed: readonly Group[] | null = null;

/** Parsed when Help first opens, not when this module is fetched ahead of time. */
export function groups(): readonly Group[] {
  if (parsed !== null) return parsed;
  const texts = new Map(
    Object.entries(SOURCES).map(([path, text]) => [path.replace(/.*\//, ''), text]),
  );
  const [, ...tables] = (texts.get(INDEX) ?? '')
    .split(/^(?=## )/m)
    .map((part) => readPage(INDEX, part));
  /** Each page goes into the first group that names it. */
  const take = (name: string): Page[] => {
    const text = texts.get(name);
    texts.delete(name);
    return text === undefined ? [] : [readPage(name, text)];
  };
  parsed = [
    { title: '', pages: take(INDEX) },
    ...tables.map(({ title, links }) => ({
      title,
      pages: links.flatMap((href) => take(placeOf(href, INDEX) ?? '')),
    })),
    { title: 'More', pages: [...texts.keys()].flatMap(take) },
  ].filter(({ pages }) => pages.length > 0);
  return parsed;
}

export const allPages = (): Page[] => groups().flatMap(({ pages }) => pages);

/** Whether the page is for those who work on Loom itself. Those are the pages in the group of the architecture. */
export const isAboutSource = (page: string): boolean =>
  groups()
    .find(({ pages }) => pages.some(({ name }) => name === 'architecture.md'))
    ?.pages.some(({ name }) => name === page) ?? false;
