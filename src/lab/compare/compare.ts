// Runs the same transfer in three separate clusters, with two-phase, async and one-phase commit. The result is a
// timeline as plain data, read from the journals.

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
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
  /** The client dies right after its commit point, and another one reads both accounts. */
  readonly kill: boolean;
}

/** All times are microseconds since the client began to commit. */
export interface ComparedWay {
  readonly path: CommitPath;
  readonly calls: readonly Call[];
  readonly keys: readonly KeyWay[];
  /** From here on the transfer can no longer fail. */
  readonly committedAt: Micros;
  /** When the client heard yes; null: it died before. */
  readonly answeredAt: Micros | null;
  readonly killedAt: Micros | null;
  readonly reader: Reader | null;
}

/** One request of the client, and its answer. */
export interface Call {
  readonly what: 'timestamp' | 'prewrite' | 'commit';
  readonly keys: readonly Bytes[];
  readonly sentAt: Micros;
  readonly arrivedAt: Micros;
  /** When the answer left and when it came; null: the client was dead by then. */
  readonly answeredAt: Micros;
  readonly heardAt: Micros | null;
}

export interface KeyWay {
  readonly key: Bytes;
  readonly stretches: readonly Stretch[];
}

/** `copying`: the log entry that changes the key is on its way to a majority. */
export interface Stretch {
  readonly state: 'copying' | 'locked' | 'committed';
  readonly from: Micros;
  /** Null: to the end. */
  readonly to: Micros | null;
}

/** What another client found, and how long it took. */
export interface Reader {
  readonly took: Micros;
  readonly pairs: readonly (readonly [key: Bytes, value: Bytes])[];
}

export interface Comparison {
  readonly transfer: TransferToCompare;
  /** The one-way latency of every link. */
  readonly latency: Micros;
  readonly ways: readonly ComparedWay[];
}

const PATHS: readonly CommitPath[] = ['2pc', 'async', '1pc'];
const MODES: Readonly<Record<CommitPath, TxnMode>> = {
  '2pc': {},
  async: { asyncCommit: true },
  '1pc': { onePc: true },
};
const SEED = 3;
/** Longer than any election and any wait for a lock. */
const PATIENCE: Micros = 60_000_000;
const CALM: Micros = 1_000_000;

/** These settings let no transfer through: no leader, or only timeouts. */
class Stuck extends Error {
  override readonly name = 'Stuck';
}

/** Uses the cluster's settings without their jitter, so that the three can be compared. A sentence says why that failed. */
export async function compareTransfer(
  settings: Settings,
  transfer: TransferToCompare,
): Promise<Comparison | string> {
  const same: Settings = {
    ...settings,
    'network.jitter': 0,
    'disk.fsync-jitter': 0,
    'client.lease-reads': true,
  };
  const ways: ComparedWay[] = [];
  try {
    for (const path of PATHS) ways.push(await playWay(same, transfer, path));
  } catch (error) {
    if (!(error instanceof Stuck)) throw error;
    return t(
      'With the settings of this cluster the transfer does not come to its end. Set the network and the Raft timers back to their defaults, and compare again.',
    );
  }
  return { transfer, latency: settings['network.latency'] * 1000, ways };
}

async function playWay(
  settings: Settings,
  { amount, from, to, kill }: TransferToCompare,
  path: CommitPath,
): Promise<ComparedWay> {
  const run = await Run.start(settings);
  const balance = Math.max(100, amount);
  const both = [from, to].toSorted();
  const write = async (name: string, values: readonly [number, number]) => {
    await run.ask('c1', { type: 'txn-put', key: from, value: `${values[0]}` });
    await run.ask('c1', { type: 'txn-put', key: to, value: `${values[1]}` });
    return { type: 'commit', name } as const;
  };
  await run.ask('c1', { type: 'begin', name: 'open' });
  await run.ask('c1', await write('open', [balance, balance]));
  // One phase is for keys that one log entry can write.
  if (path !== '1pc') await run.split(must(both[1], 'two accounts'));
  // Both clients know where the keys are, and the leaders have their leases.
  for (const client of ['c1', 'c2']) await run.ask(client, { type: 'read', keys: both, at: null });
  await run.ask('c1', { type: 'begin', name: 'A', ...MODES[path] });
  await run.ask('c1', { type: 'read', keys: both, at: null });
  const commit = await write('A', [balance - amount, balance + amount]);
  await run.pass(CALM);

  const begun = run.begin();
  const op = await run.give({ type: 'request', client: 'c1', request: commit });
  const isDecided = () => commitPoint(run.records, path, both) !== null;
  await run.until(isDecided);
  let reader: Reader | null = null;
  const killedAt = kill ? run.now - begun : null;
  if (kill) {
    await run.give({ type: 'kill', node: 'c1' });
    const at = run.now;
    const found = await run.ask('c2', { type: 'read', keys: both, at: null });
    reader = { took: run.now - at, pairs: found.type === 'read' ? found.pairs : [] };
  } else {
    await run.result(op);
    await run.pass(CALM);
  }
  return { ...timelineOf(run.records, { begun, killedAt, path, keys: both }), killedAt, reader };
}

/** A cluster in memory, and its records since `begin`. */
class Run {
  readonly records: JournalRecord[];
  readonly #conductor: Conductor;

  static async start(settings: Settings): Promise<Run> {
    const records: JournalRecord[] = [];
    const conductor = await Conductor.start({
      seed: SEED,
      cluster: { stores: 3, clients: 2, settings },
      hosts: memoryHosts(),
      onRecords: (more) => void records.push(...more),
    });
    return new Run(conductor, records);
  }

  private constructor(conductor: Conductor, records: JournalRecord[]) {
    this.#conductor = conductor;
    this.records = records;
  }

  get now(): Micros {
    return this.#conductor.now;
  }

  /** Forgets what was before. */
  begin(): Micros {
    this.records.length = 0;
    return this.now;
  }

  async pass(micros: Micros): Promise<void> {
    await this.#conductor.advance(this.now + micros);
  }

  async until(holds: () => boolean): Promise<void> {
    const isMet = holds() || (await this.#conductor.advance(this.now + PATIENCE, holds));
    if (!isMet) throw new Stuck();
  }

  async give(command: Command): Promise<number> {
    const given = await this.#conductor.give(command);
    if (!given.ok) throw new Stuck();
    return given.op ?? 0;
  }

  async split(key: Bytes): Promise<void> {
    const how = { region: null, policy: 'usekey', space: 'txn' } as const;
    await this.give({ type: 'pd', request: { type: 'split-region', keys: [key], ...how } });
    await this.until(() =>
      this.records.some(({ event }) => event.type === 'raftstore/region-split'),
    );
    await this.pass(3 * CALM);
  }

  async ask(client: NodeId, request: ClientRequest): Promise<ClientResult> {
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

/** When the transfer could no longer fail; null: not yet. */
function commitPoint(
  records: readonly JournalRecord[],
  path: CommitPath,
  keys: readonly Bytes[],
): Micros | null {
  const first = (type: 'mvcc/lock-written' | 'mvcc/write-written', key: Bytes | undefined) =>
    records.find(({ event }) => event.type === type && event.key === key)?.at ?? Infinity;
  const at =
    path === 'async'
      ? Math.max(...keys.map((key) => first('mvcc/lock-written', key)))
      : first('mvcc/write-written', keys[0]);
  return at === Infinity ? null : at;
}

interface Played extends Pick<ComparedWay, 'path' | 'killedAt'> {
  readonly begun: Micros;
  readonly keys: readonly Bytes[];
}

type Sent = Extract<JournalRecord['event'], { type: 'network/sent' }>;

function timelineOf(
  records: readonly JournalRecord[],
  { begun, killedAt, path, keys }: Played,
): Omit<ComparedWay, 'killedAt' | 'reader'> {
  const sent = records.flatMap(({ at, event }) =>
    event.type === 'network/sent' ? [{ at: at - begun, event }] : [],
  );
  const calls = sent.flatMap(({ at, event }): Call[] => {
    const what = event.from === 'c1' ? callOf(event) : null;
    if (what === null) return [];
    const answer = sent.find(
      (other) => other.event.to === 'c1' && idOf(other.event) === idOf(event),
    );
    if (answer === undefined || event.arrivesAt === null) return [];
    const heard = answer.event.arrivesAt === null ? Infinity : answer.event.arrivesAt - begun;
    return [
      {
        ...what,
        sentAt: at,
        arrivedAt: event.arrivesAt - begun,
        answeredAt: answer.at,
        heardAt: heard < (killedAt ?? Infinity) ? heard : null,
      },
    ];
  });
  const ended = records.find(({ event }) => event.type === 'client/txn-ended');
  return {
    path,
    calls,
    keys: keys.map((key) => ({ key, stretches: stretchesOf(calls, key, path) })),
    committedAt: must(commitPoint(records, path, keys), 'a transfer that was decided') - begun,
    answeredAt: ended === undefined ? null : ended.at - begun,
  };
}

const idOf = ({ message }: Sent): number | null => ('id' in message ? message.id : null);

function callOf({ message }: Sent): Pick<Call, 'what' | 'keys'> | null {
  if (message.type === 'pd-request')
    return message.call.type === 'tso' ? { what: 'timestamp', keys: [] } : null;
  if (message.type !== 'txn-request') return null;
  const { request } = message;
  if (request.type === 'prewrite')
    return { what: 'prewrite', keys: request.mutations.map(({ key }) => key) };
  return request.type === 'commit' ? { what: 'commit', keys: request.keys } : null;
}

/** A store answers as soon as the entry is applied: until then it is being copied. */
function stretchesOf(calls: readonly Call[], key: Bytes, path: CommitPath): Stretch[] {
  const own = calls.filter(({ keys }) => keys.includes(key));
  return own.flatMap(({ what, arrivedAt, answeredAt }, i): Stretch[] => [
    { state: 'copying', from: arrivedAt, to: answeredAt },
    {
      state: what === 'commit' || path === '1pc' ? 'committed' : 'locked',
      from: answeredAt,
      to: own[i + 1]?.arrivedAt ?? null,
    },
  ]);
}
