// Derives each transaction's stage from the journal alone. It shares no code with `projections`.

import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';

type Started = Extract<LoomEvent, { type: 'client/op-started' }>;

interface Facts {
  readonly client: string;
  readonly triesOnePhase: boolean;
  readonly isMove: boolean;
  readonly isPessimistic: boolean;
  /** The transaction's newest request, unless it has succeeded. */
  pending: string | undefined;
  end: string | null;
  hasWrites: boolean;
  commit: { keys: readonly string[]; primary: string; path: string } | null;
  /** For each key, whether its lock is that of an async commit. */
  readonly prewritten: Map<string, boolean>;
  readonly committed: Set<string>;
}

export class StageOracle {
  /** Each client's operations that have not ended, oldest first. */
  readonly #queues = new Map<string, Started[]>();
  readonly #txns = new Map<number | 'max', Facts>();

  take({ id: { node }, event }: JournalRecord): void {
    const client = event.type === 'node/killed' ? event.node : node;
    const open = [...this.#txns.values()].find((it) => it.client === client && it.end === null);
    const queue = this.#queues.get(client) ?? [];
    if (event.type === 'node/killed') {
      this.#queues.delete(client);
      if (open) open.end = 'died';
    } else if (event.type === 'client/op-started' || event.type === 'client/op-ended') {
      const isEnd = event.type === 'client/op-ended';
      const left = isEnd ? queue.filter(({ op }) => op !== event.op) : [...queue, event];
      this.#queues.set(client, left);
      const failed = isEnd && event.outcome.status !== 'ok' ? event : undefined;
      if (open) open.pending = (left[0] ?? failed)?.request.type;
    } else if (event.type === 'client/txn-begun')
      this.#txns.set(event.startTs, {
        client,
        triesOnePhase: event.mode.onePc === true,
        isMove: queue[0]?.request.type === 'move',
        isPessimistic: event.mode.pessimistic === true,
        pending: undefined,
        end: null,
        hasWrites: false,
        commit: null,
        prewritten: new Map(),
        committed: new Set(),
      });
    const txn = 'startTs' in event ? this.#txns.get(event.startTs ?? 0) : undefined;
    if (txn !== undefined) applyEvent(txn, event);
  }

  isCommitted(startTs: number): boolean {
    const txn = this.#txns.get(startTs);
    if (!txn?.commit) return false;
    const { keys, primary } = txn.commit;
    return txn.committed.has(primary) || keys.every((key) => txn.prewritten.get(key));
  }

  /**
   * Returns the stage that the transaction is in or heading for. `finish` means that it has committed, but some of its
   * keys have not.
   */
  stageOf(startTs: number): string {
    const txn = this.#txns.get(startTs);
    if (txn === undefined) return 'unknown';
    const { commit, pending, isPessimistic } = txn;
    if (commit === null) {
      if (txn.isMove && !txn.hasWrites) return isPessimistic ? 'lock' : 'read';
      if (txn.end === 'rolled-back') return 'none';
      if (pending === 'txn-get') return 'read';
      if (pending === 'rollback' || (pending === 'lock' && isPessimistic)) return pending;
      return !txn.hasWrites ? 'none' : txn.triesOnePhase ? 'one-phase' : 'prewrite';
    }
    if (commit.keys.every((key) => txn.committed.has(key))) return 'none';
    if (this.isCommitted(startTs)) return 'finish';
    if (commit.path === '1pc') return 'one-phase';
    const isPrewritten = commit.keys.every((key) => txn.prewritten.has(key));
    return commit.path === '2pc' && isPrewritten ? 'commit' : 'prewrite';
  }
}

function applyEvent(txn: Facts, event: LoomEvent): void {
  if (event.type === 'client/txn-buffered') txn.hasWrites = true;
  else if (event.type === 'client/txn-prewriting') txn.commit = { ...event };
  else if (event.type === 'client/txn-fell-back' && txn.commit) txn.commit.path = event.to;
  else if (event.type === 'client/txn-ended') txn.end = event.status;
  else if (event.type === 'mvcc/lock-written' && event.lockType !== 'Pessimistic')
    txn.prewritten.set(event.key, event.useAsyncCommit);
  else if (event.type === 'mvcc/write-written' && event.writeType !== 'Rollback')
    txn.committed.add(event.key);
}
