// The manual's own pictures, which are the only images that Help shows.
// Untranslated file: it writes HTML.

import { ownAddress } from '../../platform/own-files.ts';

/** `scripts/manual-pictures.mjs` makes this of each file. */
interface Picture {
  readonly path: string;
  readonly width: number;
  readonly height: number;
}

const PICTURES = import.meta.glob<Picture>('../../../manual/pictures/*.webp', {
  query: '?picture',
  import: 'default',
  eager: true,
});

/** `alt` must be escaped. Any other image becomes that text. */
export function pictureHtml(source: string, alt: string): string {
  const picture = PICTURES[`../../../manual/${source}`];
  if (picture === undefined) return alt;
  const address = ownAddress(picture.path, 'image/webp');
  // The size reserves the picture's room, so that the text stays in place when it arrives.
  const size = `width="${picture.width}" height="${picture.height}"`;
  // A phone shrinks the picture, so it links to its full size.
  return `<a class="markdown-picture" href="${address}" target="_blank"><img loading="lazy" src="${address}" ${size} alt="${alt}"></a>`;
}
