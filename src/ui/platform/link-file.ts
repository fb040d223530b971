// Adds a `<link>` for one of the build's files. A style sheet is applied, and a script is only preloaded.

import { loaded, NotLoaded } from '../../browser/protocol/downloads.ts';

/** Returns a promise only for a style sheet, because a script need not be awaited. */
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
