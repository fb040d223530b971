// Detects when a new deployment has removed this build's files, so that a failed download is not reported as a bug.

import { create } from 'zustand';
import { isStalled, loaded, onDownloads } from '../../browser/protocol/downloads.ts';

interface Updates {
  /** Whether a download has failed and the server now has another build. */
  readonly updated: boolean;
  /** Whether a failed import is waiting for the user to press “Try again”. */
  readonly isStalled: boolean;
}

export const useUpdates = create<Updates>()(() => ({ updated: false, isStalled: false }));

/** The URLs of this build's files, or null if the server has another build. Rejects if there is no network. */
export async function ownFiles(): Promise<string[] | null> {
  const response = await fetch('./files.json', { cache: 'no-store' });
  const names = (await response.json()) as string[];
  const files = names.map((name) => new URL(name, document.baseURI).href);
  // Check every loaded script, because some keep their file names from one build to the next.
  const scripts = [import.meta.url, ...loaded].filter((address) => !address.endsWith('.css'));
  return scripts.every((address) => files.includes(address)) ? files : null;
}

export function watchForUpdates(): void {
  let pendingCheck: Promise<unknown> | null = null;
  useUpdates.setState({ isStalled: isStalled() });
  onDownloads((status) => {
    if (status !== 'failed') useUpdates.setState({ isStalled: isStalled() });
    if (status === 'resumed') return;
    // Many downloads fail together, and one check is enough.
    pendingCheck ??= ownFiles()
      .then(
        (files) => useUpdates.setState({ updated: files === null }),
        () => undefined,
      )
      .finally(() => (pendingCheck = null));
  });
}
