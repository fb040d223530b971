// A deployment removes the files of the build before it. A tab that still needs one of them says so, instead of reporting a bug.

import { create } from 'zustand';
import { isStalled, loaded, onDownloads } from '../../browser/protocol/downloads.ts';

interface Updates {
  /** A part of the page could not be loaded, and the server now has another build. */
  readonly updated: boolean;
  /** An import waits for Try again. */
  readonly isStalled: boolean;
}

export const useUpdates = create<Updates>()(() => ({ updated: false, isStalled: false }));

/** The addresses of this build's files; null if the server has another build. Rejects without a network. */
export async function ownFiles(): Promise<string[] | null> {
  const listed = await fetch('./files.json', { cache: 'no-store' });
  const names = (await listed.json()) as string[];
  const files = names.map((name) => new URL(name, document.baseURI).href);
  // Some scripts keep their names in the next build, so one alone proves nothing.
  const scripts = [import.meta.url, ...loaded].filter((address) => !address.endsWith('.css'));
  return scripts.every((address) => files.includes(address)) ? files : null;
}

export function watchForUpdates(): void {
  let asking: Promise<unknown> | null = null;
  useUpdates.setState({ isStalled: isStalled() });
  onDownloads((news) => {
    if (news !== 'failed') useUpdates.setState({ isStalled: isStalled() });
    if (news === 'resumed') return;
    // Many downloads fail together, and one question is enough.
    asking ??= ownFiles()
      .then(
        (files) => useUpdates.setState({ updated: files === null }),
        () => undefined,
      )
      .finally(() => (asking = null));
  });
}
