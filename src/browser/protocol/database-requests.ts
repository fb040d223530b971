// Opens, deletes and lists IndexedDB databases so that every request and transaction settles. Chromium leaves some of
// them unanswered when it clears storage. (architecture.md#losing-the-databases)

import { deleteDB, openDB, unwrap, wrap, type IDBPDatabase, type OpenDBCallbacks } from 'idb';

/** A wait is reported to the page after this many seconds. A large transaction can legitimately take a few. */
const SLOW_REQUEST = 3;
const SLOW_TRANSACTION = 10;
/** V8 collects garbage after an allocation of this size. The memory is never touched. */
const COLLECTION_BYTES = 2 ** 27;

/** The value of `waitingFor` when the wait is not for one database, but for the list of them or for a cluster's lock. */
export const WHOLE_STORAGE = 'loom/*';

const overdue = new Map<Promise<unknown>, string>();
let onWaiting: ((name: string | null) => void) | null = null;
let wasOpeningAborted = false;

/** The listener receives the name of the database that this thread is stuck on, and null when the wait ends. */
export function reportWaiting(listener: typeof onWaiting): void {
  onWaiting = listener;
}

/**
 * If Chromium aborts an open request just before its upgrade, the thread gets no IndexedDB events until that request is
 * garbage-collected.
 */
function collectGarbage(): void {
  try {
    // The minifier would remove a plain `new`.
    Reflect.construct(ArrayBuffer, [COLLECTION_BYTES]);
  } catch {
    // An allocation fails only after a collection.
  }
}

interface Wait {
  readonly name: string;
  readonly slow: number;
  /** Called after 1, 2, 4, … seconds. */
  readonly repeat?: () => void;
}

/** A request that is dropped, or queues behind another tab's blocked request, gets no event, so only a timer can notice. */
function waitFor<T>(answer: Promise<T>, { name, slow, repeat }: Wait): Promise<T> {
  const factory = globalThis.indexedDB;
  let seconds = 0;
  const timer = setInterval(() => {
    // Tests replace the factory, and a request must not be repeated in another one.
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

/** Reports a long wait for something else that a database needs, such as its lock or the worker that writes it. */
export const reportIfSlow = <T>(name: string, answer: Promise<T>): Promise<T> =>
  waitFor(answer, { name, slow: SLOW_TRANSACTION });

/** Repeats a request until one is answered. A slow request cannot be told from a dropped one, so later answers go to `discard`. */
function ask<T>(name: string, request: () => Promise<T>, discard?: (late: T) => void): Promise<T> {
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
    repeat = () => void send().catch(reject);
  });
  repeat();
  return waitFor(answer, { name, slow: SLOW_REQUEST, repeat });
}

/** A transaction that is in flight when Chromium force-closes the connection gets neither `complete` nor `abort`. */
function endTransactionsOnClose(database: IDBDatabase): void {
  const unfinished = new Set<IDBTransaction>();
  database.transaction = (...parameters) => {
    const transaction = IDBDatabase.prototype.transaction.apply(database, parameters);
    unfinished.add(transaction);
    waitFor(wrap(transaction).done, { name: database.name, slow: SLOW_TRANSACTION })
      .finally(() => unfinished.delete(transaction))
      .catch(() => undefined);
    return transaction;
  };
  database.addEventListener('close', () => {
    for (const transaction of unfinished) transaction.dispatchEvent(new Event('abort'));
  });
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
      endTransactionsOnClose(unwrap(database));
      return database;
    } catch (error) {
      wasOpeningAborted ||= !hasUpgradeBegun;
      throw error;
    }
  };
  return ask(name, open, (late) => late.close());
}

/** Resolves when the database is gone, even if it never existed. */
export const deleteDatabase = (name: string): Promise<void> => ask(name, () => deleteDB(name));

export const listDatabases = (): Promise<IDBDatabaseInfo[]> =>
  ask(WHOLE_STORAGE, () => indexedDB.databases());
