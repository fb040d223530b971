// Detects when this tab loses a database. The browser notifies only open connections, so the watch keeps its own
// connection to each database, including the disk of a killed node and a disk that a worker writes. Checkpoints are only
// a cache, and are not watched. For an upgrade, the tab ends its cluster as if another had been opened, and a connection
// that is still open after five seconds closes anyway.

import type { IDBPDatabase } from 'idb';
import { openStored } from '../protocol/open-database.ts';

export interface Interruption {
  /** `lost` means that the database was force-closed or deleted, and `upgrade` that a newer Loom is waiting for it. */
  readonly kind: 'lost' | 'upgrade';
  readonly where: string;
}

export class DatabaseWatch {
  readonly report: (interruption: Interruption) => void;
  readonly #databases = new Map<string, IDBPDatabase>();

  constructor(report: DatabaseWatch['report']) {
    this.report = report;
  }

  /** Watches a database that must exist. */
  async add(where: string): Promise<void> {
    if (!(await this.addIfThere(where))) this.report({ kind: 'lost', where });
  }

  /** False if the database cannot be opened. */
  async addIfThere(where: string): Promise<boolean> {
    if (this.#databases.has(where)) return true;
    const database = await openStored(where, false, () => undefined).catch(() => null);
    if (database === null) return false;
    this.remove(where);
    this.#databases.set(where, database);
    const end = (kind: Interruption['kind']): void => {
      if (this.#databases.get(where) !== database) return;
      this.remove(where);
      this.report({ kind, where });
    };
    database.addEventListener('close', () => end('lost'));
    database.addEventListener('versionchange', ({ newVersion }) =>
      end(newVersion === null ? 'lost' : 'upgrade'),
    );
    return true;
  }

  /** Stops watching a database. Call this before Loom itself deletes it. */
  remove(name: string): void {
    this.#databases.get(name)?.close();
    this.#databases.delete(name);
  }

  clear(): void {
    for (const name of this.#databases.keys()) this.remove(name);
  }
}
