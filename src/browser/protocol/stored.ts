// What all of Loom's databases share: their format numbers, and the possible results of opening one. A missing
// database, a damaged one and one that a newer Loom wrote are three different cases.
// Untranslated file: damage is described for a bug report, and the description is stored.

import { unwrap, type IDBPDatabase } from 'idb';
import { openDatabase } from './database-requests.ts';

/** The number of the data's format. It grows when an older Loom could no longer read what is stored. */
const DATA_FORMAT = 1;

/** Stored data that cannot be read back: where it is, and what is wrong with it, as a sentence. */
export class DamagedData extends Error {
  override readonly name = 'DamagedData';
  readonly where: string;
  readonly what: string;
  /** A newer Loom wrote it: nothing is broken. */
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

/** The text of whatever was thrown. */
export const reasonOf = (error: unknown): string =>
  error instanceof Error
    ? error.message === ''
      ? error.name
      : `${error.name}: ${error.message}`
    : String(error);

const nameOf = (error: unknown): string => (error instanceof Error ? error.name : '');

/** True if the browser's storage has no room left. */
export const isQuotaExceeded = (error: unknown): boolean => nameOf(error) === 'QuotaExceededError';

/** A connection has this long to finish its writes before it closes for an upgrade. */
const GIVE_WAY_MS = 5000;

/** The browser aborts a connection's transactions before it reports the closing, so a failed request has to ask. */
export const isClosed = (database: IDBPDatabase): Promise<boolean> =>
  database.count('loom').then(
    () => false,
    () => true,
  );

/**
 * Opens a database of Loom's; null if there is none and `create` is false. Throws DamagedData if a newer Loom made it
 * or an object store is missing.
 */
export async function openStored(
  name: string,
  create: boolean,
  fill: (database: IDBPDatabase) => void,
): Promise<IDBPDatabase | null> {
  let absent = false;
  let refused: unknown = null;
  try {
    return await openDatabase(name, DATA_FORMAT, {
      upgrade(database, _oldVersion, _newVersion, transaction) {
        // Opening fails with its transaction, but says less about why.
        transaction.done.catch((error: unknown) => {
          refused = error;
        });
        if (create) return fill(database);
        absent = true;
        // An aborted upgrade leaves no trace of the database.
        transaction.abort();
      },
      blocking(_version, wanted, { target }) {
        const close = (): void => (target as IDBDatabase).close();
        if (wanted === null) close();
        else setTimeout(close, GIVE_WAY_MS);
      },
    });
  } catch (error) {
    if (absent) return null;
    if (nameOf(error) === 'VersionError') throw laterFormat(name);
    throw refused ?? error;
  }
}

const laterFormat = (name: string): DamagedData =>
  new DamagedData(
    name,
    'A newer version of Loom wrote this data, and this version cannot read it.',
    true,
  );

/**
 * Opens a database that says in `loom` which format it has, with these object stores; null if there is none and
 * `create` is false. Throws DamagedData if it is not one that this Loom can read.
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
    const format: unknown = await database.get('loom', 'format');
    if (typeof format === 'number' && format > DATA_FORMAT) throw laterFormat(`${name}, loom`);
    if (format !== DATA_FORMAT)
      throw new DamagedData(`${name}, loom`, 'Its format number cannot be read.');
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}
