// Loads a language's translated manual pages. Each uses the English page's name and anchors, so all links keep working.

import { memoizeByText } from '../../../base/memoize.ts';
import { readPage, type Page } from './markdown.ts';

/** Matches a link to a heading on the same page, or to a translated page such as `teaching.zh.md`. */
const LINK = /\]\((?:([\w-]+)\.[\w-]+\.md)?(?:#([^)]*))?\)/g;

/** `sources` is keyed by English page name. Each heading gets the anchor of the English one in the same position. */
export function translatedPages(
  sources: Readonly<Record<string, string>>,
  english: (name: string) => Page,
): Map<string, Page> {
  const anchorsOf = ({ sections }: Page): string[] => sections.map(({ anchor }) => anchor);
  const translatedAnchors = memoizeByText((name) => anchorsOf(readPage(name, sources[name] ?? '')));
  const englishAnchors = memoizeByText((name) => anchorsOf(english(name)));
  const placeFor = (name: string, anchor: string | undefined): string => {
    if (anchor === undefined) return name;
    const position = translatedAnchors(name).indexOf(decodeURI(anchor));
    return `${name}#${englishAnchors(name)[position] ?? anchor}`;
  };
  return new Map(
    Object.entries(sources).map(([name, source]) => {
      const relinked = source.replaceAll(
        LINK,
        (_, stem?: string, anchor?: string) =>
          `](${placeFor(stem === undefined ? name : `${stem}.md`, anchor)})`,
      );
      return [name, readPage(name, relinked, englishAnchors(name))];
    }),
  );
}
