// Implements a cross-tab lock on IndexedDB, for origins without Web Locks (plain http). It uses no timeouts, so a busy or
// throttled tab keeps its cluster. A row names the owner's token, which is an empty database that the owner keeps open.
// Browsers delete a database only when nobody has it open, so a rival tab can delete the token only once the owner is
// gone. A live owner notices the attempt, writes a new token to the row and closes the old one. The rival then sees that
// the row has changed, and gives up.

import { deleteDB, type IDBPDatabase } from 'idb';
import { openDatabase } from '../protocol/database-requests.ts';

/** These names avoid the `loom/` prefix, which is reserved for cluster databases. */
// Untranslated: it names a database.
const OWNERS = 'loom owners';
// Untranslated: it names a lock.
const tokenName = ({ owner, turn }: Row): string => `loom owner ${owner} ${turn}`;

interface Row {
  readonly owner: string;
  readonly turn: number;
}

interface Token {
  /** Resolves when another tab tries to delete this token's database, or the browser closes it. */
  readonly challenged: Promise<void>;
  discard(): void;
}

export interface OwnershipOptions {
  /** Aborts the wait for an unresponsive owner. */
  readonly signal: AbortSignal;
  /** Called if the browser closed the token, as it may for a frozen tab, and another tab has taken over. */
  readonly onLost: () => void;
}

const nextRow = (row: Row): Row => ({ ...row, turn: row.turn + 1 });
const isSame = (a: Row | undefined, b: Row | undefined): boolean =>
  a?.owner === b?.owner && a?.turn === b?.turn;

/** Resolves with a function that releases `name`, or with null if another tab owns it. Rejects if nothing can be stored. */
export async function acquireOwnership(
  name: string,
  options: OwnershipOptions,
): Promise<(() => void) | null> {
  const database = await openDatabase(OWNERS, 1, {
    upgrade: (fresh) => void fresh.createObjectStore('rows'),
    blocking: (): void => database.close(),
  });
  const ownership = new Ownership(database, name);
  try {
    if (await ownership.take(options.signal)) return ownership.keep(options.onLost);
  } catch (error) {
    await ownership.end();
    throw error;
  }
  await ownership.end();
  return null;
}

class Ownership {
  readonly #rows: IDBPDatabase;
  readonly #name: string;
  #row: Row = { owner: crypto.getRandomValues(new Uint32Array(2)).join('-'), turn: 0 };
  /** The current and next tokens. The next opens early, because Firefox may stall connections behind a blocked deletion. */
  readonly #tokens: Promise<Token>[] = [];

  constructor(rows: IDBPDatabase, name: string) {
    this.#rows = rows;
    this.#name = name;
  }

  async take(signal: AbortSignal): Promise<boolean> {
    const lastOwner = await this.#read();
    const isFree = (row: Row | undefined): boolean => row === undefined || isSame(row, lastOwner);
    if (lastOwner !== undefined) {
      await Promise.race([deleteDB(tokenName(lastOwner)), aborted(signal)]);
      if (signal.aborted || !isFree(await this.#read())) return false;
    }
    this.#tokens.push(openToken(this.#row), openToken(nextRow(this.#row)));
    await Promise.all(this.#tokens);
    if (!(await this.#replace(isFree, this.#row))) return false;
    if (lastOwner !== undefined) deleteToken(nextRow(lastOwner));
    return true;
  }

  /** Keeps the lock by renewing the token whenever another tab tries to take it, until the returned function is called. */
  keep(onLost: () => void): () => void {
    const released = new AbortController();
    const defend = async (): Promise<void> => {
      for (;;) {
        const token = await this.#tokens[0];
        await Promise.race([token?.challenged, aborted(released.signal)]);
        if (released.signal.aborted) return;
        if (!(await this.#renew())) return released.signal.aborted ? undefined : onLost();
      }
    };
    // If storage later fails or is cleared, the token's open connection still keeps other tabs out.
    void defend()
      .catch(() => aborted(released.signal))
      .then(() => this.end());
    return () => released.abort();
  }

  async #renew(): Promise<boolean> {
    const next = nextRow(this.#row);
    await this.#tokens[1];
    this.#tokens.push(openToken(nextRow(next)));
    if (!(await this.#replace((row) => isSame(row, this.#row), next))) return false;
    this.#row = next;
    (await this.#tokens.shift())?.discard();
    return true;
  }

  async end(): Promise<void> {
    for (const token of this.#tokens.splice(0))
      token.then((open) => open.discard()).catch(() => undefined);
    // Ignore a failure to delete the row. A leftover row is harmless, because its token is closed.
    await this.#replace((row) => row?.owner === this.#row.owner, undefined).catch(() => undefined);
    this.#rows.close();
  }

  #read(): Promise<Row | undefined> {
    return this.#rows.get('rows', this.#name) as Promise<Row | undefined>;
  }

  /** Compare-and-swap: if two tabs expect the same row, only one replaces it. */
  async #replace(isExpected: (row: Row | undefined) => boolean, next: Row | undefined) {
    const { store, done } = this.#rows.transaction('rows', 'readwrite');
    const swap = async (): Promise<boolean> => {
      if (!isExpected((await store.get(this.#name)) as Row | undefined)) return false;
      await (next === undefined ? store.delete(this.#name) : store.put(next, this.#name));
      return true;
    };
    const [swapped] = await Promise.all([swap(), done]);
    return swapped;
  }
}

function openToken(row: Row): Promise<Token> {
  const opening = openDatabase(tokenName(row)).then((database) => ({
    challenged: new Promise<void>((resolve) => {
      for (const type of ['versionchange', 'close'])
        database.addEventListener(type, () => resolve());
    }),
    discard() {
      database.close();
      deleteToken(row);
    },
  }));
  // Avoid an unhandled rejection for a token opened in advance. The error surfaces when the token is used.
  opening.catch(() => undefined);
  return opening;
}

const deleteToken = (row: Row): void => void deleteDB(tokenName(row)).catch(() => undefined);

const aborted = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener('abort', () => resolve());
  });
