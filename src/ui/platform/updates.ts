// A deployment removes the files of the build before it. A tab that still needs one of them says so, instead of reporting a bug.

import { create } from 'zustand';

interface Updates {
  /** A part of the page could not be loaded, and the server now has another build. */
  readonly updated: boolean;
  /** The errors of the parts that could not be loaded, as a failure reports them. */
  readonly notLoaded: readonly string[];
}

export const useUpdates = create<Updates>()(() => ({ updated: false, notLoaded: [] }));

/** The addresses of this build's files; null if the server has another build. Rejects without a network. */
export async function ownFiles(): Promise<string[] | null> {
  const listed = await fetch('./files.json', { cache: 'no-store' });
  const names = (await listed.json()) as string[];
  const files = names.map((name) => new URL(name, document.baseURI).href);
  return files.includes(import.meta.url) ? files : null;
}

/** Vite reports every import that fails, whoever asked for it. */
export function watchForUpdates(): void {
  addEventListener('vite:preloadError', ({ payload }) => {
    const reason = payload.stack ?? payload.message;
    useUpdates.setState(({ notLoaded }) => ({ notLoaded: [...new Set([...notLoaded, reason])] }));
    ownFiles().then(
      (files) => useUpdates.setState({ updated: files === null }),
      () => undefined,
    );
  });
}
