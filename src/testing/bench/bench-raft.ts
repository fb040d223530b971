// Benchmarks Loom's Raft core against @coaty/consensus.raft (a TypeScript port of etcd's) on the same workload: three
// peers, a fixed number of proposals in flight, one append per proposal, in-order delivery and in-memory storage. The
// other library is installed on demand, outside the project's lock file.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { must } from '../../base/assert.ts';
import { NO_LIMIT } from '../../tikv/raft/entry.ts';
import type { Message } from '../../tikv/raft/message.ts';
import { newRawNode } from '../../tikv/raft/raw-node.ts';
import { newMemStorage } from '../../tikv/raft/storage.ts';
import { medians, timed, type Measurement } from './measurements.ts';
import { conf } from '../harness/drivers/raft-network.ts';

const IN_FLIGHT = 64;
const PEERS = [1, 2, 3];
/** Both logs are compacted every `COMPACT_EVERY` entries, keeping the last `KEEP`. */
const COMPACT_EVERY = 2000;
const KEEP = 500;
/** Proposals per round, chosen so that both libraries take about the same time. */
const OUR_PROPOSALS = 100_000;
const THEIR_PROPOSALS = 15_000;

/** One peer of either library. */
interface Peer<M> {
  campaign(): void;
  propose(): void;
  /** Handles all pending Readys, and appends the outgoing message batches to `out`. */
  drain(out: (readonly M[])[]): void;
  step(message: M): void;
  to(message: M): number;
  readonly committed: () => number;
}

/** Measures proposals per second of CPU time, and the time per delivered message. */
async function measure<M>(
  name: string,
  peers: readonly Peer<M>[],
  proposals: number,
): Promise<Measurement[]> {
  const leader = must(peers[0], 'three peers');
  let queue: (readonly M[])[] = [];
  let delivered = 0;
  const collect = (): void => {
    for (const peer of peers) peer.drain(queue);
  };
  const settle = (): void => {
    collect();
    while (queue.length > 0) {
      const batches = queue;
      queue = [];
      for (const batch of batches) {
        delivered += batch.length;
        for (const message of batch) peers[leader.to(message) - 1]?.step(message);
      }
      collect();
    }
  };
  leader.campaign();
  settle();
  const base = leader.committed();
  delivered = 0;
  const { thread } = await timed(() => {
    for (let proposed = 0; proposed < proposals;) {
      while (proposed < proposals && proposed - (leader.committed() - base) < IN_FLIGHT) {
        leader.propose();
        proposed += 1;
      }
      settle();
    }
  });
  if (leader.committed() - base !== proposals) throw new Error('not every proposal was committed');
  return [
    { name, value: (proposals * 1000) / thread, unit: 'proposals/s' },
    { name: `${name}, a delivered message`, value: (thread * 1000) / delivered, unit: 'µs' },
  ];
}

/** Appends the batch to `out` unless it is empty. */
function pushBatch<M>(out: (readonly M[])[], batch: readonly M[]): void {
  if (batch.length > 0) out.push(batch);
}

function ourPeer(id: number, trace = false): Peer<Message> {
  const store = newMemStorage(conf(PEERS));
  const node = newRawNode(
    {
      id,
      electionTick: 10,
      heartbeatTick: 2,
      maxSizePerMsg: NO_LIMIT,
      maxInflightMsgs: 256,
      trace,
      random: (n) => id % n,
    },
    store,
  );
  let committed = 0;
  let compacted = 0;
  const drain = (out: (readonly Message[])[]): void => {
    while (node.hasReady()) {
      const ready = node.ready();
      if (ready.entries.length > 0) store.append(ready.entries);
      if (ready.hs !== undefined) store.setHardState(ready.hs);
      pushBatch(out, ready.messages);
      pushBatch(out, ready.persistedMessages);
      committed += ready.committedEntries.length;
      const light = node.advance(ready);
      pushBatch(out, light.messages);
      committed += light.committedEntries.length;
    }
    node.takeEvents();
    if (committed - compacted > COMPACT_EVERY) {
      compacted = committed - KEEP;
      store.compact(compacted);
    }
  };
  return {
    campaign: () => node.campaign(),
    propose: () => node.propose('', 'sixteen bytes ok'),
    step: (message) => node.step(message),
    to: (message) => message.to,
    committed: () => committed,
    drain,
  };
}

/** The parts of the other library's API that the benchmark uses. */
interface Coaty {
  readonly rawnode: { RawNode: { NewRawNode(config: unknown): CoatyNode } };
  readonly raft: { RaftConfig: new (param: object) => unknown };
  readonly storage: { MemoryStorage: { NewMemoryStorage(): CoatyStorage } };
  readonly pb: { ConfState: new (param: object) => unknown };
  readonly logger: { discardLogger: unknown; setLogger(logger: unknown): void };
}

interface CoatyReady {
  readonly hardState: { isEmptyHardState(): boolean };
  readonly entries: readonly unknown[];
  readonly committedEntries: readonly unknown[];
  readonly messages: readonly CoatyMessage[];
}

interface CoatyMessage {
  readonly to: string;
}

interface CoatyNode {
  campaign(): unknown;
  propose(data: string): unknown;
  step(message: CoatyMessage): unknown;
  hasReady(): boolean;
  ready(): CoatyReady;
  advance(ready: CoatyReady): void;
}

interface CoatyStorage {
  snapshot: { metadata: { confState: unknown } };
  SetHardState(state: unknown): unknown;
  Append(entries: readonly unknown[]): unknown;
  Compact(index: number): unknown;
}

function coatyPeer(coaty: Coaty, id: number): Peer<CoatyMessage> {
  const storage = coaty.storage.MemoryStorage.NewMemoryStorage();
  storage.snapshot.metadata.confState = new coaty.pb.ConfState({ voters: PEERS.map(String) });
  const node = coaty.rawnode.RawNode.NewRawNode(
    new coaty.raft.RaftConfig({
      id: String(id),
      electionTick: 10,
      heartbeatTick: 2,
      storage,
      maxSizePerMsg: Number.MAX_SAFE_INTEGER,
      maxInflightMsgs: 256,
      logger: coaty.logger.discardLogger,
    }),
  );
  let committed = 0;
  let compacted = 0;
  const drain = (out: (readonly CoatyMessage[])[]): void => {
    while (node.hasReady()) {
      const ready = node.ready();
      if (ready.entries.length > 0) storage.Append(ready.entries);
      if (!ready.hardState.isEmptyHardState()) storage.SetHardState(ready.hardState);
      pushBatch(out, ready.messages);
      committed += ready.committedEntries.length;
      node.advance(ready);
    }
    if (committed - compacted > COMPACT_EVERY) {
      compacted = committed - KEEP;
      storage.Compact(compacted);
    }
  };
  return {
    campaign: () => void node.campaign(),
    propose: () => void node.propose('sixteen bytes ok'),
    step: (message) => void node.step(message),
    to: (message) => Number(message.to),
    committed: () => committed,
    drain,
  };
}

/** @throws Error with npm's message if the library cannot be installed. */
function installCoaty(): Coaty {
  const folder = resolve('node_modules/.cache/loom/bench-raft');
  const name = '@coaty/consensus.raft';
  if (!existsSync(resolve(folder, 'node_modules', name))) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(resolve(folder, 'package.json'), '{ "private": true }\n');
    const args = ['install', '--ignore-scripts', '--no-audit', '--no-fund', `${name}@1.0.0`];
    const npm = spawnSync('npm', args, { cwd: folder, encoding: 'utf8', shell: true });
    if (npm.status !== 0) throw new Error(`npm could not install ${name}:\n${npm.stderr}`);
  }
  // The library imports SQLite, which needs a native build. Stub it, because the benchmark stores only in memory.
  writeFileSync(resolve(folder, 'node_modules/sqlite3/lib/sqlite3.js'), 'module.exports = {};\n');
  const load = createRequire(resolve(folder, 'package.json'));
  const part = (path: string): unknown => load(`${name}/ported/${path}.js`);
  return {
    rawnode: part('rawnode'),
    raft: part('raft'),
    storage: part('storage'),
    pb: part('raftpb/raft.pb'),
    logger: part('logger'),
  } as Coaty;
}

const measureOurs = (isTraced: boolean): Promise<Measurement[]> => {
  const peers = PEERS.map((id) => ourPeer(id, isTraced));
  return measure(`Raft core${isTraced ? ', all events told' : ''}`, peers, OUR_PROPOSALS);
};

export const measureRaft = (rounds: number): Promise<Measurement[]> =>
  medians(rounds, () => measureOurs(false));

/** Measures both libraries. They alternate, so that a busy machine slows both equally. */
export async function compareRaft(rounds: number): Promise<Measurement[]> {
  const coaty = installCoaty();
  coaty.logger.setLogger(coaty.logger.discardLogger);
  return medians(rounds, async () => {
    const theirs = PEERS.map((id) => coatyPeer(coaty, id));
    return [
      ...(await measureOurs(false)),
      ...(await measureOurs(true)),
      ...(await measure('@coaty/consensus.raft', theirs, THEIR_PROPOSALS)),
    ];
  });
}
