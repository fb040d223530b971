// Loads every page of the manual, grouped and ordered as on its index page.

import { ENGLISH, languageNow, perLanguage, t } from '../../../language/translate.ts';
import { GLOSSARY, glossarySource } from './glossary.ts';
import { linkTargetOf, readPage, type Page } from './markdown.ts';
import { translatedTitle } from './titles.ts';
import { translatedPages } from './translated-pages.ts';

export interface PageGroup {
  readonly title: string;
  readonly pages: readonly Page[];
}

export const INDEX = 'README.md';

/** The English pages. Translations such as `teaching.zh.md` are loaded with their language instead. */
const SOURCES = import.meta.glob<string>(['../../../manual/*.md', '!**/*.*.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Returns the manual's page groups. They are parsed when Help first opens, not when this module is prefetched. */
export const groups = perLanguage((): readonly PageGroup[] => {
  const texts = new Map(
    Object.entries(SOURCES).map(([path, text]) => [path.replace(/.*\//, ''), text]),
  );
  const english = (name: string): Page => readPage(name, texts.get(name) ?? '');
  const translated = translatedPages(
    languageNow() === ENGLISH
      ? {}
      : { [GLOSSARY]: glossarySource(english(GLOSSARY)), ...languageNow().pages },
    english,
  );
  const [, ...tables] = (texts.get(INDEX) ?? '')
    .split(/^(?=## )/m)
    .map((part) => readPage(INDEX, part));
  /** Each page goes into the first group that names it. */
  const take = (name: string): Page[] => {
    if (!texts.has(name)) return [];
    const page = translated.get(name) ?? english(name);
    texts.delete(name);
    return [{ ...page, title: translatedTitle(page.title) }];
  };
  return [
    { title: '', pages: take(INDEX) },
    ...tables.map(({ title, links }) => ({
      title: translatedTitle(title),
      pages: links.flatMap((href) => take(linkTargetOf(href, INDEX) ?? '')),
    })),
    { title: t('More'), pages: [...texts.keys()].flatMap(take) },
  ].filter(({ pages }) => pages.length > 0);
});

/** Whether this page has no translation in the user's language. */
export const isOnlyInEnglish = ({ name }: Page): boolean =>
  languageNow() !== ENGLISH && name !== GLOSSARY && languageNow().pages?.[name] === undefined;

export const allPages = (): Page[] => groups().flatMap(({ pages }) => pages);

/** Whether the page is for Loom contributors, meaning that it is in the same group as the architecture page. */
export const isAboutSource = (page: string): boolean =>
  groups()
    .find(({ pages }) => pages.some(({ name }) => name === 'architecture.md'))
    ?.pages.some(({ name }) => name === page) ?? false;
