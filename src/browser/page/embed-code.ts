// Builds the iframe HTML that embeds a lesson or a moment of a run in another page.

import { t } from '../../language/translate.ts';

/** Escapes text for an HTML attribute. Template characters are escaped too, because embed code is often pasted into scripts. */
const escaped = (text: string): string =>
  text
    .replaceAll(/\s+/g, ' ')
    .replaceAll('&', '&amp;')
    .replaceAll(/[<>"'`${}\\]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Builds the iframe for an ordinary link to Loom. Slide decks find it by its `loom` class. */
export function embedCode(link: string, title: string): string {
  const url = new URL(link);
  url.search = `?embed${url.search.replace('?', '&')}`;
  // Untranslated: this is HTML.
  const attributes = [
    'class="loom"',
    `title="${escaped(t('Loom: {title}', { title }))}"`,
    `src="${escaped(url.href)}"`,
    'loading="lazy"',
    'style="width: 100%; aspect-ratio: 16/10; min-height: 480px; max-height: 95vh; border: 0"',
  ];
  // Untranslated: this is HTML.
  return `<iframe ${attributes.join(' ')}></iframe>`;
}
