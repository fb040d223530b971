// Measures, dumps and deletes Loom's IndexedDB databases. Their contents may be corrupt, so no format is assumed.

import { deleteDatabase, listDatabases, openDatabase } from '../protocol/database-requests.ts';
import { reasonOf } from '../protocol/open-database.ts';

/** Lists the databases whose names start with one of these prefixes, sorted by name. */
export async function databasesUnder(...prefixes: readonly string[]): Promise<string[]> {
  const names = (await listDatabases()).flatMap(({ name }) => name ?? []);
  return names.filter((name) => prefixes.some((prefix) => name.startsWith(prefix))).toSorted();
}

export async function deleteUnder(prefix: string): Promise<void> {
  for (const name of await databasesUnder(prefix)) await deleteDatabase(name);
}

type Row = readonly [key: unknown, value: unknown];

async function rowsOf(name: string): Promise<[store: string, rows: Row[]][]> {
  const database = await openDatabase(name, undefined, {
    // Abort the upgrade, so that a database that was just deleted is not recreated empty.
    upgrade(_database, _from, _to, creation) {
      creation.done.catch(() => undefined);
      creation.abort();
    },
  });
  try {
    const read = async (store: string): Promise<[string, Row[]]> => {
      const transaction = database.transaction(store, 'readonly');
      const [keys, values] = await Promise.all([
        transaction.store.getAllKeys(),
        transaction.store.getAll() as Promise<unknown[]>,
      ]);
      return [store, keys.map((key, i) => [key, values[i]] as const)];
    };
    return await Promise.all([...database.objectStoreNames].map(read));
  } finally {
    database.close();
  }
}

/** Whether these databases hold only their own bookkeeping. An unreadable database does not count as empty. */
export async function isEmptyUnder(prefix: string): Promise<boolean> {
  for (const name of await databasesUnder(prefix)) {
    const stores = await rowsOf(name).catch(() => null);
    if (!stores?.every(([store, rows]) => store === 'loom' || rows.length === 0)) return false;
  }
  return true;
}

/** Estimates the size of these databases in bytes, from their serialized keys and values. Null if one is unreadable. */
export async function sizeUnder(prefix: string): Promise<number | null> {
  try {
    let bytes = 0;
    for (const name of await databasesUnder(prefix))
      for (const [, rows] of await rowsOf(name))
        for (const row of rows) bytes += JSON.stringify(jsonSafe(row)).length;
    return bytes;
  } catch {
    return null;
  }
}

/** Dumps these databases as JSON text. An unreadable database appears as an error message. */
export async function dumpUnder(...prefixes: readonly string[]): Promise<string> {
  const databases: unknown[] = [];
  for (const name of await databasesUnder(...prefixes)) {
    try {
      const stores = Object.fromEntries(
        (await rowsOf(name)).map(([store, rows]) => [store, rows.map(jsonSafe)]),
      );
      databases.push({ name, stores });
    } catch (error) {
      databases.push({ name, problem: reasonOf(error) });
    }
  }
  return JSON.stringify({ dump: 'loom-databases/1', databases }, null, 1);
}

/** Replaces anything that JSON cannot represent with a description. */
function jsonSafe(value: unknown): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isFinite(value) ? value : { strange: `${value}` };
  if (typeof value !== 'object') return { strange: typeof value };
  if (value instanceof ArrayBuffer) return { bytes: hex(new Uint8Array(value)) };
  if (ArrayBuffer.isView(value))
    return { bytes: hex(new Uint8Array(value.buffer, value.byteOffset, value.byteLength)) };
  if (Array.isArray(value)) return value.map(jsonSafe);
  if (Object.getPrototypeOf(value) !== Object.prototype)
    return { strange: Object.prototype.toString.call(value) };
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, jsonSafe(field)]));
}

const hex = (bytes: Uint8Array): string =>
  [...bytes].map((unit) => unit.toString(16).padStart(2, '0')).join('');
