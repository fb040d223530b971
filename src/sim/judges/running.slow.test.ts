// Runs the judges (invariant checkers) on real nodes. Correct nodes must never cause a violation, and disabling any
// safety rule must cause one. The faults target elections: the cluster is partitioned, a store on each side campaigns,
// and clients can reach every store.

import { describe, expect, test } from 'vitest';
import { below, between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { AdminRequest } from '../../tikv/raftstore/admin-command.ts';
import type { Command } from '../command.ts';
import { Conductor } from '../conductor.ts';
import { memoryHosts } from '../memory-hosts.ts';
import { InvariantMonitor } from './invariant-monitor.ts';
import { OperationHistory } from './operation-history.ts';
import { checkLinearizable } from './linearizable.ts';
import { everyNth } from '../../testing/harness/whole-matrix.ts';

interface Storm {
  readonly seed: number;
  readonly stores?: number;
  readonly rounds?: number;
  readonly settings?: SettingChanges;
  /** Whether to duplicate and reorder Raft messages. */
  readonly doubled?: boolean;
  /** Whether to add and remove members, transfer leadership and compact logs. */
  readonly members?: boolean;
  /** Whether to let elections happen naturally instead of forcing them. */
  readonly unforced?: boolean;
  /** The safety rule to disable on every node. */
  readonly broken?: string;
  /** Stop the run as soon as this invariant checker finds a violation. */
  readonly until?: string;
}

const QUICK: SettingChanges = {
  'raftstore.prevote': false,
  'raftstore.check-quorum': false,
  'network.latency': 10,
  'network.jitter': 8,
};

const THREE_OF_FIVE: SettingChanges = { ...QUICK, 'replication.max-replicas': 3 };

async function run(storm: Storm) {
  const { seed, stores = 3, rounds = 60, settings = QUICK } = storm;
  const monitor = new InvariantMonitor();
  const operationHistory = new OperationHistory();
  const firedJudges: string[] = [];
  const observed = { panics: [] as string[], elections: 0 };
  const conductor = await Conductor.start({
    seed,
    cluster: { stores, clients: 3, settings: { ...QUIET_PD, ...settings } },
    hosts: memoryHosts(),
    onRecords: (records) => {
      operationHistory.observe(records);
      for (const { judge } of monitor.observe(records)) firedJudges.push(judge);
      for (const { event } of records) {
        if (event.type === 'node/panicked') observed.panics.push(event.message);
        if (event.type === 'raft/became-leader') observed.elections += 1;
      }
    },
  });
  const rng = newRng(seed, 'weather');
  const nodes = Array.from({ length: stores }, (_, i) => `s${i + 1}`);
  const give = (command: Command) => conductor.give(command);
  const over = () => storm.until !== undefined && firedJudges.includes(storm.until);
  const stop = storm.until === undefined ? undefined : over;
  const wait = (most: number) => conductor.advance(conductor.now + between(rng, 1, most), stop);
  if (storm.broken !== undefined) await give({ type: 'mutate', rule: storm.broken, on: true });
  if (storm.doubled === true) for (const command of unreliableLinks(nodes)) await give(command);
  for (let round = 0; round < rounds && !over(); round++) {
    for (const command of partitionAndCrash(rng, nodes)) await give(command);
    for (let k = below(rng, 4); k > 0; k--) {
      await wait(60_000);
      if (storm.unforced !== true)
        await give({ type: 'campaign', node: pick(rng, nodes), region: 1 });
      if (storm.members === true)
        for (const node of nodes)
          await give({ type: 'admin', node, region: 1, request: randomAdminRequest(rng, stores) });
    }
    for (let k = below(rng, 5); k > 0; k--) {
      await wait(100_000);
      await give(randomRequest(rng, round * 10 + k));
    }
    if (below(rng, 3) === 0) await wait(1_500_000);
  }
  return {
    ...observed,
    firedJudges,
    verdicts: monitor.verdicts(),
    operationHistory: operationHistory.entries(),
  };
}

function* partitionAndCrash(rng: Rng, nodes: readonly NodeId[]): Generator<Command> {
  yield { type: 'heal', node: null };
  const order = nodes
    .map((node) => [below(rng, 1000), node] as const)
    .toSorted(([a], [b]) => a - b)
    .map(([, node]) => node);
  const first = below(rng, nodes.length);
  const groups = [order.slice(0, first), order.slice(first)];
  if (first > 0) yield { type: 'partition', groups, oneWay: chance(rng, 250_000) };
  if (below(rng, 8) === 0) yield { type: 'kill', node: pick(rng, nodes) };
  for (const node of nodes) if (chance(rng, 500_000)) yield { type: 'restart', node };
}

function* unreliableLinks(nodes: readonly NodeId[]): Generator<Command> {
  for (const from of nodes)
    for (const to of nodes)
      if (from !== to)
        yield {
          type: 'link',
          from,
          to,
          latency: 10_000,
          jitter: 8000,
          lossPerMillion: 20_000,
          duplicatePerMillion: 300_000,
          reorderPerMillion: 300_000,
        };
}

function randomRequest(rng: Rng, n: number): Command {
  const client = pick(rng, ['c1', 'c2', 'c3']);
  const key = pick(rng, ['a', 'b']);
  const value = `v${n}`;
  switch (below(rng, 6)) {
    case 0:
    case 1:
      return { type: 'request', client, request: { type: 'put', key, value } };
    case 2:
      return { type: 'request', client, request: { type: 'delete', key } };
    case 3:
      return { type: 'request', client, request: { type: 'cas', key, previous: null, value } };
    case 4:
      return { type: 'request', client, request: { type: 'scan', from: '', to: '', limit: 9 } };
    default:
      return { type: 'request', client, request: { type: 'get', key } };
  }
}

/** Returns a random admin request to send to every store. The leader executes it if it can, and the others reject it. */
function randomAdminRequest(rng: Rng, stores: number): AdminRequest {
  const store = between(rng, 1, stores);
  switch (below(rng, 10)) {
    case 0:
      return { type: 'compact-log', index: null };
    case 1:
      return { type: 'transfer-leader', to: store };
    case 2:
      return { type: 'request-snapshot' };
    case 3:
    case 4:
      return { type: 'change-peer', changes: [] };
    case 5: {
      const other = between(rng, 1, stores);
      const changes = [{ do: 'join', store } as const, { do: 'demote', store: other } as const];
      return { type: 'change-peer', changes };
    }
    default: {
      const kinds = ['join', 'add-learner', 'promote', 'demote', 'remove-peer'] as const;
      return { type: 'change-peer', changes: [{ do: pick(rng, kinds), store }] };
    }
  }
}

describe('correct nodes', () => {
  const storms: [string, Storm][] = [
    ['three stores, elections all the time', { seed: 1 }],
    ['three stores, messages doubled and out of order', { seed: 2, doubled: true }],
    ['three stores as they come', { seed: 3, settings: {} }],
    ['five stores', { seed: 4, stores: 5 }],
    ['five stores, messages doubled and out of order', { seed: 5, stores: 5, doubled: true }],
    ['two stores', { seed: 6, stores: 2 }],
    ['one store', { seed: 7, stores: 1 }],
    ['members that come and go', { seed: 8, stores: 5, members: true }],
    [
      'members of three out of five',
      { seed: 9, stores: 5, members: true, settings: THREE_OF_FIVE },
    ],
    ['leases', { seed: 10, settings: { 'client.lease-reads': true }, unforced: true, rounds: 100 }],
  ];

  test.each(everyNth(3, storms))('%s', async (_name, storm) => {
    const { verdicts, panics, elections, operationHistory } = await run(storm);
    expect(verdicts.filter(({ holds }) => !holds)).toEqual([]);
    expect(panics).toEqual([]);
    expect(checkLinearizable(operationHistory).verdict).toBe('linearizable');
    expect(elections).toBeGreaterThan(2);
    expect(operationHistory.filter(({ status }) => status === 'ok').length).toBeGreaterThan(20);
  });
});

describe('a broken rule', () => {
  /** How many seeds to try after the known one, in case an engine change alters the random draws. */
  const TRIES = 30;

  test.each([
    ['mut:M01', 'inv:R4', { seed: 1 }],
    ['mut:M02', 'inv:R4', { seed: 12 }],
    ['mut:M03', 'inv:R7', { seed: 115 }],
    ['mut:M04', 'inv:R9', { seed: 1 }],
    ['mut:M05', 'inv:R9', { seed: 1 }],
    ['mut:M06', 'inv:R8', { seed: 1 }],
    ['mut:M07', 'inv:R3', { seed: 8 }],
    ['mut:M08', 'inv:R4', { seed: 8, doubled: true }],
    ['mut:M09', 'inv:R4', { seed: 60 }],
    ['mut:M10', 'inv:R4', { seed: 2 }],
    ['mut:M11', 'inv:R13', { seed: 4, stores: 5, members: true }],
    ['mut:M12', 'inv:R1', { seed: 8, stores: 4, doubled: true }],
    ['mut:M13', 'inv:R15', { seed: 8 }],
    ['mut:M14', 'inv:R15', { seed: 7 }],
  ] satisfies [string, string, Storm][])('%s is detected by %s', async (id, judge, storm) => {
    const seeds = Array.from({ length: TRIES }, (_, i) => storm.seed + i);
    for (const seed of seeds) {
      const { firedJudges } = await run({ ...storm, seed, broken: id, until: judge });
      if (firedJudges.includes(judge)) return;
    }
    expect.fail(`no objection with the seeds ${seeds.join(', ')}`);
  });

  test.each(['mut:M04', 'mut:M05', 'mut:M06', 'raft/must-sync', 'raft/persist-before-send'])(
    '%s is noticed before anything is lost',
    async (id) => {
      const { firedJudges } = await run({ seed: 1, broken: id, until: 'inv:R11' });
      expect(firedJudges).toEqual(['inv:R11']);
    },
  );

  test('a stale read is also seen by the clients', async () => {
    for (let seed = 2; seed < 2 + TRIES; seed++) {
      const { operationHistory } = await run({ seed, broken: 'mut:M13' });
      if (checkLinearizable(operationHistory).verdict === 'violated') return;
    }
    expect.fail('no client has seen anything');
  });
});

describe('a change that only looks dangerous violates nothing', () => {
  test.each(['mut:D1', 'mut:D2', 'mut:D3', 'mut:D4', 'mut:D5'])('%s', async (id) => {
    const stores = id === 'mut:D5' ? 4 : 3;
    const { firedJudges, panics } = await run({ seed: 1, stores, broken: id });
    expect([firedJudges, panics]).toEqual([[], []]);
  });
});
