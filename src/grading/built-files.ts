// Reads and edits the files of the production build, for the packages that distribute all of Loom to a class.

import { strFromU8 } from 'fflate';

/** Reads a file of the production build by its path. */
export type ReadBuilt = (path: string) => Uint8Array | Promise<Uint8Array>;

/** Returns every file that the page needs, keyed by path. */
export async function builtFiles(read: ReadBuilt): Promise<Record<string, Uint8Array>> {
  const listed = JSON.parse(strFromU8(await read('files.json'))) as string[];
  const paths = ['index.html', 'files.json', ...listed];
  return Object.fromEntries(
    await Promise.all(paths.map(async (path) => [path, await read(path)] as const)),
  );
}

/** Escapes text for XML or HTML, including attributes. XML 1.0 cannot represent most control characters. */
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
