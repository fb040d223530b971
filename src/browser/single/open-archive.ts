// Opens the archive embedded in the single-file build, so that a thread can import the scripts in it. Each thread creates
// its own blobs, because under `file:` Chromium does not let a worker import the page's blobs.

import { strFromU8, unzipSync } from 'fflate';
import type { SingleFile, SingleFileScope, WorkerName } from '../protocol/single-file.ts';
import { moduleLinker } from './link-modules.ts';

/** The first message to a worker. */
export interface WorkerStart {
  readonly archive: Uint8Array;
  /** The script to run, by its name in `assets/`. */
  readonly entry: string;
}

const publish = (code: BlobPart): string =>
  URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));

/** Opens the archive and makes it available through `singleFile` in this thread. */
export function openArchive(archive: Uint8Array): SingleFile {
  const read = (path: string): Uint8Array<ArrayBuffer> => {
    const bytes = unzipSync(archive, { filter: ({ name }) => name === path })[path];
    // Untranslated: the loader runs before any language is loaded, and this error goes to the browser console.
    if (bytes === undefined) throw new Error(`${path} is not in this file.`);
    return bytes;
  };
  const paths = JSON.parse(strFromU8(read('files.json'))) as string[];
  const workerScript = (name: WorkerName | 'loader'): string =>
    paths.find((path) => path.startsWith(`assets/${name}.worker-`)) ?? name;
  let loader: string | undefined;
  const file: SingleFile = {
    read,
    moduleAddress: moduleLinker((name) => strFromU8(read(`assets/${name}`)), publish),
    startWorker(name) {
      // Use a classic worker, because module workers do not start under `file:`. It can still import modules.
      loader ??= publish(read(workerScript('loader')));
      const worker = new Worker(loader);
      const entry = workerScript(name).replace('assets/', '');
      worker.postMessage({ archive, entry } satisfies WorkerStart);
      return worker;
    },
  };
  (globalThis as SingleFileScope).loomFile = file;
  return file;
}
