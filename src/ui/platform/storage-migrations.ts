// The named migrations that turn what earlier releases left in localStorage into today's shapes. `web-storage.ts` applies
// them to whatever it reads, so each store knows one shape.
//
// A migration is a pure function, and its result is never written back. Reading therefore works when storage is full,
// and a tab of an earlier release still finds its data. Since both releases may go on writing, there is no version
// number: a migration recognizes its old shape, and returns any other item as it is.
//
// This file is part of the first screen. A migration that needs more than its item, such as the lesson reader or a
// student's name, goes into an `earlier-….ts` beside its store.

import { isRecord } from '../../base/plain.ts';

type Item = Readonly<Record<string, unknown>>;

interface Surroundings {
  /** The part of the key after `kind.`. */
  readonly name: string;
  /** Returns what another key holds: its JSON value, or else its text. */
  readonly stored: (key: string) => unknown;
}

/** `item` is null if the key is absent or does not hold a JSON object. Such a key stays as it is if the result is null. */
type Migration = (item: Item | null, around: Surroundings) => Item | null;

/** The first release stored the theme as plain text under `theme`. The script in `index.html` reads that key too. */
const themeFromPlainText: Migration = (item, { stored }) => {
  const theme = stored('theme');
  return item?.['theme'] === undefined && typeof theme === 'string' ? { ...item, theme } : item;
};

/** The console lines of all clusters were once one object under `console`. */
const linesFromSharedKey: Migration = (item, { name, stored }) => {
  const all = item?.['lines'] === undefined ? stored('console') : null;
  return isRecord(all) && Array.isArray(all[name]) ? { ...item, lines: all[name] } : item;
};

/**
 * Adds fields to the layout of each view. The old fields stay, because saving one view's layout rewrites the others,
 * which an earlier release may still read.
 */
const addingToLayouts =
  (added: (layout: Item) => Item | false): Migration =>
  (item) =>
    item &&
    Object.fromEntries(
      Object.entries(item).map(([view, layout]) => [
        view,
        isRecord(layout) ? { ...layout, ...added(layout) } : layout,
      ]),
    );

/** The drawer was a list of its open parts. It now holds only the links, so it stays closed if it showed only the logs. */
const drawerFromParts = addingToLayouts(
  ({ drawer }) => Array.isArray(drawer) && { isDrawerOpen: drawer.includes('links') },
);

/** PD had a side panel of its own, whose content now shows when PD is selected. */
const selectionFromPdPanel = addingToLayouts(({ side }) => side === 'pd' && { selects: 'pd1' });

/** Releases up to 1.1.0 stored the roster's layout beside its text. */
const rosterWithLayout: Migration = (item) => {
  if (typeof item?.['roster'] !== 'string') return item;
  const { roster: text, nameColumns, hasHeader, ...rest } = item;
  return { ...rest, roster: { text, nameColumns, hasHeader } };
};

/** Releases up to 1.1.0 stored a list of pairs where each pair is now a field of its own. */
const fieldsFromPairs =
  (list: string, prefix: string): Migration =>
  (item) => {
    const { [list]: pairs, ...rest } = item ?? {};
    if (!Array.isArray(pairs)) return item;
    const fields = pairs.filter(Array.isArray).map(([key, value]) => [prefix + key, String(value)]);
    return { ...rest, ...Object.fromEntries(fields) };
  };

/** The migrations of the keys `KIND` and `KIND.NAME`, oldest first. Never remove one. */
export const MIGRATIONS: ReadonlyMap<string, readonly Migration[]> = new Map([
  ['look', [themeFromPlainText]],
  ['console', [linesFromSharedKey]],
  ['panels', [selectionFromPdPanel, drawerFromParts]],
  [
    'gradebook',
    [
      rosterWithLayout,
      fieldsFromPairs('gradeHeadings', 'heading:'),
      fieldsFromPairs('decisions', 'decision:'),
    ],
  ],
]);

/** Keys that are listed as the oldest item of a kind. Release 1.1.0 kept only the last schedule. */
export const EARLIER_KEYS: ReadonlyMap<string, string> = new Map([['schedule', 'last-schedule']]);
