// Reports a worker's failed downloads to the page, and forwards the page's Try again to the imports waiting in the
// worker.

import { onDownloads, retryDownloads, stall } from './downloads.ts';
import type { Port } from './rpc.ts';

interface DownloadMessage {
  readonly downloads?: 'failed' | 'stalled' | 'resumed' | 'retry';
}

/** The worker's side. */
export function reportDownloads(page: Port): void {
  onDownloads((downloads) => page.postMessage({ downloads } satisfies DownloadMessage));
  page.addEventListener('message', ({ data }) => {
    if ((data as DownloadMessage).downloads === 'retry') retryDownloads();
  });
}

/** The page's side. Call the returned function when the worker has ended. */
export function watchDownloads(worker: Port): () => void {
  const retry = (): void => worker.postMessage({ downloads: 'retry' } satisfies DownloadMessage);
  let endStall: (() => void) | undefined;
  worker.addEventListener('message', ({ data }) => {
    const { downloads } = data as DownloadMessage;
    if (downloads === 'stalled') endStall = stall(retry);
    if (downloads === 'resumed') endStall?.();
  });
  return () => endStall?.();
}
