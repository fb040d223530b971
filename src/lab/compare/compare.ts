// Runs the same transfer in three separate clusters, with two-phase, async and one-phase commit. The result is the
// trace of each commit.

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { recordsOf } from '../../projections/topics/journal/search.ts';
import { newWorld } from '../../projections/state/world.ts';
import { traceOperation } from '../../projections/topics/trace/operation-trace.ts';
import type { Trace } from '../../projections/topics/trace/trace.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type {
  ClientRequest,
  ClientResult,
  CommitPath,
  TxnMode,
} from '../../tikv/client/request.ts';
import type { Settings } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';

export interface TransferToCompare {
  readonly amount: number;
  readonly from: Bytes;
  readonly to: Bytes;
  /** Whether the client dies right after its commit point, and another client then reads both accounts. */
  readonly kill: boolean;
}

export interface ProtocolRun {
  readonly path: CommitPath;
  /** Both account keys, primary first. */
  readonly keys: readonly Bytes[];
  /** The trace ends when the client either learns of the commit or dies. */
  readonly trace: Trace;
  /** The time of the commit point, after which the transfer can no longer fail. */
  readonly committedAt: Micros;
  /** The second client's read, or null unless `kill` was set. */
  readonly reader: FollowUpRead | null;
}

/** The values that a second client read, and how long the read took. */
export interface FollowUpRead {
  readonly took: Micros;
  readonly pairs: readonly (readonly [key: Bytes, value: Bytes])[];
}

export interface Comparison {
  readonly transfer: TransferToCompare;
  /** The one-way latency of every link. */
  readonly latency: Micros;
  /** One run per commit protocol. */
  readonly ways: readonly ProtocolRun[];
}

const PATHS: readonly CommitPath[] = ['2pc', 'async', '1pc'];
const MODES: Readonly<Record<CommitPath, TxnMode>> = {
  '2pc': {},
  async: { asyncCommit: true },
  '1pc': { onePc: true },
};
const SEED = 3;
/** A timeout longer than any election or lock wait. */
const TIMEOUT: Micros = 60_000_000;
const SETTLE_TIME: Micros = 1_000_000;

/** Thrown when the cluster's settings prevent the transfer from finishing, for example because no leader can be elected. */
class Stuck extends Error {
  override readonly name = 'Stuck';
}

/**
 * Runs the transfer with each protocol, without jitter or zones so that the runs are comparable. Returns an error
 * message if the transfer cannot finish.
 */
export async function compareTransfer(
  settings: Settings,
  transfer: TransferToCompare,
): Promise<Comparison | string> {
  const uniform: Settings = {
    ...settings,
    'network.jitter': 0,
    'network.zones': 1,
    'disk.fsync-jitter': 0,
    'client.lease-reads': true,
  };
  const ways: ProtocolRun[] = [];
  try {
    for (const path of PATHS) ways.push(await runProtocol(uniform, transfer, path));
  } catch (error) {
    if (!(error instanceof Stuck)) throw error;
    return t(
      'With the settings of this cluster the transfer does not come to its end. Set the network and the Raft timers back to their defaults, and compare again.',
    );
  }
  return { transfer, latency: settings['network.latency'] * 1000, ways };
}

async function runProtocol(
  settings: Settings,
  { amount, from, to, kill }: TransferToCompare,
  path: CommitPath,
): Promise<ProtocolRun> {
  const run = await ClusterDriver.start(settings);
  const balance = Math.max(100, amount);
  const accounts = [from, to].toSorted();
  const write = async (name: string, values: readonly [number, number]) => {
    await run.send('c1', { type: 'txn-put', key: from, value: `${values[0]}` });
    await run.send('c1', { type: 'txn-put', key: to, value: `${values[1]}` });
    return { type: 'commit', name } as const;
  };
  await run.send('c1', { type: 'begin', name: 'open' });
  await run.send('c1', await write('open', [balance, balance]));
  // Put the accounts in separate Regions, except for one-phase commit, which must write all keys in one log entry.
  if (path !== '1pc') await run.split(must(accounts[1], 'two accounts'));
  // Warm up, so that both clients have the Regions cached and the leaders hold their leases.
  for (const client of ['c1', 'c2'])
    await run.send(client, { type: 'read', keys: accounts, at: null });
  await run.send('c1', { type: 'begin', name: 'A', ...MODES[path] });
  await run.send('c1', { type: 'read', keys: accounts, at: null });
  const commit = await write('A', [balance - amount, balance + amount]);
  await run.advanceBy(SETTLE_TIME);

  const start = run.records.length;
  const op = await run.give({ type: 'request', client: 'c1', request: commit });
  await run.until(() => isDecided(run.records.slice(start), path, accounts));
  const committedAt = run.now;
  let reader: FollowUpRead | null = null;
  if (kill) {
    await run.give({ type: 'kill', node: 'c1' });
    const found = await run.send('c2', { type: 'read', keys: accounts, at: null });
    reader = { took: run.now - committedAt, pairs: found.type === 'read' ? found.pairs : [] };
  } else {
    await run.result(op);
    await run.advanceBy(SETTLE_TIME);
  }
  return { path, keys: accounts, trace: run.trace(op), committedAt, reader };
}

/** Drives an in-memory cluster and collects its journal records. */
class ClusterDriver {
  readonly records: JournalRecord[];
  readonly #conductor: Conductor;

  static async start(settings: Settings): Promise<ClusterDriver> {
    const records: JournalRecord[] = [];
    const conductor = await Conductor.start({
      seed: SEED,
      cluster: { stores: 3, clients: 2, settings },
      hosts: memoryHosts(),
      onRecords: (more) => void records.push(...more),
    });
    return new ClusterDriver(conductor, records);
  }

  private constructor(conductor: Conductor, records: JournalRecord[]) {
    this.#conductor = conductor;
    this.records = records;
  }

  get now(): Micros {
    return this.#conductor.now;
  }

  trace(op: number): Trace {
    const { records, now } = this;
    const world = newWorld();
    for (const record of records) foldRecord(world, record);
    return must(traceOperation({ world, records: recordsOf(records), now }, op), 'a trace');
  }

  async advanceBy(micros: Micros): Promise<void> {
    await this.#conductor.advance(this.now + micros);
  }

  async until(condition: () => boolean): Promise<void> {
    const isMet = condition() || (await this.#conductor.advance(this.now + TIMEOUT, condition));
    if (!isMet) throw new Stuck();
  }

  async give(command: Command): Promise<number> {
    const issued = await this.#conductor.give(command);
    if (!issued.ok) throw new Stuck();
    return issued.op ?? 0;
  }

  async split(key: Bytes): Promise<void> {
    const options = { region: null, policy: 'usekey', space: 'txn' } as const;
    await this.give({ type: 'pd', request: { type: 'split-region', keys: [key], ...options } });
    await this.until(() =>
      this.records.some(({ event }) => event.type === 'raftstore/region-split'),
    );
    await this.advanceBy(3 * SETTLE_TIME);
  }

  async send(client: NodeId, request: ClientRequest): Promise<ClientResult> {
    return this.result(await this.give({ type: 'request', client, request }));
  }

  async result(op: number): Promise<ClientResult> {
    const find = () =>
      this.records.findLast(({ event }) => event.type === 'client/op-ended' && event.op === op);
    await this.until(() => find() !== undefined);
    const ended = find()?.event;
    if (ended?.type === 'client/op-ended' && ended.outcome.status === 'ok')
      return ended.outcome.result;
    throw new Stuck();
  }
}

/** Checks whether the records show that the transaction has reached its commit point. */
function isDecided(
  records: readonly JournalRecord[],
  path: CommitPath,
  keys: readonly Bytes[],
): boolean {
  const has = (type: 'mvcc/lock-written' | 'mvcc/write-written', key: Bytes | undefined) =>
    records.some(({ event }) => event.type === type && event.key === key);
  return path === 'async'
    ? keys.every((key) => has('mvcc/lock-written', key))
    : has('mvcc/write-written', keys[0]);
}
