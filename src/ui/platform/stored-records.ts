// Stores named records of user work that several tabs may change, such as a worksheet. A tab can be out of date, so it
// never overwrites a key. Each change to a field is a new version under a new key, which replaces only the versions that
// the tab has seen. Versions that two tabs wrote without seeing each other both stay, and readers merge them.
//
//   loom.KIND.NAME          the base record, which holds the fields that have no version
//   loom.KIND.NAME~STAMP    one version of one field

import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { equalPlain } from '../../base/plain.ts';
import {
  storedCollection,
  type Collection,
  type ItemRead,
  type StoredEntry,
} from './stored-collection.ts';
import { newStamp, readText, type LocalItem } from './web-storage.ts';

interface RecordFormat<T> {
  /** Returns only the fields that the text has. */
  readonly read: (text: string, name: string) => ItemRead<Partial<T>>;
  readonly write?: (fields: Partial<T>) => string;
  /** Combines versions. By default, the newer version of a field wins. */
  readonly merge?: (older: Partial<T>, newer: Partial<T>) => Partial<T>;
}

export type RecordsByName<T> = ReadonlyMap<string, Partial<T>>;

export interface StoredRecords<T> {
  readonly use: UseBoundStore<StoreApi<RecordsByName<T>>>;
  /** The stored items, which include the unreadable ones. */
  readonly items: Collection<Partial<T>>;
  readonly get: (name: string) => Partial<T> | undefined;
  /** Changes some fields. Whatever the browser refuses to store lasts until this tab closes, and is tried again. */
  readonly change: (name: string, fields: Partial<T>) => void;
  readonly removeFields: (name: string, fields: readonly string[]) => void;
  readonly baseOf: (name: string) => Partial<T> | undefined;
  /** Sets the values that a record starts from. Every change, earlier or later, takes precedence over them. */
  readonly setBase: (name: string, fields: Partial<T>) => void;
  /** False if part of the record exists only in this tab's memory. */
  readonly isStored: (name: string) => boolean;
}

type Entry<T> = StoredEntry<Partial<T>>;

const STAMP = /~([0-9a-z]{9}-[0-9a-z]{7})$/;

const stampOf = ({ key }: LocalItem): string => STAMP.exec(key)?.[1] ?? '';
const recordNameOf = (itemName: string): string => itemName.replace(STAMP, '');
const byStamp = (a: LocalItem, b: LocalItem): number => (stampOf(a) < stampOf(b) ? -1 : 1);

function fieldsWhere<T>(fields: Partial<T>, keeps: (field: string) => boolean): Partial<T> {
  return Object.fromEntries(Object.entries(fields).filter(([field]) => keeps(field))) as Partial<T>;
}

/** If a kind has only one record, name it `''`. Its base record may also be stored under the key `kind`. */
export function storedRecords<T extends object>(
  kind: string,
  {
    read,
    write = (fields) => JSON.stringify(fields),
    merge = (older, newer) => ({ ...older, ...newer }),
  }: RecordFormat<T>,
): StoredRecords<T> {
  function unnamedBase(): LocalItem[] {
    const text = readText('localStorage', kind);
    return text === null ? [] : [{ key: kind, text }];
  }
  const items = storedCollection(kind, (text, name) => read(text, recordNameOf(name)), {
    earlier: { items: unnamedBase },
  });

  const entriesOf = (name: string): Entry<T>[] =>
    items.use.getState().entries.filter((entry) => recordNameOf(entry.name) === name);
  const baseEntryOf = (name: string): Entry<T> | undefined =>
    entriesOf(name).find((entry) => stampOf(entry) === '');
  const versionsOf = (name: string, field: string): Entry<T>[] =>
    entriesOf(name).filter((entry) => stampOf(entry) !== '' && Object.hasOwn(entry.value, field));

  function readAll(): RecordsByName<T> {
    const bases = new Map<string, Partial<T>>();
    const changes = new Map<string, Partial<T>>();
    for (const entry of items.use.getState().entries.toSorted(byStamp)) {
      const name = recordNameOf(entry.name);
      if (stampOf(entry) === '') bases.set(name, entry.value);
      else changes.set(name, merge(changes.get(name) ?? {}, entry.value));
    }
    const names = [...bases.keys(), ...changes.keys()];
    return new Map(names.map((name) => [name, { ...bases.get(name), ...changes.get(name) }]));
  }

  const use = create(readAll);
  let isWriting = false;
  items.use.subscribe(() => isWriting || use.setState(readAll(), true));

  /** Runs several writes, so that subscribers see only their combined result. */
  function together(writes: () => void): void {
    isWriting = true;
    writes();
    isWriting = false;
    use.setState(readAll(), true);
  }

  function change(name: string, fields: Partial<T>): void {
    const current: Readonly<Record<string, unknown>> = use.getState().get(name) ?? {};
    // List the seen versions before writing anything, because a write also loads what other tabs have stored.
    const changed = Object.entries(fields)
      .filter(([field, value]) => !equalPlain(current[field], value))
      .map(([field]) => ({ field, replaces: versionsOf(name, field) }));
    if (changed.length === 0) return;
    together(() => {
      for (const { field, replaces } of changed) {
        const stamp = newStamp(replaces.map(stampOf));
        const text = write(fieldsWhere(fields, (each) => each === field));
        items.put(text, { name: `${name}~${stamp}`, replaces });
      }
      for (const entry of items.use.getState().entries)
        if (!entry.isStored) items.put(entry.text, { name: entry.name });
    });
  }

  function removeFields(name: string, fields: readonly string[]): void {
    const versions = fields.flatMap((field) => versionsOf(name, field));
    const base = baseEntryOf(name);
    const rest = fieldsWhere(base?.value ?? {}, (field) => !fields.includes(field));
    together(() => {
      if (Object.keys(rest).length > 0) items.put(write(rest), { name });
      else if (base !== undefined) items.remove([base]);
      items.remove(versions);
    });
  }

  return {
    use,
    items,
    get: (name) => use.getState().get(name),
    change,
    removeFields,
    baseOf: (name) => baseEntryOf(name)?.value,
    setBase: (name, fields) => void items.put(write(fields), { name }),
    isStored: (name) => entriesOf(name).every(({ isStored }) => isStored),
  };
}
