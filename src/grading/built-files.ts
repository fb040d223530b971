// The files of the built page, for the packages that carry all of Loom to a class.

import { strFromU8 } from 'fflate';

/** Gives a file of the built page by its path. */
export type ReadBuilt = (path: string) => Uint8Array | Promise<Uint8Array>;

/** All that the page needs, by path. */
export async function builtFiles(read: ReadBuilt): Promise<Record<string, Uint8Array>> {
  const listed = JSON.parse(strFromU8(await read('files.json'))) as string[];
  const paths = ['index.html', 'files.json', ...listed];
  return Object.fromEntries(
    await Promise.all(paths.map(async (path) => [path, await read(path)] as const)),
  );
}

/** Text for XML or HTML, also inside an attribute. XML 1.0 has no way to write most control characters. */
export const escapedMarkup = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, ' ')
    .replaceAll(/[<>&"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Adds `meta` elements to a page, as pairs of a name and its content. */
export function withMeta(page: string, pairs: readonly (readonly [string, string])[]): string {
  // Untranslated: this is HTML.
  const elements = pairs.map(
    ([name, content]) => `<meta name="${name}" content="${escapedMarkup(content)}">\n`,
  );
  return page.replace('</head>', (end) => elements.join('') + end);
}
