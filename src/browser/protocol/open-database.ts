// Opens Loom's IndexedDB databases and checks their format version. It distinguishes between a missing database, a
// damaged one, and one written by a newer version of Loom.
// Untranslated file: its descriptions of damaged data are stored, and are meant for bug reports.

import { unwrap, type IDBPDatabase } from 'idb';
import { listDatabases, openDatabase } from './database-requests.ts';

/** The data format version. Increment it for any change that older versions of Loom cannot read. */
const DATA_FORMAT = 1;

/** Thrown when stored data cannot be read. It carries the location and a sentence that describes the problem. */
export class DamagedData extends Error {
  override readonly name = 'DamagedData';
  readonly where: string;
  readonly what: string;
  /** True if the data is intact but was written by a newer Loom. */
  readonly later: boolean;

  constructor(where: string, what: string, later = false) {
    super(`${where}: ${what}`);
    this.where = where;
    this.what = what;
    this.later = later;
  }
}

/** The result, or null if the data is damaged. Data from a newer Loom is not damaged, so that error is rethrown. */
export async function unlessDamaged<T>(reading: Promise<T>): Promise<T | null> {
  try {
    return await reading;
  } catch (error) {
    if (!(error instanceof DamagedData) || error.later) throw error;
    return null;
  }
}

export function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.message === '' ? error.name : `${error.name}: ${error.message}`;
}

const nameOf = (error: unknown): string => (error instanceof Error ? error.name : '');

export const isQuotaExceeded = (error: unknown): boolean => nameOf(error) === 'QuotaExceededError';

/** A connection has this long to finish its writes before it closes for an upgrade. */
const CLOSE_DELAY_MS = 5000;

/** Checks for a closed connection with a test read, because the browser aborts transactions before firing `close`. */
export const isClosed = (database: IDBPDatabase): Promise<boolean> =>
  database.count('loom').then(
    () => false,
    () => true,
  );

/**
 * Whether the database is known to be missing without an attempt to open it. Only the page's own thread checks, because
 * WebKit can freeze that thread in the middle of the attempt's upgrade, which then blocks the next page.
 */
async function isKnownMissing(name: string): Promise<boolean> {
  if (!('document' in globalThis)) return false;
  return (await listDatabases()).every((each) => each.name !== name);
}

/**
 * Opens one of Loom's databases. Returns null if it is missing and `create` is false. Throws DamagedData if a newer Loom
 * created it or an object store is missing.
 */
export async function openStored(
  name: string,
  create: boolean,
  fill: (database: IDBPDatabase) => void,
): Promise<IDBPDatabase | null> {
  if (!create && (await isKnownMissing(name))) return null;
  let absent = false;
  let transactionError: unknown = null;
  try {
    return await openDatabase(name, DATA_FORMAT, {
      upgrade(database, _oldVersion, _newVersion, transaction) {
        // Keep the transaction's error, which is more specific than the open request's.
        transaction.done.catch((error: unknown) => {
          transactionError = error;
        });
        if (create) return fill(database);
        absent = true;
        // Abort the upgrade, so that opening a missing database does not create it.
        transaction.abort();
      },
      blocking(_version, newVersion, { target }) {
        const close = (): void => (target as IDBDatabase).close();
        if (newVersion === null) close();
        else setTimeout(close, CLOSE_DELAY_MS);
      },
    });
  } catch (error) {
    if (absent) return null;
    if (nameOf(error) === 'VersionError') throw newerFormatError(name);
    throw transactionError ?? error;
  }
}

const newerFormatError = (name: string): DamagedData =>
  new DamagedData(
    name,
    'A newer version of Loom wrote this data, and this version cannot read it.',
    true,
  );

/**
 * Opens a database with these object stores, and checks the format version in its `loom` store. Returns null if it is
 * missing and `create` is false. Throws DamagedData if this version of Loom cannot read it.
 */
export async function openWithFormat(
  name: string,
  stores: readonly string[],
  create = true,
): Promise<IDBPDatabase | null> {
  const database = await openStored(name, create, (fresh) => {
    for (const store of stores) fresh.createObjectStore(store);
    unwrap(fresh.createObjectStore('loom')).put(DATA_FORMAT, 'format');
  });
  if (database === null) return null;
  try {
    const missing = [...stores, 'loom'].find((store) => !database.objectStoreNames.contains(store));
    if (missing !== undefined)
      throw new DamagedData(name, `The object store ${missing} is missing.`);
    // Wait for the transaction too, so that it does not overlap with the caller's first one (see `oneAtATime`).
    const { store, done } = database.transaction('loom');
    const [format]: [unknown, void] = await Promise.all([store.get('format'), done]);
    if (typeof format === 'number' && format > DATA_FORMAT) throw newerFormatError(`${name}, loom`);
    if (format !== DATA_FORMAT)
      throw new DamagedData(`${name}, loom`, 'Its format number cannot be read.');
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}
