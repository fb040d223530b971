// Copies the HTML that embeds a lesson or a moment of a run in another page.

import { paragraph, t } from '../../language/translate.ts';
import { embedCode } from '../../browser/page/embed-code.ts';
import { copy } from './copy.ts';

/** Copies the embed code and shows it in a dialog. `warning` says why the link may stop working. */
export function copyEmbedCode(link: string, title: string, warning: string | null = null): void {
  void copy({
    text: link,
    title: t('Embed code'),
    about: paragraph([t('This HTML shows a live figure in an article or a slide.'), warning]),
    link: { toCode: (address) => embedCode(address, title) },
    feedback: 'dialog',
  });
}
