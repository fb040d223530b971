// Detects when one of this tab's IndexedDB databases is deleted or about to be upgraded. The browser notifies only open
// connections, so this keeps its own connection to each database, including the disks of killed nodes and those written
// by workers. Checkpoints are only a cache, and are not watched. On an upgrade the tab closes its cluster normally, and
// any connection still open after five seconds is closed anyway.

import type { IDBPDatabase } from 'idb';
import { openStored } from '../protocol/open-database.ts';

export interface Interruption {
  /** `lost` means that the database was force-closed or deleted. `upgrade` means that a newer Loom is waiting to open it. */
  readonly kind: 'lost' | 'upgrade';
  readonly where: string;
}

export class DatabaseWatch {
  readonly report: (interruption: Interruption) => void;
  readonly #databases = new Map<string, IDBPDatabase>();

  constructor(report: DatabaseWatch['report']) {
    this.report = report;
  }

  /** Starts watching a database, and reports it as lost if it does not exist. */
  async add(where: string): Promise<void> {
    if (!(await this.addIfThere(where))) this.report({ kind: 'lost', where });
  }

  /** Starts watching a database. Returns false if it cannot be opened. */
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
