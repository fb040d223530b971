// The interface through which a thread accesses the single-file build (Loom as one HTML file).
//
// The file holds the ordinary build as a zip, so it runs the same code as a server's copy.

export type WorkerName = 'conductor' | 'node';

export interface SingleFile {
  /** Reads a bundled file by its path, such as `licenses.txt`. */
  read(path: string): Uint8Array<ArrayBuffer>;
  /** Returns a URL from which this thread can import a bundled script, given its name in `assets/`. */
  moduleAddress(name: string): string;
  startWorker(name: WorkerName): Worker;
}

export interface SingleFileScope {
  loomFile?: SingleFile;
}

/** Returns the single-file build's API, or undefined in the regular multi-file build. */
export const singleFile = (): SingleFile | undefined => (globalThis as SingleFileScope).loomFile;
