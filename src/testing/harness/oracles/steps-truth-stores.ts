// Uses only the journal to derive what the stores did to transactional keys, and for which client.
//
// `n` is a record's index in the journal, and `endN` is the index of the record that removed a lock.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';

interface Change {
  readonly type: 'locked' | 'prewritten' | 'committed' | 'unlocked';
  readonly n: number;
  readonly at: number;
  readonly key: string;
  readonly startTs: number;
  /** The client that received the response. Unset if the leader was deposed and never responded. */
  by?: string;
}

/** The version that a read returned. Both timestamps are 0 if the key had no version yet. */
interface Source {
  readonly startTs: number;
  readonly commitTs: number;
  readonly value: string | null;
}

interface Read {
  readonly n: number;
  readonly key: string;
  readonly readTs: number | 'max';
  readonly source: Source;
  by?: string;
}

interface Lock {
  readonly n: number;
  readonly key: string;
  readonly startTs: number;
  endN: number | null;
  row: Extract<LoomEvent, { type: 'mvcc/lock-written' }>;
}

const NOTHING: Source = { startTs: 0, commitTs: 0, value: null };

export class StoredTruth {
  readonly changes = new Map<number, Change>();
  readonly versions: (Source & { readonly n: number; readonly key: string })[] = [];
  readonly locks: Lock[] = [];
  readonly reads: Read[] = [];
  /** These three are keyed by start timestamp. */
  readonly commits = new Map<number | null, number>();
  readonly rolledBack = new Set<number | null>();
  readonly prewriting = new Set<number | null>();
  readonly #timestamps: number[] = [];
  /** The timestamps that a plain write took, or that a store took just below a plain write's commit. */
  readonly #plainWrites = new Set<number>();
  readonly #takenByStores = new Set<number>();
  readonly #applied = new Map<number, number>();
  /** The MVCC records of the entry being applied. They count only for the first replica that applies it. */
  #entry: JournalRecord[] = [];
  /** The reads and changes of this instant. The next successful response tells which client they were for. */
  #unanswered: { by?: string }[] = [];
  #at = 0;

  take(record: JournalRecord): void {
    const { n, at, event } = record;
    if (at !== this.#at) this.#unanswered = [];
    this.#at = at;
    if (event.type === 'pd/tso-given' && event.to.startsWith('s'))
      this.#takenByStores.add(event.timestamp);
    const below =
      event.type === 'mvcc/write-written' && event.isAutocommit ? Number(event.commitTs) - 1 : 0;
    if (this.#takenByStores.has(below)) this.#plainWrites.add(below);
    if (event.type === 'mvcc/key-read') {
      const { key, readTs, startTs, found } = event;
      const source = found
        ? this.#decided(key).find((each) => each.startTs === startTs)!
        : this.visible(key, readTs === 'max' ? Infinity : readTs);
      const read: Read = { n, key, readTs, source };
      this.reads.push(read);
      this.#unanswered.push(read);
    } else if (event.type === 'client/autocommit-begun') this.#plainWrites.add(event.startTs);
    else if (event.type.startsWith('mvcc/')) this.#entry.push(record);
    else if (event.type === 'raftstore/applied') {
      const rows = this.#entry.splice(0).filter((row) => row.at === at);
      if (event.index <= (this.#applied.get(event.region) ?? 0)) return;
      this.#applied.set(event.region, event.index);
      for (const row of rows) this.#apply(row);
    } else if (event.type === 'network/sent') {
      const { message, to } = event;
      if (message.type === 'pd-response' && message.answer.type === 'tso')
        this.#timestamps.push(message.answer.timestamp);
      else if (message.type === 'txn-request' && message.request.type === 'prewrite')
        this.prewriting.add(message.request.startTs);
      else if (
        message.type === 'txn-response' &&
        message.result.ok &&
        message.result.response.type !== 'refused'
      )
        for (const each of this.#unanswered.splice(0)) each.by ??= to;
    } else if (event.type.startsWith('txn/') && 'verdicts' in event && 'startTs' in event) {
      const keys = 'keys' in event ? event.keys : 'primary' in event ? [event.primary] : [];
      for (const change of this.changes.values())
        if (change.at === at && change.startTs === event.startTs && keys.includes(change.key))
          this.#unanswered.push(change);
    }
  }

  #apply({ n, at, event }: JournalRecord): void {
    if (!('key' in event) || typeof event.key !== 'string') return;
    const { key } = event;
    const currentLock = this.locks.findLast((lock) => lock.key === key && lock.endN === null);
    const startTs = Number('startTs' in event ? event.startTs : currentLock?.startTs);
    const note = (type: Change['type']) => this.changes.set(n, { type, n, at, key, startTs });
    if (event.type === 'mvcc/lock-written') {
      if (currentLock?.row.lockType !== event.lockType)
        note(event.lockType === 'Pessimistic' ? 'locked' : 'prewritten');
      if (currentLock) currentLock.row = event;
      else this.locks.push({ n, key, startTs, endN: null, row: event });
      this.#decideAsync(startTs);
    } else if (event.type === 'mvcc/lock-removed' && currentLock) {
      currentLock.endN = n;
      note('unlocked');
    } else if (event.type === 'mvcc/write-written' && !event.overlappedRollback) {
      if (event.writeType === 'Rollback') return void this.rolledBack.add(startTs);
      const commitTs = Number(event.commitTs);
      this.commits.set(startTs, commitTs);
      if (event.writeType !== 'Lock')
        this.versions.push({ n, key, startTs, commitTs, value: event.shortValue });
      if (currentLock) currentLock.endN = n;
      note('committed');
    }
  }

  /** An async commit is decided once all its keys are locked. It commits at their highest `minCommitTs`. */
  #decideAsync(startTs: number): void {
    const rows = this.locks.flatMap(({ row, endN }) =>
      row.startTs === startTs && row.useAsyncCommit && endN === null ? row : [],
    );
    const primary = rows.find((row) => row.key === row.primary);
    if (primary?.secondaries.every((key) => rows.some((row) => row.key === key)))
      this.commits.set(startTs, Math.max(...rows.map(({ minCommitTs }) => Number(minCommitTs))));
  }

  /** Returns a key's committed versions, including any whose transaction has committed but whose lock is not yet resolved. */
  #decided(key: string): Source[] {
    const locked = this.locks.flatMap(({ row, startTs, endN }) => {
      const commitTs = row.key === key && endN === null && this.commits.get(startTs);
      const writes = row.lockType === 'Put' || row.lockType === 'Delete';
      return commitTs && writes ? { startTs, commitTs, value: row.shortValue } : [];
    });
    return [...this.versions.filter((each) => each.key === key), ...locked];
  }

  visible(key: string, ts: number): Source {
    return this.#decided(key).findLast(({ commitTs }) => commitTs <= ts) ?? NOTHING;
  }

  newestBefore(key: string, n: number): Source {
    return this.versions.findLast((each) => each.key === key && each.n < n) ?? NOTHING;
  }

  /** Formats a timestamp as the page does, by its position among those that PD has issued. */
  word(ts: number | null | undefined): string {
    const upTo = this.#timestamps.filter((each) => each <= Number(ts));
    const isWhole = upTo.at(-1) === ts || this.#plainWrites.has(Number(ts) - 1);
    return `${upTo.length}${isWhole ? '' : '½'}`;
  }
}
