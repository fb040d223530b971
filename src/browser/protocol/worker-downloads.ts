// Reports a worker's failed downloads to the page, and resumes the worker's imports when the user clicks “Try again”.

import { onDownloads, retryDownloads, stall } from './downloads.ts';
import type { Port } from './rpc.ts';

interface DownloadMessage {
  readonly downloads?: 'failed' | 'stalled' | 'resumed' | 'retry';
}

/** Runs in the worker. Reports download problems to the page, and retries when asked. */
export function reportDownloads(page: Port): void {
  onDownloads((downloads) => page.postMessage({ downloads } satisfies DownloadMessage));
  page.addEventListener('message', ({ data }) => {
    if ((data as DownloadMessage).downloads === 'retry') retryDownloads();
  });
}

/** Runs in the page and tracks a worker's stalled downloads. Call the returned function when the worker has ended. */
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
