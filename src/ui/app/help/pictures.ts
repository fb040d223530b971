// Renders the manual's own pictures, which are the only images that Help shows.
// Untranslated file: it writes HTML.

import { ownAddress } from '../../platform/own-files.ts';

/** The metadata that `scripts/manual-pictures.mjs` generates for each file. */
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

/** `alt` must already be escaped. An unknown image is replaced by that text. */
export function pictureHtml(source: string, alt: string): string {
  const picture = PICTURES[`../../../manual/${source}`];
  if (picture === undefined) return alt;
  const address = ownAddress(picture.path, 'image/webp');
  // Set the size up front, so that the text does not shift when the image loads.
  const size = `width="${picture.width}" height="${picture.height}"`;
  // Pictures are scaled down on phones, so each links to its full-size version.
  return `<a class="markdown-picture" href="${address}" target="_blank"><img loading="lazy" src="${address}" ${size} alt="${alt}"></a>`;
}
