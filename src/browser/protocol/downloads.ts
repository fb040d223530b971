// Makes lazy imports retryable. In the built page, every `import()` in every thread goes through `importPart`. If a
// download fails, the import waits until the user clicks “Try again”, so callers need no error handling. Each file is
// fetched first and then imported from the cache, so a server that forbids caching sends it twice. If only the second
// download fails, a browser that remembers failed imports still needs a reload.

import { beginWork } from './pending-work.ts';

/** Thrown when a file cannot be downloaded. The error message is the file's URL. */
export class NotLoaded extends Error {}

/** `failed` is sent for every failed download, even if nothing is waiting for it. */
type Listener = (event: 'failed' | 'stalled' | 'resumed') => void;

/** Adds a file to the document with the function given to `setLinker`. Does nothing in a worker. */
let link = (_address: string): Promise<void> | undefined => undefined;

export function setLinker(linker: typeof link): void {
  link = linker;
}

/** The files that this thread has already loaded. */
export const loaded = new Set<string>();

const fetching = new Map<string, Promise<void>>();
const failed = new Set<string>();
const waiting = new Set<() => void>();
const listeners = new Set<Listener>();
/** How new imports handle a failed download. Only `waits` pauses until the user retries. */
let mode: 'waits' | 'once' | 'startup' = 'waits';

const notify: Listener = (event) => listeners.forEach((listener) => listener(event));

export function onDownloads(listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const isStalled = (): boolean => waiting.size > 0;

/** Marks downloads as stalled until “Try again” calls `resume`, or until the returned function is called. */
export function stall(resume: () => void): () => void {
  waiting.add(resume);
  notify('stalled');
  return () => {
    if (waiting.delete(resume) && !isStalled()) notify('resumed');
  };
}

/** Resolves when `needed` settles or a download stalls, for callers that should not wait for the user to retry. */
export const settledOrStalled = (needed: Promise<unknown>): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      stopListening();
      resolve();
    };
    const stopListening = onDownloads((event) => event === 'stalled' && end());
    needed.then(end, end);
  });

export function retryDownloads(): void {
  const resumes = [...waiting];
  waiting.clear();
  notify('resumed');
  for (const resume of resumes) resume();
}

/** Runs `load` in the chosen mode, which applies only to imports that start before its first `await`. */
function inMode<Result>(chosen: typeof mode, load: () => Result): Result {
  mode = chosen;
  try {
    return load();
  } finally {
    mode = 'waits';
  }
}

/** Makes the imports in `load` reject with `NotLoaded` instead of waiting, for callers that show the failure themselves. */
export const tryOnce = <Result>(load: () => Result): Result => inMode('once', load);

/** Runs startup imports by the fastest path, without retries. At this stage the user can simply reload the page. */
export const atStartup = <Result>(load: () => Result): Result => inMode('startup', load);

async function fetchFile(address: string): Promise<void> {
  try {
    // Bypass the cache on a retry, because the browser may have cached the error response.
    const response = await fetch(address, { cache: failed.has(address) ? 'reload' : 'default' });
    await response.arrayBuffer();
    if (!isFile(response)) throw new NotLoaded(address);
  } catch {
    failed.add(address);
    notify('failed');
    throw new NotLoaded(address);
  } finally {
    fetching.delete(address);
  }
  // The file has now arrived, so resume the stalled imports without waiting for the user to retry.
  if (failed.delete(address)) retryDownloads();
}

/** Checks that the response is not an HTML page, which some hosts serve for every unknown URL. */
const isFile = ({ ok, headers }: Response): boolean =>
  ok && headers.get('content-type')?.includes('html') !== true;

function fetchShared(address: string): Promise<void> {
  const arriving = fetching.get(address) ?? fetchFile(address);
  fetching.set(address, arriving);
  return arriving;
}

/** Prepares these files for import. It fetches them first, because a browser may remember a failed import until a reload. */
export async function download(addresses: readonly string[], fetchesFirst = true): Promise<void> {
  const missing = addresses.filter((address) => !loaded.has(address));
  if (fetchesFirst) await Promise.all(missing.map(fetchShared));
  await Promise.all(missing.map(async (address) => link(address)));
}

/** @public The build calls this with the files that `load` needs, relative to `importer`. (scripts/page-parts.mjs) */
export async function importPart<Module>(
  load: () => Promise<Module>,
  files: readonly string[] = [],
  importer?: string,
): Promise<Module> {
  const waits = mode === 'waits';
  const fetchesFirst = mode !== 'startup';
  const addresses = files.map((file) => new URL(file, importer).href);
  const endWork = beginWork('import');
  try {
    await download(addresses, fetchesFirst);
    const module = await load().catch(async (error: unknown) => {
      // Download again to find out whether the network went down, because the import error does not say.
      await download(addresses, fetchesFirst);
      throw error;
    });
    for (const address of addresses) loaded.add(address);
    return module;
  } catch (error) {
    if (!waits || !(error instanceof NotLoaded)) throw error;
    await new Promise<void>((resume) => void stall(resume));
    return importPart(load, files, importer);
  } finally {
    endWork();
  }
}

/** @public The build calls this for `import(…).then(callback)`. Here `load` resolves to a function that runs the callback. */
export const importPartAndCall = async <Result>(
  ...args: Parameters<typeof importPart<() => Result>>
): Promise<Result> => (await importPart(...args))();
