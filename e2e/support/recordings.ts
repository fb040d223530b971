// Creates test recordings in Node, and replays recordings there to get their journal hash and disk contents.

import { between, newRng, pick, type Rng } from '../../src/base/rng.ts';
import type { Command } from '../../src/sim/command.ts';
import type { ClientRequest } from '../../src/tikv/client/request.ts';
import type { AdminRequest, RequestedChange } from '../../src/tikv/raftstore/admin-command.ts';
import { Conductor } from '../../src/sim/conductor.ts';
import { imageDigest } from '../../src/sim/memory-disk.ts';
import { memoryHosts } from '../../src/sim/memory-hosts.ts';
import type { JournalRecord } from '../../src/sim/record.ts';
import type { Recording } from '../../src/sim/recording.ts';
import { replay } from '../../src/sim/replay.ts';

export interface HashedRecording {
  readonly recording: Recording;
  readonly hash: string;
}

const cluster = { stores: 3, clients: 1, settings: {} };
const STORES = ['s1', 's2', 's3'];

/** Records about eight virtual seconds: three kills and restarts, a pause, a partition, message loss and 50 writes. */
export async function eventfulRecording(seed: number): Promise<HashedRecording> {
  const conductor = await Conductor.start({ seed, cluster, hosts: memoryHosts() });
  const rng = newRng(seed, 'eventful');
  await conductor.advance(1_800_000);
  const script = faultScript(rng);
  for (let write = 0; write < 50; write++) {
    const request = { type: 'put', key: `k${write % 17}`, value: `v${write}` } as const;
    await conductor.give({ type: 'request', client: 'c1', request });
    if (write % 4 === 1) for (const command of script.shift() ?? []) await conductor.give(command);
    if (write % 3 === 0) for (let i = between(rng, 1, 6); i > 0; i--) await conductor.step();
    else await conductor.advance(conductor.now + between(rng, 20_000, 220_000));
  }
  await conductor.advance(conductor.now + 1_000_000);
  return { recording: conductor.recording(), hash: conductor.hash() };
}

/**
 * Records a growing cluster: Regions split under load, one store joins and receives snapshots, one is drained and one
 * loses power.
 */
export async function growingRecording(seed: number): Promise<HashedRecording> {
  const settings = { 'replication.max-replicas': 3 };
  const conductor = await Conductor.start({
    seed,
    cluster: { stores: 4, clients: 1, settings },
    hosts: memoryHosts(),
  });
  const script: [ms: number, Command][] = [
    [2000, { type: 'load', client: 'c1', load: { kind: 'append', rate: 60, duration: 2_000_000 } }],
    [2500, { type: 'join', node: 's5', labels: [{ key: 'zone', value: 'z5' }] }],
    [500, { type: 'kill', node: 's2' }],
    [500, { type: 'restart', node: 's2' }],
    [1000, { type: 'pd', request: { type: 'delete-store', store: 1 } }],
    [3000, { type: 'kill', node: 's5' }],
    [500, { type: 'restart', node: 's5' }],
  ];
  return runScript(conductor, script);
}

/** Issues each command after its delay, then runs for three more seconds. */
async function runScript(
  conductor: Conductor,
  script: [ms: number, Command][],
): Promise<HashedRecording> {
  for (const [after, command] of script) {
    await conductor.advance(conductor.now + after * 1000);
    await conductor.give(command);
  }
  await conductor.advance(conductor.now + 3_000_000);
  return { recording: conductor.recording(), hash: conductor.hash() };
}

/**
 * Records traffic that overflows the queues, and a kill that drops a store's queue. Some requests are still pending at
 * the end.
 */
export async function busyRecording(seed: number): Promise<HashedRecording> {
  const settings = { 'cpu.request-time': 20, 'cpu.queue-limit': 8 };
  const conductor = await Conductor.start({
    seed,
    cluster: { ...cluster, settings },
    hosts: memoryHosts(),
  });
  const load = { kind: 'traffic', rate: 200, duration: null, reads: 50, path: 'any' } as const;
  return runScript(conductor, [
    [3000, { type: 'load', client: 'c1', load }],
    [1000, { type: 'kill', node: 's2' }],
    [300, { type: 'restart', node: 's2' }],
  ]);
}

function faultScript(rng: Rng): Command[][] {
  const node = () => pick(rng, STORES);
  const first = node();
  const second = node();
  const third = node();
  return [
    [{ type: 'loss', a: 's1', b: 's2', perMillion: 200_000 }],
    [{ type: 'kill', node: first }],
    [{ type: 'restart', node: first }],
    [{ type: 'pause', node: second }],
    [{ type: 'resume', node: second }],
    [{ type: 'kill', node: second }],
    [{ type: 'restart', node: second }],
    [{ type: 'partition', groups: [['s1'], ['s2', 's3', 'pd1', 'c1']], oneWay: false }],
    [{ type: 'heal', node: null }],
    [{ type: 'kill', node: third }],
    [{ type: 'restart', node: third }],
  ];
}

const FOUR = ['s1', 's2', 's3', 's4'];

/** The record types that the membership recording must contain. */
export const MEMBERSHIP_RECORDS = [
  'raft/conf-changed',
  'raft/transfer-started',
  'raft/snapshot-restored',
  'raftstore/log-compacted',
  'raftstore/peer-created',
  'raftstore/region-changed',
  'raftstore/snapshot-installed',
  'node/clock-set',
] as const;

/**
 * About ten virtual seconds of simple and joint membership changes, leader transfers, log compaction, snapshot requests,
 * clock skew and drift, all three kinds of read, and a power loss.
 */
export async function membersRecording(seed: number): Promise<HashedRecording> {
  const conductor = await Conductor.start({
    seed,
    cluster: { stores: 4, clients: 1, settings: { 'replication.max-replicas': 3 } },
    hosts: memoryHosts(),
  });
  const rng = newRng(seed, 'members');
  await conductor.advance(3_500_000);
  const script = membershipScript(rng);
  for (let write = 0; script.length > 0; write++) {
    for (const request of requests(rng, write))
      await conductor.give({ type: 'request', client: 'c1', request });
    if (write % 3 === 0) for (let i = between(rng, 1, 6); i > 0; i--) await conductor.step();
    else await conductor.advance(conductor.now + between(rng, 20_000, 220_000));
    if (write % 3 === 2) for (const command of script.shift() ?? []) await conductor.give(command);
  }
  await conductor.advance(conductor.now + 2_000_000);
  return { recording: conductor.recording(), hash: conductor.hash() };
}

function requests(rng: Rng, write: number): ClientRequest[] {
  const key = `k${write % 7}`;
  const store = between(rng, 1, 4);
  const reads = [{ type: 'lease' }, { type: 'read-index' }, { type: 'replica', store }] as const;
  return [
    { type: 'put', key, value: `v${write}` },
    { type: 'get', key, read: pick(rng, reads) },
  ];
}

/** Sends the request to every store. The leader executes it, and the others reject it. */
const toAllStores = (request: AdminRequest): Command[] =>
  FOUR.map((node) => ({ type: 'admin', node, region: 1, request }));

const change = (...changes: RequestedChange[]): Command[] =>
  toAllStores({ type: 'change-peer', changes });

function membershipScript(rng: Rng): Command[][] {
  const away = pick(rng, ['s1', 's2', 's3']);
  const to = between(rng, 1, 4);
  const skewed = pick(rng, FOUR);
  const cut = toAllStores({ type: 'compact-log', index: null });
  return [
    // Transfer leadership to two stores in turn, because one of them may already be the leader.
    toAllStores({ type: 'transfer-leader', to: 2 }),
    toAllStores({ type: 'transfer-leader', to: 3 }),
    [{ type: 'skew', node: skewed, offset: 120_000, ppm: 5000 }],
    cut,
    change({ do: 'add-learner', store: 4 }),
    [{ type: 'kill', node: away }],
    cut,
    toAllStores({ type: 'transfer-leader', to }),
    cut,
    [{ type: 'restart', node: away }],
    change({ do: 'promote', store: 4 }),
    toAllStores({ type: 'transfer-leader', to: 4 }),
    change({ do: 'demote', store: 1 }, { do: 'demote', store: 2 }),
    change(),
    toAllStores({ type: 'request-snapshot' }),
    change({ do: 'remove-peer', store: 1 }),
    [{ type: 'skew', node: pick(rng, FOUR), offset: -80_000, ppm: -3000 }],
    change({ do: 'promote', store: 2 }, { do: 'join', store: 1 }),
    change(),
    cut,
  ];
}

/** Replays a recording in Node, and returns the journal, its hash and the final fingerprint of each node's disk. */
export async function replayInNode(recording: Recording): Promise<{
  readonly hash: string;
  readonly disks: Record<string, string>;
  readonly records: readonly JournalRecord[];
}> {
  const hosts = memoryHosts({ images: recording.base ?? [] });
  const records: JournalRecord[] = [];
  const onRecords = (batch: readonly JournalRecord[]) => void records.push(...batch);
  const conductor = await replay(recording, { hosts, onRecords });
  const disks = hosts.images().map(([node, image]) => [node, imageDigest(image)]);
  return { hash: conductor.hash(), disks: Object.fromEntries(disks), records };
}

/** Reads a count from an environment variable, with a small default. testing.md lists the values for longer runs. */
export const countOf = (variable: string, fallback: number): number =>
  Number(process.env[variable] ?? fallback);
