// Compares each stale read's result with the final committed data at its timestamp. The invariant checkers see only what
// stores read, so they would miss a client that mixes timestamps or overlooks a garbage collection.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { isStaleRead } from '../../projections/topics/transactions/staleness.ts';
import type { Bytes } from '../../base/bytes.ts';
import { isLostKey, type DataLoss } from '../../sim/judges/losses.ts';
import { RaftPast } from '../../sim/judges/raft-past.ts';
import { isData } from '../../sim/judges/txn-past.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import type { StormViolation } from '../run/storm-run.ts';

interface Version {
  readonly key: Bytes;
  readonly ts: Ts;
  readonly value: Bytes | null;
  /** The number of the journal record in which a replica first wrote this version, or a read returned it. */
  readonly n: number;
}

interface Read extends Version {
  readonly op: number;
  readonly began: number;
}

interface PendingRead {
  readonly keys: readonly Bytes[];
  readonly at: Ts | null;
  readonly began: number;
  /** How the read was served. If that differs between its keys, report a fallback first, then the leader, then a follower. */
  servedBy: keyof StaleReadOracle['counts'];
}

export class StaleReadOracle {
  readonly counts = { staleAtFollowers: 0, staleAtLeader: 0, staleFellBack: 0 };
  /** The committed versions, keyed by user key and commit timestamp. */
  readonly #commits = new Map<string, Version>();
  readonly #open = new Map<number, PendingRead>();
  /** The stale read that each RPC belongs to, keyed by client and RPC id. */
  readonly #calls = new Map<string, PendingRead | undefined>();
  /** The stale read that was just routed. The next RPC sent belongs to it. */
  #routed: PendingRead | undefined;
  readonly #reads: Read[] = [];
  readonly #past = new RaftPast();
  readonly #losses: DataLoss[] = [];

  note(record: JournalRecord): void {
    const { event, id, n } = record;
    this.#past.take(record);
    switch (event.type) {
      case 'mvcc/write-written': {
        const { key, commitTs, shortValue: value, writeType: type } = event;
        const versionKey = `${key} ${commitTs}`;
        if (isData({ type }) && !this.#commits.has(versionKey))
          this.#commits.set(versionKey, { key, ts: tsOf(commitTs), value, n });
        return;
      }
      case 'client/op-started':
        if (isStaleRead(event.request))
          this.#open.set(event.op, { ...event.request, began: n, servedBy: 'staleAtFollowers' });
        return;
      case 'client/routed':
        return void (this.#routed = this.#open.get(event.op));
      case 'network/sent':
        if (event.message.type === 'txn-request' && 'version' in event.message.request)
          this.#calls.set(`${id.node} ${event.message.id}`, this.#routed);
        return;
      case 'raftstore/read-served': {
        const pending = this.#calls.get(`${event.client} ${event.request}`);
        if (pending === undefined || pending.servedBy === 'staleFellBack') return;
        if (event.path !== 'stale') pending.servedBy = 'staleFellBack';
        else if (this.#past.peer(event.region, id.node)?.role === 'Leader')
          pending.servedBy = 'staleAtLeader';
        return;
      }
      case 'client/op-ended': {
        const { op, outcome } = event;
        const open = this.#open.get(op);
        if (open === undefined || outcome.status !== 'ok' || outcome.result.type !== 'read') return;
        this.counts[open.servedBy] += 1;
        const values = new Map(outcome.result.pairs);
        const ts = open.at ?? outcome.result.readTs ?? 0;
        for (const key of open.keys)
          this.#reads.push({ key, ts, value: values.get(key) ?? null, n, op, began: open.began });
        return;
      }
      default:
        for (const loss of this.#past.losses) if (loss.until === n) this.#lose(loss);
    }
  }

  #lose(loss: DataLoss): void {
    this.#losses.push(loss);
    for (const [versionKey, commit] of this.#commits)
      if (isAffectedBy(commit, loss)) this.#commits.delete(versionKey);
  }

  /**
   * Reports reads that disagree with the final data, unless a recovery may have lost what they saw. Call it once no
   * locks are left.
   */
  wrongReads(): StormViolation[] {
    const commits = [...this.#commits.values()].toSorted((a, b) => a.ts - b.ts);
    return this.#reads.flatMap((read) => {
      if (this.#losses.some((loss) => isAffectedBy(read, loss) && read.began < loss.until))
        return [];
      const { key, ts, value, op, n } = read;
      const final =
        commits.findLast((commit) => commit.key === key && commit.ts <= ts)?.value ?? null;
      return value === final
        ? []
        : `stale-reads at record ${n}: operation ${op} read ${key} = ${value} at ${ts}, where the history has ${final}`;
    });
  }
}

const isAffectedBy = ({ key, n }: Version, loss: DataLoss): boolean =>
  n > loss.since && isLostKey(loss, 'txn', key);
