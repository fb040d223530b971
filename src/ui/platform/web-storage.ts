// Wraps `localStorage` and `sessionStorage` for data that must survive a reload. Tabs share localStorage without a lock,
// so a tab may read a stale value. A key that several tabs write may therefore hold only a preference, where the last
// write wins. User work goes into `stored-collection.ts` or `stored-records.ts`.

import { t } from '../../language/translate.ts';
import { isEmbedScreen } from '../navigation/opening-query.ts';
import { showNotice } from './notices.ts';
import { EARLIER_KEYS, MIGRATIONS } from './storage-migrations.ts';
import { isRecord } from '../../base/plain.ts';
import { wallClock } from '../clock/wall-clock.ts';

type StorageArea = 'localStorage' | 'sessionStorage';

const PREFIX = 'loom.';

/** What this tab has read or written in localStorage, by full key, so that it can be restored if the browser clears it. */
const known = new Map<string, string>();

/** In an embed, this throws as if storage were blocked, so that every reader sees the same page and nothing is saved. */
function storage(area: StorageArea): Storage {
  // Untranslated: every caller catches this error, so users never see it.
  if (isEmbedScreen()) throw new Error('An embed has no storage.');
  return globalThis[area];
}

/** Returns the text in today's shape. It is null if nothing is stored, or the browser blocks storage. */
export function readText(area: StorageArea, key: string): string | null {
  const text = storedText(area, key);
  const [kind = ''] = key.split('.');
  const migrations = area === 'localStorage' && MIGRATIONS.get(kind);
  if (!migrations) return text;
  const around = { name: key.slice(kind.length + 1), stored: storedValue };
  const item = migrations.reduce((each, migrate) => migrate(each, around), recordIn(text));
  return item === null ? text : JSON.stringify(item);
}

function storedValue(key: string): unknown {
  const text = storedText('localStorage', key);
  return parseJson(text ?? '') ?? text;
}

function storedText(area: StorageArea, key: string): string | null {
  try {
    const text = storage(area).getItem(PREFIX + key);
    if (area === 'localStorage' && text !== null) known.set(PREFIX + key, text);
    return text;
  } catch {
    return null;
  }
}

/** Returns false if storage is blocked or full. */
export function writeText(area: StorageArea, key: string, text: string): boolean {
  try {
    storage(area).setItem(PREFIX + key, text);
    if (area === 'localStorage') known.set(PREFIX + key, text);
    return true;
  } catch {
    return false;
  }
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

type StoredRecord = Readonly<Record<string, unknown>>;

function recordIn(text: string | null): StoredRecord | null {
  const data = parseJson(text ?? '');
  return isRecord(data) ? data : null;
}

/** Returns null if nothing readable is stored. The caller must validate the fields. */
export const readLocal = (area: StorageArea, key: string): StoredRecord | null =>
  recordIn(readText(area, key));

export const writeLocal = (area: StorageArea, key: string, data: object): boolean =>
  writeText(area, key, JSON.stringify(data));

export function removeLocal(key: string): void {
  known.delete(PREFIX + key);
  try {
    storage('localStorage').removeItem(PREFIX + key);
  } catch {
    // If storage is blocked, there is nothing to remove.
  }
}

/** Whether localStorage currently accepts writes. Check this before promising that something will be saved. */
export function canStore(): boolean {
  const isWritten = writeText('localStorage', 'probe', '');
  removeLocal('probe');
  return isWritten;
}

export interface LocalItem {
  readonly key: string;
  readonly text: string;
}

/** The items whose keys start with `kind.`, in descending key order. For keys from `newKey`, that is newest first. */
export function itemsOf(kind: string): LocalItem[] {
  return allKeys()
    .filter((key) => key.startsWith(`${PREFIX}${kind}.`))
    .toSorted()
    .toReversed()
    .map((fullKey) => fullKey.slice(PREFIX.length))
    .concat(EARLIER_KEYS.get(kind) ?? [])
    .flatMap((key) => {
      const text = readText('localStorage', key);
      return text === null ? [] : [{ key, text }];
    });
}

function allKeys(): string[] {
  try {
    return Object.keys(storage('localStorage'));
  } catch {
    return [];
  }
}

let lastStamp = 0;

/** Returns a unique stamp that no other tab will choose. Stamps sort by creation time, and after all `earlier` ones. */
export function newStamp(earlier: readonly string[] = []): string {
  const times = [lastStamp, ...earlier.map((stamp) => Number.parseInt(stamp, 36))];
  lastStamp = Math.max(Math.max(...times) + 1, wallClock.date());
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
  return `${lastStamp.toString(36).padStart(9, '0')}-${random.toString(36).padStart(7, '0')}`;
}

export const newKey = (kind: string): string => `${kind}.${newStamp()}`;

/** Calls `changed` when another tab changes a key that starts with `start`, or clears the storage. */
export function watchOtherTabs(start: string, changed: () => void): void {
  addEventListener('storage', ({ key, newValue }) => {
    if (key === null) restoreKnown();
    else if (newValue === null) known.delete(key);
    else if (known.has(key)) known.set(key, newValue);
    if (key === null || key.startsWith(PREFIX + start)) changed();
  });
}

function restoreKnown(): void {
  const stored = new Set(allKeys());
  const written = [...known]
    .filter(([key]) => !stored.has(key))
    .map(([key, text]) => writeText('localStorage', key.slice(PREFIX.length), text));
  if (written.length === 0) return;
  showNotice({
    topic: 'cleared',
    head: t('The browser cleared your settings, and any lessons, progress and homework.'),
    text: written.includes(false)
      ? t('Loom could not store them again. Save or hand in whatever is still open.')
      : t('Loom stored again what this tab had loaded. The rest may be gone.'),
  });
}

/** Stored data that this version cannot read. It stays until the user removes it. */
export interface UnreadableItem extends LocalItem {
  readonly name: string;
  readonly reason: string;
}

export const storageFullWords = (): string => t('The browser’s storage is full or blocked.');
