// The entry point of every worker of the single file. Its first message brings the archive and names the real entry point.

import { openArchive, type WorkerStart } from './open-archive.ts';

async function start({ archive, entry }: WorkerStart): Promise<void> {
  // Calls that arrive during the import would find nobody listening.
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

// The thread that started this one hears of an error, but not of a rejected promise.
self.addEventListener(
  'message',
  ({ data }: MessageEvent<WorkerStart>) => void start(data).catch(reportError),
  { once: true },
);
