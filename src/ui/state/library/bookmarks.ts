// Stores where each unfinished lesson was left. Unlike progress, a bookmark is overwritten and removed, so it is stored
// apart, and the tab that wrote it last wins.

import { t } from '../../../language/translate.ts';
import { storedCollection } from '../../platform/stored-collection.ts';
import { parseJson, readText, removeLocal, writeText } from '../../platform/web-storage.ts';
import { isBookmark, type Bookmark } from '../lesson/bookmark.ts';

export const bookmarks = storedCollection<Bookmark>('bookmark', (text) => {
  const value = parseJson(text);
  return isBookmark(value)
    ? { ok: true, value }
    : { ok: false, name: t('Your place in a lesson'), reason: t('It has an unknown form.') };
});

const LATEST = 'latest-bookmark';

const entryNamed = (name: string) =>
  bookmarks.use.getState().entries.find((entry) => entry.name === name);

/** `name` is the lesson's `ownedName`. */
export const bookmarkNamed = (name: string): Bookmark | undefined => entryNamed(name)?.value;

export function saveBookmark(name: string, bookmark: Bookmark): void {
  const text = JSON.stringify(bookmark);
  if (entryNamed(name)?.text !== text) bookmarks.put(text, { name });
  writeText('localStorage', LATEST, name);
}

export function removeBookmark(name: string): void {
  const entry = entryNamed(name);
  if (entry !== undefined) bookmarks.remove([entry]);
  removeLocal(LATEST);
}

/** Moves a bookmark to another name, unless that name has one. */
export function moveBookmark(from: string, to: string): void {
  const entry = entryNamed(from);
  if (entry !== undefined && entryNamed(to) === undefined)
    bookmarks.put(entry.text, { name: to, replaces: [entry] });
}

/** The name of the bookmark in the lesson that the user worked on last, or null if they finished that lesson. */
export function useLatestBookmark(): string | null {
  const latest = readText('localStorage', LATEST);
  return bookmarks.use(({ entries }) => entries.find(({ name }) => name === latest)?.name ?? null);
}
