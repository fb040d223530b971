// The entry point of every worker in the single-file build. The first message carries the archive and names the real
// entry point.

import { openArchive, type WorkerStart } from './open-archive.ts';

async function start({ archive, entry }: WorkerStart): Promise<void> {
  // Buffer the calls that arrive during the import, because nothing is listening for them yet.
  const early: unknown[] = [];
  const hold = (event: MessageEvent): void => {
    event.stopImmediatePropagation();
    early.push(event.data);
  };
  self.addEventListener('message', hold);
  await import(/* @vite-ignore */ openArchive(archive).moduleAddress(entry));
  self.removeEventListener('message', hold);
  for (const data of early) self.dispatchEvent(new MessageEvent('message', { data }));
}

// Pass failures to `reportError`, because the parent thread is notified of errors but not of rejected promises.
self.addEventListener(
  'message',
  ({ data }: MessageEvent<WorkerStart>) => void start(data).catch(reportError),
  { once: true },
);
