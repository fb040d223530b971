// Loads every page of the manual, grouped and ordered as on its index page.

import { ENGLISH, languageNow, perLanguage, t } from '../../../language/translate.ts';
import { inNextTask } from '../../clock/timers.ts';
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

/** Parses only the page's first line, its title, until more is needed. Parsing the whole manual would freeze the page. */
function pageOnDemand(name: string, source: string): Page {
  let page: Page | undefined;
  const parsed = (): Page => (page ??= readPage(name, source));
  return {
    name,
    title: translatedTitle(readPage(name, source.split('\n', 1).join()).title),
    get sections() {
      return parsed().sections;
    },
    get links() {
      return parsed().links;
    },
    html: () => parsed().html(),
  };
}

/** Returns the manual's page groups. They are built on first use, and again for each language. */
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
    const source = texts.get(name);
    if (source === undefined) return [];
    texts.delete(name);
    const page = translated.get(name);
    return [page ? { ...page, title: translatedTitle(page.title) } : pageOnDemand(name, source)];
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

const PAGES_AT_ONCE = 3;

/** Parses a few pages in each task, so that typing and animations go on meanwhile. */
export const parsePages = perLanguage(async (): Promise<void> => {
  // Look each page up again, because the language may change between two tasks.
  for (let i = 0; allPages()[i]?.sections !== undefined; i++)
    if (i % PAGES_AT_ONCE === 0) await new Promise<void>(inNextTask);
});

/** Whether the page is for Loom contributors, meaning that it is in the same group as the architecture page. */
export const isAboutSource = (page: string): boolean =>
  groups()
    .find(({ pages }) => pages.some(({ name }) => name === 'architecture.md'))
    ?.pages.some(({ name }) => name === page) ?? false;
