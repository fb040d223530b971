// Adds one of the build's files to the document: a style sheet applies, and a script is compiled but does not run yet.

import { loaded, NotLoaded } from '../../browser/protocol/downloads.ts';

/** Only a style sheet has to be waited for. */
export function linkFile(href: string): Promise<void> | undefined {
  const isStyle = href.endsWith('.css');
  const rel = isStyle ? 'stylesheet' : 'modulepreload';
  const link = Object.assign(document.createElement('link'), { rel, href, crossOrigin: '' });
  link.addEventListener('load', () => loaded.add(href));
  document.head.append(link);
  if (!isStyle) return undefined;
  return new Promise((resolve, reject) => {
    link.addEventListener('load', () => resolve());
    link.addEventListener('error', () => reject(new NotLoaded(href)));
  });
}
