// The one table of what each edition and format implies for kinds of keys, waiting, comparisons and the page's
// settings. Readers apply it, and other code sees only the resulting `Dialect`.

import { t } from '../../language/translate.ts';
import { LIBRARY_DIALECT, type Dialect } from '../../projections/state/dialect.ts';
import { EARLY_PAGE_SETTINGS, PAGE_SETTINGS, type SettingChanges } from '../../tikv/config.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';

export const APIS: readonly KeySpace[] = ['raw', 'txn'];

export interface Meanings {
  readonly dialect: Dialect;
  /** The settings that the page writes into the clusters that it makes. */
  readonly pageSettings: SettingChanges;
  /** Whether a script's line, or a lesson's step without `until`, waits for its effect unless the file says otherwise. */
  readonly waits: boolean;
  /** Whether a script fails if it ends with a request that it waited for in vain. */
  readonly needsAnswers: boolean;
  /** Whether a script without a `clients` line starts with the clients that its lines use. */
  readonly countsClients: boolean;
  /**
   * Whether a schedule means what a textbook means: where missing commits go, which names are one key, what keys start
   * at, how exactly it computes, and what a shared lock does. The edition decides this in a lesson too. Without it,
   * missing commits come at the end, every name is its own key, keys start at 0, all results are rounded to 12 digits,
   * and a shared lock is an exclusive one.
   */
  readonly textbookSchedules: boolean;
}

export const MEANINGS = {
  /** Editions 1 to 6, lessons in `loom/1`, experiments and rule exercises. */
  early: {
    dialect: {
      api: 'raw',
      firstKind: 'raw',
      convertsSamples: true,
      readsNumbers: false,
      variesValues: false,
      limitsRegions: false,
      locksLikeTidb: false,
    },
    pageSettings: EARLY_PAGE_SETTINGS,
    waits: false,
    needsAnswers: false,
    countsClients: false,
    textbookSchedules: false,
  },
  /** Edition 7 and later, and lessons in `loom/2`. */
  current: {
    dialect: LIBRARY_DIALECT,
    pageSettings: PAGE_SETTINGS,
    waits: true,
    needsAnswers: true,
    countsClients: true,
    textbookSchedules: true,
  },
} as const satisfies Record<string, Meanings>;

/** A lesson's format decides its meanings. Its edition decides only the engine's rules. */
export const LESSON_FORMATS = {
  'loom/1': MEANINGS.early,
  'loom/2': MEANINGS.current,
} as const satisfies Record<string, Meanings>;

const LAST_EARLY_EDITION = 6;

/** The meanings of a script, program or page address. Whatever names no edition has the newest. */
export const meaningsOfEdition = (edition: number | null | undefined): Meanings =>
  (edition ?? NEWEST_EDITION) <= LAST_EARLY_EDITION ? MEANINGS.early : MEANINGS.current;

/**
 * Adapts a lesson format's dialect to the lesson's edition. The limit of Regions is a rule of the engine, so it follows
 * the edition alone. Locking reads keep their early meaning if either the format or the edition is early.
 */
export function inEdition(dialect: Dialect, edition: number): Dialect {
  const { limitsRegions, locksLikeTidb } = meaningsOfEdition(edition).dialect;
  return { ...dialect, limitsRegions, locksLikeTidb: locksLikeTidb && dialect.locksLikeTidb };
}

export interface KeyChoice {
  /** The `api` that the user named, if any. */
  readonly api?: KeySpace | null | undefined;
  /** Whether an empty cluster is transactional, as it is in the page and in a script that uses a transaction. */
  readonly isTransactional?: boolean;
}

/** Applies a choice of keys to the meanings. The early meanings leave no choice. */
export function dialectOf({ dialect }: Meanings, { api, isTransactional }: KeyChoice): Dialect {
  if (dialect.api !== null) return dialect;
  return { ...dialect, api: api ?? null, firstKind: api ?? (isTransactional ? 'txn' : 'raw') };
}

/** The dialect of the page, whose address may name an edition and an `api`. */
export const pageDialect = (edition?: number, api?: KeyChoice['api']): Dialect =>
  dialectOf(meaningsOfEdition(edition), { api, isTransactional: true });

/** Explains why this `api` cannot be used with this edition, or returns null if it can. */
export function apiProblem(api: unknown, edition: number | null | undefined): string | null {
  if (api === undefined || api === null) return null;
  if (!APIS.some((each) => each === api))
    return t('`{word}` is not a kind of key. Use raw or txn.', {
      word: typeof api === 'string' ? api : JSON.stringify(api),
    });
  const fixed = meaningsOfEdition(edition).dialect.api;
  return fixed === null || fixed === api
    ? null
    : t('Edition {edition} always has api raw. Leave out the edition to use api txn.', {
        edition: edition ?? NEWEST_EDITION,
      });
}
