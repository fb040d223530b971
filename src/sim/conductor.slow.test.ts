// Tests the conductor with toy nodes: exact replays, checkpoints, faults, and hosts or nodes that crash.

// @ci
import { describe, expect, test } from 'vitest';
import { below, between, newRng, pick, type Rng } from '../base/rng.ts';
import { inCuts, withSaves } from '../testing/harness/drivers/replays.ts';
import { createToyNode } from '../testing/harness/fakes/toy-node.ts';
import type { Command } from './command.ts';
import { Conductor, type ConductorOptions } from './conductor.ts';
import { HostDied, type Hosts } from './host.ts';
import { startOf } from './input-key.ts';
import { memoryHosts, type NodeIoHandling } from './memory-hosts.ts';
import type { DiskFault } from './disk.ts';
import type { RecordId } from './record-id.ts';
import type { JournalRecord } from './record.ts';
import type { TimedCommand } from './recording.ts';
import { replay } from './replay.ts';

const cluster = { stores: 3, clients: 1, settings: {} };
const TOYS = { create: createToyNode };
const NODES = ['s1', 's2', 's3', 'pd1', 'c1'];

function options(seed: number, handling: NodeIoHandling = 'plain'): ConductorOptions {
  return { seed, cluster, hosts: memoryHosts({ create: createToyNode, handling }) };
}

/** Returns a random command. Many are invalid, which also exercises rejection. */
function randomCommand(rng: Rng, sent: readonly RecordId[]): Command {
  const node = pick(rng, NODES);
  const b = pick(rng, NODES);
  if (below(rng, 2) === 0 && sent.length > 0) return randomNetworkCommand(rng, node, b, sent);
  switch (below(rng, 12)) {
    case 0:
      return { type: 'kill', node };
    case 1:
    case 2:
      return { type: 'restart', node };
    case 3:
      return { type: 'pause', node };
    case 4:
    case 5:
      return { type: 'resume', node };
    case 6:
      return { type: 'isolate', node };
    case 7:
      return { type: 'heal', node: null };
    case 8:
      return { type: 'disk', node, fault: pick(rng, FAULTS) };
    case 9:
      return {
        type: 'skew',
        node,
        offset: between(rng, -90_000, 90_000),
        ppm: between(rng, -9000, 9000),
      };
    case 10:
      return { type: 'loss', a: node, b, perMillion: 200_000 };
    default:
      return { type: 'latency', a: node, b, latency: between(rng, 2000, 40_000), jitter: 1000 };
  }
}

const FAULTS: readonly DiskFault[] = [
  { type: 'none' },
  { type: 'none' },
  { type: 'slow', by: 70_000 },
  { type: 'stuck' },
  { type: 'lying' },
  { type: 'full' },
];

function randomNetworkCommand(
  rng: Rng,
  from: string,
  to: string,
  sent: readonly RecordId[],
): Command {
  const message = sent[sent.length - 1 - below(rng, Math.min(4, sent.length))] as RecordId;
  switch (below(rng, 10)) {
    case 0:
      return { type: 'drop', message };
    case 1:
      return { type: 'delay', message, by: between(rng, 1, 200_000) };
    case 2:
    case 3:
      return { type: 'deliver', message };
    case 4:
      return { type: 'hold', message };
    case 5:
      return { type: 'hold-kind', kind: 'alloc-id', from, to: null };
    case 6:
      return { type: 'release', message: null };
    case 9:
      return { type: 'release-kind', kind: 'alloc-id', from, to: null };
    case 7:
      return { type: 'cut', from, to };
    default:
      return { type: 'mend', from, to };
  }
}

/** Simulates a live session, in which time advances in uneven steps with commands between them. */
async function session(seed: number, given: ConductorOptions): Promise<Conductor> {
  const sent: RecordId[] = [];
  const onRecords = (batch: readonly JournalRecord[]): void => {
    for (const { event, id } of batch) if (event.type === 'network/sent') sent.push(id);
  };
  const conductor = await Conductor.start({ ...given, onRecords });
  const rng = newRng(seed, 'session');
  for (let i = 0; i < 60; i++) {
    if (below(rng, 3) === 0) for (let k = below(rng, 9); k > 0; k--) await conductor.step();
    else await conductor.advance(conductor.now + between(rng, 1, 100_000));
    for (let k = below(rng, 3); k > 0; k--) await conductor.give(randomCommand(rng, sent));
  }
  return conductor;
}

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

test.each(SEEDS)(
  'a recording replays to the same journal, whether at once or in pieces (seed %i)',
  async (seed) => {
    const live = await session(seed, options(seed));
    const recording = live.recording();
    expect(live.records).toBeGreaterThan(300);
    const again = await replay(recording, { hosts: memoryHosts({ create: createToyNode }) });
    expect(again.hash()).toBe(live.hash());
    expect(again.records).toBe(live.records);
    expect(await inCuts(recording, seed, TOYS)).toBe(live.hash());
  },
);

test.each(SEEDS)('cloning and freezing hosts give the same journal (seed %i)', async (seed) => {
  const plain = await session(seed, options(seed));
  expect((await session(seed, options(seed, 'clone'))).hash()).toBe(plain.hash());
  expect((await session(seed, options(seed, 'freeze'))).hash()).toBe(plain.hash());
});

test.each(SEEDS)(
  'saving and loading at random moments gives the same journal (seed %i)',
  async (seed) => {
    const whole = await session(seed, options(seed));
    expect(await withSaves(whole.recording(), seed, TOYS)).toBe(whole.hash());
  },
);

test('a message in flight is lost when its link is cut', async () => {
  const records: JournalRecord[] = [];
  const conductor = await Conductor.start({
    ...options(9),
    onRecords: (batch) => records.push(...batch),
  });
  await conductor.advance(20_000_000, () => inFlight(records).length > 0);
  const sent = inFlight(records)[0] as JournalRecord;
  const event = sent.event as Extract<JournalRecord['event'], { type: 'network/sent' }>;
  await conductor.give({ type: 'partition', groups: [[event.from], [event.to]], oneWay: false });
  await conductor.advance(conductor.now + 1_000_000);
  const outcomes = records.filter(
    (record) =>
      'sent' in record.event &&
      record.event.sent.n === sent.id.n &&
      record.event.sent.node === sent.id.node,
  );
  expect(outcomes.map((record) => record.event.type)).toEqual(['network/lost']);
  expect(outcomes[0]?.event).toMatchObject({ reason: 'cut' });
});

function inFlight(records: readonly JournalRecord[]): JournalRecord[] {
  return records.filter((record) => {
    if (record.event.type !== 'network/sent' || record.event.arrivesAt === null) return false;
    const { id } = record;
    return !records.some(
      (other) =>
        'sent' in other.event && other.event.sent.n === id.n && other.event.sent.node === id.node,
    );
  });
}

test('refused commands leave no trace', async () => {
  const conductor = await Conductor.start(options(3));
  await conductor.advance(100_000);
  const before = conductor.hash();
  expect(await conductor.give({ type: 'restart', node: 's1' })).toMatchObject({ ok: false });
  expect(await conductor.give({ type: 'kill', node: 's9' })).toEqual({
    ok: false,
    refusal: { kind: 'no-such-node', node: 's9', nodes: ['s1', 's2', 's3', 'pd1', 'c1'] },
  });
  expect(conductor.hash()).toBe(before);
  expect(conductor.recording().commands).toEqual([]);
});

test.each(SEEDS)(
  'a power cut keeps what reached a disk and replays to equal disks (seed %i)',
  async (seed) => {
    const hosts = memoryHosts({ create: createToyNode });
    const live = await Conductor.start({ ...options(seed), hosts });
    await live.advance(700_000 + seed * 1000);
    const end = startOf(live.now + 1000);
    await live.give({
      type: 'power-cut',
      kept: [
        ['s1', end],
        ['pd1', end],
      ],
    });
    await live.advance(live.now + 400_000);
    await live.give({ type: 'crash', node: 's2', kept: startOf(live.now + 900) });
    await live.advance(live.now + 400_000);
    const others = memoryHosts({ create: createToyNode });
    const again = await replay(live.recording(), { hosts: others });
    expect(again.hash()).toBe(live.hash());
    expect(others.images()).toEqual(hosts.images());
  },
);

/**
 * Wraps the hosts so that one node's host crashes at its `nth` window (a slice of simulated time), either before running
 * it or after committing it.
 */
function crashingHosts(
  hosts: Hosts,
  death: { node: string; nth: number; committed: boolean },
): Hosts {
  let windows = 0;
  return {
    wipe: (node, generation) => hosts.wipe(node, generation),
    async start(boot, saved) {
      const host = await hosts.start(boot, saved);
      return {
        stop: () => host.stop(),
        run(request) {
          if (boot.node !== death.node || request.type !== 'window' || ++windows !== death.nth)
            return host.run(request);
          if (!death.committed) throw new HostDied(boot.node, 'its worker ended', null);
          void host.run(request);
          throw new HostDied(boot.node, 'its worker ended', request.until);
        },
      };
    },
  };
}

test.each([
  { node: 's1', nth: 40, committed: true },
  { node: 's2', nth: 41, committed: false },
  { node: 'pd1', nth: 77, committed: true },
])('a host that dies unexpectedly is recorded as a crash that replays: $node', async (death) => {
  const memory = memoryHosts({ create: createToyNode });
  const live = await Conductor.start({ seed: 5, cluster, hosts: crashingHosts(memory, death) });
  await live.advance(6_000_000);
  expect(live.nodes.get(death.node)).toBe('down');
  expect(live.recording().commands).toMatchObject([
    { command: { type: 'crash', node: death.node } },
  ]);
  await live.give({ type: 'restart', node: death.node });
  await live.advance(7_000_000);
  const again = memoryHosts({ create: createToyNode });
  const second = await replay(live.recording(), { hosts: again });
  expect(second.hash()).toBe(live.hash());
  expect(again.images()).toEqual(memory.images());
});

/** Wraps hosts so that the incarnations in `dies` fail, either when their host starts or at their first step. */
function failingAtBoot(hosts: Hosts, dies: readonly string[], at: 'start' | 'boot'): Hosts {
  const died = (node: string, incarnation: number) => dies.includes(`${node}#${incarnation}`);
  return {
    wipe: (node, generation) => hosts.wipe(node, generation),
    async start(boot, saved) {
      const death = new HostDied(boot.node, 'its worker ended', null);
      if (!died(boot.node, boot.incarnation)) return hosts.start(boot, saved);
      if (at === 'start') throw death;
      return {
        stop: () => undefined,
        run() {
          throw death;
        },
      };
    },
  };
}

interface FailedBoot {
  readonly dies: readonly string[];
  readonly before: readonly Command[];
  readonly command: Command;
  readonly missed: readonly string[];
  /** Whether the caller is told that the command succeeded. A power cut has no caller. */
  readonly ok: boolean;
}

describe.each(['start', 'boot'] as const)('a host that dies at its %s', (at) => {
  test.each<FailedBoot>([
    {
      dies: ['s2#2'],
      before: [{ type: 'kill', node: 's2' }],
      command: { type: 'restart', node: 's2' },
      missed: ['s2'],
      ok: false,
    },
    {
      dies: ['s4#1'],
      before: [],
      command: { type: 'join', node: 's4', labels: [] },
      missed: ['s4'],
      ok: false,
    },
    {
      dies: ['s1#2', 'pd1#2'],
      before: [{ type: 'kill', node: 's3' }],
      command: { type: 'power-cut', kept: [] },
      missed: ['s1', 'pd1'],
      ok: true,
    },
  ])('is down again, and the recording says so: $command.type', async (example) => {
    const memory = memoryHosts({ create: createToyNode });
    const hosts = failingAtBoot(memory, example.dies, at);
    const storedCommands: [string, number][] = [];
    const beforeCommand = (timed: TimedCommand, index: number) =>
      void storedCommands.push([timed.command.type, index]);
    const live = await Conductor.start({ seed: 6, cluster, hosts, beforeCommand });
    await live.advance(1_000_000);
    for (const command of example.before) await live.give(command);
    await live.advance(1_500_000);
    expect(await live.give(example.command)).toMatchObject({ ok: example.ok });
    for (const node of example.missed) expect(live.nodes.get(node)).toBe('down');
    expect(live.recording().commands.at(-1)?.command).toEqual({
      ...example.command,
      missed: example.missed,
    });
    // The database holds the same commands as the recording.
    const index = example.before.length;
    expect(storedCommands.filter(([, n]) => n === index)).toHaveLength(1 + example.missed.length);
    await live.advance(2_000_000);
    for (const node of example.missed)
      expect(await live.give({ type: 'restart', node })).toMatchObject({ ok: true });
    await live.advance(3_000_000);
    for (const node of example.missed) expect(live.nodes.get(node)).toBe('up');
    const again = memoryHosts({ create: createToyNode });
    const second = await replay(live.recording(), { hosts: again });
    expect(second.hash()).toBe(live.hash());
    expect(again.images()).toEqual(memory.images());
  });
});

test('a node that throws goes down at that input, and the others keep running', async () => {
  const records: JournalRecord[] = [];
  const hosts = memoryHosts({
    create: (given) => {
      const node = createToyNode(given);
      let inputs = 0;
      return {
        ...node,
        step(input) {
          if (given.id === 's2' && ++inputs === 30) throw new Error('a bug of ours');
          return node.step(input);
        },
      };
    },
  });
  const conductor = await Conductor.start({
    seed: 1,
    cluster,
    hosts,
    onRecords: (batch) => records.push(...batch),
  });
  await conductor.advance(5_000_000);
  const panic = records.find((record) => record.event.type === 'node/panicked');
  expect(panic?.event).toEqual({ type: 'node/panicked', node: 's2', message: 'a bug of ours' });
  expect(conductor.nodes.get('s2')).toBe('down');
  expect(
    records.some((record) => record.id.node === 's2' && record.at > (panic as JournalRecord).at),
  ).toBe(false);
  expect(records.at(-1)?.at).toBeGreaterThan(4_900_000);
});
