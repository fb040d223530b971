// The session database, which stores a cluster's recordings (header, commands and clock), one per generation. Starting
// over creates a new generation. Each command is stored here before it is executed.
// (determinism.md#write-ahead, #reloads, #one-owner)
// Untranslated file: its descriptions of damaged data are stored, and are meant for bug reports.

import { unwrap, type IDBPDatabase, type IDBPTransaction } from 'idb';
import { must } from '../../base/assert.ts';
import type { InputKey } from '../../sim/input-key.ts';
import type { Recording, TimedCommand } from '../../sim/recording.ts';
import { FIRST_EDITION } from '../../tikv/editions.ts';
import { isInputKey } from './idb-disk.ts';
import { commitEarly, deleteDatabase, oneAtATime } from '../protocol/database-requests.ts';
import { DamagedData, openWithFormat } from '../protocol/open-database.ts';
import { isRecord } from '../../base/plain.ts';

/** A recording's header. `build` is the version of Loom that started the recording, but any version may continue it. */
export interface RecordingHeader {
  readonly recording: Omit<Recording, 'commands' | 'end'>;
  readonly build: string;
}

/** How far the simulation has run: all inputs up to `after`, and virtual time up to `at`. */
export interface StoredClock {
  readonly at: number;
  readonly after: InputKey | null;
}

export interface StoredSession {
  readonly head: RecordingHeader;
  readonly commands: readonly TimedCommand[];
  readonly clock: StoredClock;
}

export const sessionName = (cluster: string): string => `loom/${cluster}/session`;

const STORES = ['heads', 'commands', 'clocks'] as const;
const BEGINNING: StoredClock = { at: 0, after: null };
const relaxed = { durability: 'relaxed' } as const;

export class SessionDb {
  readonly name: string;
  readonly #database: IDBPDatabase;
  readonly #inTurn = oneAtATime();

  private constructor(database: IDBPDatabase) {
    this.name = database.name;
    this.#database = database;
  }

  /** Opens or creates the database. Throws DamagedData if it exists but cannot be read. */
  static async open(cluster: string): Promise<SessionDb> {
    const name = sessionName(cluster);
    return new SessionDb(must(await openWithFormat(name, STORES), name));
  }

  /** Atomically starts a generation with these commands. */
  async begin(
    generation: number,
    head: RecordingHeader,
    commands: readonly TimedCommand[] = [],
    clock: StoredClock = BEGINNING,
  ): Promise<void> {
    await this.#write(STORES, (transaction) => {
      transaction.objectStore('heads').put(head, generation);
      const rows = transaction.objectStore('commands');
      rows.delete(commandsOf(generation));
      for (const [i, timed] of commands.entries()) rows.put(timed, [generation, i]);
      transaction.objectStore('clocks').put(clock, generation);
    });
  }

  /** Reads a generation, or returns null if it never started. Throws DamagedData if a row cannot be read. */
  async read(generation: number): Promise<StoredSession | null> {
    const [head, keys, commands, clock] = await this.#read((transaction) =>
      Promise.all([
        transaction.objectStore('heads').get(generation) as Promise<unknown>,
        transaction.objectStore('commands').getAllKeys(commandsOf(generation)),
        transaction.objectStore('commands').getAll(commandsOf(generation)) as Promise<unknown[]>,
        transaction.objectStore('clocks').get(generation) as Promise<unknown>,
      ]).catch((error: unknown) => {
        throw new DamagedData(this.name, `It cannot be read back (${String(error)}).`);
      }),
    );
    if (head === undefined) return null;
    if (!isHeader(head))
      throw this.#damage('heads', generation, 'The beginning of the recording cannot be read.');
    if (!isClock(clock)) throw this.#damage('clocks', generation, 'The clock cannot be read.');
    for (const [n, key] of keys.entries()) {
      if (!Array.isArray(key) || key[1] !== n)
        throw this.#damage('commands', n, `Command ${n + 1} is missing.`);
      if (!isTimedCommand(commands[n]))
        throw this.#damage('commands', n, `Command ${n + 1} cannot be read.`);
    }
    // Headers written before engine versions were introduced have no `edition`, so default to the first version.
    const recording = { ...head.recording, edition: head.recording.edition ?? FIRST_EDITION };
    return { head: { ...head, recording }, commands: commands as TimedCommand[], clock };
  }

  /** Whether any part of a generation's recording is stored, readable or not. */
  async has(generation: number): Promise<boolean> {
    const [heads, commands] = await this.#read((transaction) =>
      Promise.all([
        transaction.objectStore('heads').count(generation),
        transaction.objectStore('commands').count(commandsOf(generation)),
      ]),
    );
    return heads + commands > 0;
  }

  /** Returns the readable headers, by generation. */
  async heads(): Promise<ReadonlyMap<number, RecordingHeader>> {
    const [keys, rows] = await this.#read((transaction) =>
      Promise.all([
        transaction.objectStore('heads').getAllKeys(),
        transaction.objectStore('heads').getAll() as Promise<unknown[]>,
      ]),
    );
    const pairs = keys.map((key, i) => [Number(key), rows[i]] as const);
    return new Map(pairs.filter((pair): pair is [number, RecordingHeader] => isHeader(pair[1])));
  }

  /** Replaces the commands from `index` onward, and sets the stored clock to the time of the last one. */
  async command(
    generation: number,
    index: number,
    commands: readonly TimedCommand[],
  ): Promise<void> {
    const last = commands.at(-1);
    if (last === undefined) return;
    await this.#write(['commands', 'clocks'], (transaction) => {
      const rows = transaction.objectStore('commands');
      rows.delete(commandsOf(generation, index));
      for (const [i, timed] of commands.entries()) rows.put(timed, [generation, index + i]);
      const clock: StoredClock = { at: last.at, after: last.after };
      transaction.objectStore('clocks').put(clock, generation);
    });
  }

  clock(generation: number, { at, after }: StoredClock): Promise<void> {
    return this.#write(['clocks'], (transaction) => {
      transaction.objectStore('clocks').put({ at, after }, generation);
    });
  }

  /** Deletes a generation. */
  forget(generation: number): Promise<void> {
    return this.#write(STORES, (transaction) => {
      transaction.objectStore('heads').delete(generation);
      transaction.objectStore('commands').delete(commandsOf(generation));
      transaction.objectStore('clocks').delete(generation);
    });
  }

  /** Closes the connection after the reads and writes that were already requested. */
  close(): void {
    void this.#inTurn(async () => this.#database.close());
  }

  #read<T>(work: (transaction: IDBPTransaction<unknown, typeof STORES>) => Promise<T>): Promise<T> {
    return this.#inTurn(async () => {
      const transaction = this.#database.transaction(STORES, 'readonly');
      // A failure is reported by the request that failed.
      const ended = transaction.done.catch(() => undefined);
      try {
        return await work(transaction);
      } finally {
        await ended;
      }
    });
  }

  #write(stores: readonly string[], work: (transaction: IDBTransaction) => void): Promise<void> {
    return this.#inTurn(async () => {
      const transaction = this.#database.transaction(stores, 'readwrite', relaxed);
      work(unwrap(transaction));
      commitEarly(transaction);
      await transaction.done;
    });
  }

  #damage(store: string, key: number, what: string): DamagedData {
    return new DamagedData(`${this.name}, ${store}, ${key}`, what);
  }
}

export const deleteSession = (cluster: string): Promise<void> =>
  deleteDatabase(sessionName(cluster));

const commandsOf = (generation: number, from = 0): IDBKeyRange =>
  IDBKeyRange.bound([generation, from], [generation, []]);

// A rough shape check that only rejects garbage. The recording is fully validated later, like any other.

function isHeader(value: unknown): value is RecordingHeader {
  if (!isRecord(value) || typeof value['build'] !== 'string') return false;
  const recording = value['recording'];
  return (
    isRecord(recording) && Number.isSafeInteger(recording['seed']) && isRecord(recording['cluster'])
  );
}

function isClock(value: unknown): value is StoredClock {
  return isRecord(value) && isInstant(value['at'], value['after']);
}

function isTimedCommand(value: unknown): value is TimedCommand {
  return (
    isRecord(value) &&
    isInstant(value['at'], value['after']) &&
    isRecord(value['command']) &&
    typeof value['command']['type'] === 'string'
  );
}

const isInstant = (at: unknown, after: unknown): boolean =>
  Number.isSafeInteger(at) && (after === null || isInputKey(after));
