// Wraps opening, deleting and listing IndexedDB databases so that every request and transaction settles. Chromium
// leaves some of them hanging when it clears storage, and WebKit does when the user leaves the page.
//
// In WebKit, a page that the user leaves can block a database for the next page. That happens if a worker stops with
// two transactions on one connection (WebKit bug 324094) or just after an explicit commit, which `oneAtATime` and
// `commitEarly` prevent. It also happens if the back/forward cache freezes a page with its transactions open, which
// ui/platform/page-cache.ts prevents. A read and a write can still overlap briefly while a cluster starts, so the
// notice for a blocked database ends by advising a restart of the browser.

import { deleteDB, openDB, unwrap, wrap, type IDBPDatabase, type OpenDBCallbacks } from 'idb';

/** How many seconds to wait before reporting a delay to the page. A large transaction can legitimately take a few. */
const SLOW_REQUEST = 3;
const SLOW_TRANSACTION = 10;
/** Allocating this many bytes forces V8 to collect garbage. The memory is never used. */
const COLLECTION_BYTES = 2 ** 27;

/** The value of `waitingFor` when waiting for the database list or a cluster's lock rather than for a single database. */
export const WHOLE_STORAGE = 'loom/*';

const overdue = new Map<Promise<unknown>, string>();
let onWaiting: ((name: string | null) => void) | null = null;
let wasOpeningAborted = false;

const connections = new Set<IDBDatabase>();
const unfinished = new Set<IDBTransaction>();
let isAbandoned = false;

/** The listener receives the name of the database that this thread is stuck on, and null when the wait ends. */
export function reportWaiting(listener: typeof onWaiting): void {
  onWaiting = listener;
}

/**
 * Forces garbage collection to work around a Chromium bug: after an open request is aborted just before its upgrade, the
 * thread gets no IndexedDB events until that request is collected.
 */
function collectGarbage(): void {
  try {
    // Use `Reflect.construct`, because the minifier would remove an unused `new` expression.
    Reflect.construct(ArrayBuffer, [COLLECTION_BYTES]);
  } catch {
    // Ignore a failed allocation, because V8 collects garbage before giving up.
  }
}

interface Wait {
  readonly name: string;
  /** The number of seconds after which the wait is reported to the page. */
  readonly slow: number;
  /** Called after 1, 2, 4, … seconds. */
  readonly repeat?: () => void;
}

/** Watches a request with a timer, because no event fires if it is dropped or stuck behind another tab's request. */
function waitFor<T>(answer: Promise<T>, { name, slow, repeat }: Wait): Promise<T> {
  const factory = globalThis.indexedDB;
  let seconds = 0;
  const timer = setInterval(() => {
    // Stop retrying if a test has replaced `indexedDB`, so that the request does not leak into the new instance.
    if (globalThis.indexedDB !== factory) return clearInterval(timer);
    seconds += 1;
    if (wasOpeningAborted) collectGarbage();
    if (Number.isInteger(Math.log2(seconds))) repeat?.();
    if (seconds !== slow) return;
    overdue.set(answer, name);
    onWaiting?.(name);
  }, 1000);
  return answer.finally(() => {
    clearInterval(timer);
    if (overdue.delete(answer)) onWaiting?.([...overdue.values()][0] ?? null);
  });
}

/** Reports a long wait for a resource that a database depends on, such as its lock or the worker that writes to it. */
export const reportIfSlow = <T>(name: string, answer: Promise<T>): Promise<T> =>
  waitFor(answer, { name, slow: SLOW_TRANSACTION });

/** Retries a request until it gets a response. A retried request may only have been slow, so late responses go to `discard`. */
function requestWithRetries<T>(
  name: string,
  request: () => Promise<T>,
  discard?: (late: T) => void,
): Promise<T> {
  if (isAbandoned) return new Promise(() => undefined);
  let isAnswered = false;
  let repeat!: () => void;
  const answer = new Promise<T>((resolve, reject) => {
    const send = async (): Promise<void> => {
      try {
        const result = await request();
        if (isAnswered) discard?.(result);
        else resolve(result);
      } finally {
        isAnswered = true;
      }
    };
    repeat = () => void (isAbandoned || send().catch(reject));
  });
  repeat();
  return waitFor(answer, { name, slow: SLOW_REQUEST, repeat });
}

/** Keeps track of a connection and its transactions until they end. */
function track(database: IDBDatabase): void {
  connections.add(database);
  database.close = () => {
    connections.delete(database);
    IDBDatabase.prototype.close.call(database);
  };
  database.transaction = (...parameters) => {
    const transaction = IDBDatabase.prototype.transaction.apply(database, parameters);
    unfinished.add(transaction);
    waitFor(wrap(transaction).done, { name: database.name, slow: SLOW_TRANSACTION })
      .finally(() => unfinished.delete(transaction))
      .catch(() => undefined);
    return transaction;
  };
  // When Chromium force-closes a connection, it fires neither `complete` nor `abort` on its transactions.
  database.addEventListener('close', () => {
    connections.delete(database);
    for (const transaction of unfinished)
      if (transaction.db === database) transaction.dispatchEvent(new Event('abort'));
  });
  if (isAbandoned) database.close();
}

/**
 * Stops this thread's use of IndexedDB for good, as terminating a worker would. WebKit freezes a page in its back/forward
 * cache with its transactions still open, and they would block the next page.
 */
export function abandonDatabases(): void {
  isAbandoned = true;
  for (const transaction of unfinished)
    try {
      transaction.abort();
    } catch {
      // The transaction is already committing or has ended.
    }
  for (const database of connections) database.close();
}

/**
 * Returns a function that starts work at once if no earlier work is running, and otherwise queues it. Use it for a
 * connection with several callers: if WebKit stops a worker that has two transactions on one connection, the database can
 * stay blocked.
 */
export function oneAtATime(): <T>(work: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> | null = null;
  return (work) => {
    const result = last === null ? work() : last.then(work);
    const release = (): void => {
      if (last === ended) last = null;
    };
    const ended = result.then(release, release);
    last = ended;
    return result;
  };
}

/** Chromium's user agent also names WebKit, but always as version 537. */
const isWebKit = (): boolean => /AppleWebKit\/6/.test(globalThis.navigator?.userAgent ?? '');

/**
 * Commits without waiting for this thread to be idle. In WebKit it lets the transaction commit by itself, because a worker
 * that stops just after an explicit commit can leave the database blocked.
 */
export function commitEarly(transaction: Pick<IDBTransaction, 'commit'>): void {
  if (!isWebKit()) transaction.commit();
}

export function openDatabase(
  name: string,
  version?: number,
  callbacks: OpenDBCallbacks<unknown> = {},
): Promise<IDBPDatabase> {
  const open = async (): Promise<IDBPDatabase> => {
    let hasUpgradeBegun = false;
    try {
      const database = await openDB(name, version, {
        ...callbacks,
        upgrade(...parameters) {
          hasUpgradeBegun = true;
          callbacks.upgrade?.(...parameters);
        },
      });
      track(unwrap(database));
      return database;
    } catch (error) {
      wasOpeningAborted ||= !hasUpgradeBegun;
      throw error;
    }
  };
  return requestWithRetries(name, open, (late) => late.close());
}

/** Resolves when the database is gone, even if it never existed. */
export const deleteDatabase = (name: string): Promise<void> =>
  requestWithRetries(name, () => deleteDB(name));

export const listDatabases = (): Promise<IDBDatabaseInfo[]> =>
  requestWithRetries(WHOLE_STORAGE, () => indexedDB.databases());
