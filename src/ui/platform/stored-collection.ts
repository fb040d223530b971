// Stores a list of user work in localStorage, with one key per item, shared by all tabs. Nothing is lost silently. An
// item that this version cannot read is kept and listed as unreadable. An item that exceeds the quota or the limit lasts
// until this tab closes, and never evicts an older one.

import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { t } from '../../language/translate.ts';
import {
  removeLocal,
  itemsOf,
  newKey,
  storageFullWords,
  watchOtherTabs,
  writeText,
  type LocalItem,
  type UnreadableItem,
} from './web-storage.ts';
import { showNotice } from './notices.ts';

export type ItemRead<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly name: string; readonly reason: string };

export interface StoredEntry<T> extends LocalItem {
  /** The part of the key after `kind.`. */
  readonly name: string;
  readonly value: T;
  /** False if the item exists only in this tab's memory. */
  readonly isStored: boolean;
}

export interface CollectionContents<T> {
  /** The memory-only entries, then the stored ones in descending key order. An unchanged item keeps the same `value` object. */
  readonly entries: readonly StoredEntry<T>[];
  readonly unreadable: readonly UnreadableItem[];
}

interface Options {
  /**
   * Access to items saved in an earlier release's format, which are read without being migrated. Their keys must start
   * with the collection's kind, or with `watches`.
   */
  readonly earlier?: {
    readonly items: () => LocalItem[];
    readonly remove?: (item: LocalItem) => void;
    readonly watches?: string;
  };
}

export interface PutOptions {
  /** The key's suffix. The item overwrites any other with that name. By default it gets a unique key. */
  readonly name?: string;
  /** Earlier versions of the item, which are removed only once the new one is stored. */
  readonly replaces?: readonly LocalItem[];
  /** Refuses a new item if this many are stored. */
  readonly limit?: number;
}

export interface Collection<T> {
  readonly use: UseBoundStore<StoreApi<CollectionContents<T>>>;
  readonly put: (text: string, options?: PutOptions) => PutResult;
  /** Removes all the given copies of an item. Returns a function that undoes the removal. */
  readonly remove: (copies: readonly LocalItem[]) => () => void;
}

export interface PutResult extends LocalItem {
  readonly refusal: 'limit' | 'no-room' | null;
}

/** Creates a collection stored under keys that start with `kind`. `read` parses an item from its text and name. */
export function storedCollection<T>(
  kind: string,
  read: (text: string, name: string) => ItemRead<T>,
  { earlier }: Options = {},
): Collection<T> {
  let unstored: readonly LocalItem[] = [];
  let cache = new Map<string, ItemRead<T>>();

  function readAll(): CollectionContents<T> {
    const before = cache;
    cache = new Map();
    const entries: StoredEntry<T>[] = [];
    const unreadable: UnreadableItem[] = [];
    const stored = [...itemsOf(kind), ...(earlier?.items() ?? [])];
    for (const item of [...unstored, ...stored.filter((each) => !hasKey(unstored, each))]) {
      const id = `${item.key} ${item.text}`;
      const name = item.key.slice(kind.length + 1);
      const found = before.get(id) ?? read(item.text, name);
      cache.set(id, found);
      if (found.ok)
        entries.push({ ...item, name, value: found.value, isStored: !unstored.includes(item) });
      else unreadable.push({ ...item, name: found.name, reason: found.reason });
    }
    return { entries, unreadable };
  }

  const use = create(readAll);
  const refresh = (): void => use.setState(readAll());
  watchOtherTabs(kind, refresh);
  if (earlier?.watches !== undefined) watchOtherTabs(earlier.watches, refresh);

  function erase(item: LocalItem): void {
    if (item.key.startsWith(`${kind}.`) || earlier?.remove === undefined) removeLocal(item.key);
    else earlier.remove(item);
  }

  function write(item: LocalItem, replaces: readonly LocalItem[], max: number): PutResult {
    const { entries, unreadable } = readAll();
    const stored = entries.filter(({ isStored }) => isStored);
    const isNew = ![item, ...replaces].some((each) => hasKey(stored, each));
    const isOverLimit = isNew && new Set(stored.map(({ text }) => text)).size >= max;
    // Move an unreadable item to a new key instead of overwriting it, because a later Loom may be able to read it.
    const conflict = unreadable.find(({ key }) => key === item.key);
    const isStored =
      !isOverLimit &&
      (conflict === undefined || writeText('localStorage', newKey(kind), conflict.text)) &&
      writeText('localStorage', item.key, item.text);
    unstored = unstored.filter((each) => !hasKey([item, ...replaces], each));
    if (isStored) replaces.filter(({ key }) => key !== item.key).forEach(erase);
    else unstored = [item, ...unstored];
    refresh();
    const refusal = isOverLimit ? 'limit' : 'no-room';
    return { ...item, refusal: isStored ? null : refusal };
  }

  return {
    use,
    put: (text, { name, replaces = [], limit = Infinity } = {}) =>
      write({ key: name === undefined ? newKey(kind) : `${kind}.${name}`, text }, replaces, limit),
    remove(copies) {
      copies.forEach(erase);
      unstored = unstored.filter((each) => !hasKey(copies, each));
      refresh();
      const [item] = copies;
      // Undo restores the item under a new key, because another tab may be about to remove the old one.
      return () => {
        if (item === undefined) return;
        if (write({ key: newKey(kind), text: item.text }, [], Infinity).refusal !== null)
          showNotice({
            topic: 'lesson',
            text: t('It is back, but not stored. {reason} It lasts until you close this tab.', {
              reason: storageFullWords(),
            }),
          });
      };
    },
  };
}

const hasKey = (items: readonly LocalItem[], { key }: LocalItem): boolean =>
  items.some((item) => item.key === key);
