// Tests running nodes in workers or in the current thread, including worker crashes and failed disk commits.
import 'fake-indexeddb/auto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { settingsFrom } from '../../tikv/config.ts';
import { newClock } from '../../sim/clock.ts';
import { HostDied, type Boot, type RunRequest } from '../../sim/host.ts';
import { startOf } from '../../sim/input-key.ts';
import { DatabaseWatch } from '../storage/database-watch.ts';
import { DiskLog } from '../storage/disk-log.ts';
import {
  browserHosts,
  CannotStart,
  type HostsOptions,
  type NodeCalls,
  type NodeThread,
} from './hosts.ts';
import { diskName, IdbDisk } from '../storage/idb-disk.ts';
import { IdbNode } from './idb-node.ts';
import type { Locks, Release } from '../storage/locks.ts';
import { reportWaiting } from '../protocol/database-requests.ts';
import { serve } from '../protocol/rpc.ts';

/** Fake exclusive locks that are released when the thread holding them ends. */
function fakeLocks() {
  const tails = new Map<string, Promise<void>>();
  const hold = async (name: string): Promise<Release> => {
    const before = tails.get(name);
    let release: Release = () => undefined;
    tails.set(
      name,
      new Promise((resolve) => {
        release = resolve;
      }),
    );
    await before;
    return release;
  };
  const locks: Locks = {
    exclusive: true,
    hold,
    held: () => Promise.resolve(new Set(tails.keys())),
  };
  return locks;
}

/** Simulates a node's worker in this thread, including silent termination. */
function fakeThread(locks: Locks, threads: NodeThread[]): NodeThread {
  const { port1, port2 } = new MessageChannel();
  const held: Release[] = [];
  const own: Locks = {
    ...locks,
    async hold(name) {
      const release = await locks.hold(name);
      held.push(release);
      return release;
    },
  };
  let node: IdbNode | null = null;
  serve<Omit<NodeCalls, 'hold' | 'held'>>(port1, {
    greet: () => undefined,
    async start(boot, place, saved) {
      node = await IdbNode.start(boot, { ...place, locks: own }, saved);
    },
    run: (request) =>
      node === null
        ? { ok: false, reason: 'never started', storageFull: false }
        : node.run(request),
  });
  const thread: NodeThread = {
    postMessage: (message) => port2.postMessage(message),
    addEventListener: (type: string, listener: (event: MessageEvent) => void) =>
      port2.addEventListener(type as 'message', listener),
    start: () => port2.start(),
    terminate() {
      port1.close();
      port2.close();
      node?.stop();
      for (const release of held) release();
    },
  };
  threads.push(thread);
  return thread;
}

let clusters = 0;

function setUp(change: Partial<HostsOptions> = {}) {
  const locks = fakeLocks();
  const threads: NodeThread[] = [];
  const deaths: string[] = [];
  const cluster = `hosts${clusters++}`;
  const hosts = browserHosts({
    watch: new DatabaseWatch(() => undefined),
    cluster,
    generation: 1,
    locks,
    spawn: () => fakeThread(locks, threads),
    era: () => 0,
    opening: () => false,
    onDeath: (node, reason) => void deaths.push(`${node}: ${reason}`),
    ...change,
  });
  return { hosts, threads, deaths, name: diskName(cluster, 1, 'pd1') };
}

const boot: Boot = {
  node: 'pd1',
  seed: 1,
  incarnation: 1,
  generation: 1,
  settings: settingsFrom({}),
  labels: [],
  stores: 1,
  broken: [],
  clock: newClock(),
  diskFault: { type: 'none' },
  at: 0,
  nextRecord: 0,
};
const cause = { node: 'world', n: 0 } as const;
const window = (from: number, until: number): RunRequest => ({
  type: 'window',
  from: startOf(from),
  until: startOf(until),
  arrivals: [],
});

/** Holds back a disk's next commit until the test decides whether it succeeded. */
function holdCommit(): Promise<(happens: boolean) => Promise<void>> {
  const original = Object.getOwnPropertyDescriptor(IdbDisk.prototype, 'commit');
  const commit = original?.value as IdbDisk['commit'];
  return new Promise((reached) => {
    function hold(this: IdbDisk, ...args: Parameters<IdbDisk['commit']>): Promise<void> {
      Object.defineProperty(IdbDisk.prototype, 'commit', original ?? {});
      reached(async (happens) => (happens ? commit.apply(this, args) : undefined));
      return new Promise<never>(() => undefined);
    }
    Object.defineProperty(IdbDisk.prototype, 'commit', { ...original, value: hold });
  });
}

test('a node loses power, and restarts with the contents of its disk', async () => {
  const { hosts, name, deaths } = setUp();
  const first = await hosts.start(boot);
  const booted = await first.run({ type: 'boot', cause });
  expect(hosts.workers()).toEqual(['pd1']);
  for (let at = 0; at < 3000; at += 10) await first.run(window(at * 1000, (at + 10) * 1000));
  await first.stop();
  expect(hosts.workers()).toEqual([]);
  const disk = await IdbDisk.open(name);
  expect(Object.keys(await disk.load())).not.toEqual([]);
  disk.close();
  const second = await hosts.start({ ...boot, incarnation: 2 });
  const again = await second.run({ type: 'boot', cause });
  expect(again.digest).not.toBe(booted.digest);
  await second.stop();
  expect(deaths).toEqual([]);
});

test.each([
  ['is on its disk', true],
  ['never reached it', false],
])(
  'a worker that dies during a window whose write %s reports that in a HostDied error',
  async (_how, happens) => {
    const { hosts, deaths } = setUp();
    const host = await hosts.start(boot);
    await host.run({ type: 'boot', cause });
    const held = holdCommit();
    let at = 0;
    const running = (async () => {
      for (; ; at += 10_000) await host.run(window(at, at + 10_000));
    })().catch((error: unknown) => error);
    const finish = await held;
    await finish(happens);
    expect(hosts.terminate('pd1')).toBe(true);
    const error = await running;
    expect(error).toBeInstanceOf(HostDied);
    expect((error as HostDied).kept).toEqual(happens ? startOf(at + 10_000) : null);
    expect(deaths).toHaveLength(1);
  },
);

test('the death of an idle worker is detected, and the next call reports it', async () => {
  const { hosts, deaths } = setUp();
  const host = await hosts.start(boot);
  await host.run({ type: 'boot', cause });
  hosts.terminate('pd1');
  await expect.poll(() => deaths).toHaveLength(1);
  await expect(host.run(window(0, 1000))).rejects.toMatchObject({ name: 'HostDied', kept: null });
  expect(deaths).toHaveLength(1);
});

test('a node whose worker cannot be loaded runs in this thread', async () => {
  const broken = (): NodeThread => ({
    postMessage: () => undefined,
    terminate: () => undefined,
    addEventListener(type, listener) {
      if (type === 'error')
        queueMicrotask(() => listener({ message: 'no such script' } as unknown as MessageEvent));
    },
  });
  const { hosts, deaths } = setUp({ spawn: broken });
  await hosts.prepare(2);
  await hosts.start(boot);
  expect([hosts.workers(), deaths]).toEqual([[], []]);
  await hosts.stop();
});

test('a node whose worker never responds runs in this thread, and the next node gets a worker again', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const terminate = vi.fn<() => void>();
  const silent = [{ postMessage: () => undefined, addEventListener: () => undefined, terminate }];
  const locks = fakeLocks();
  const { hosts, deaths } = setUp({ locks, spawn: () => silent.pop() ?? fakeThread(locks, []) });
  const starting = hosts.start(boot);
  vi.advanceTimersByTime(10_000);
  const host = await starting;
  await host.run({ type: 'boot', cause });
  expect([hosts.workers(), deaths]).toEqual([[], []]);
  expect(terminate).toHaveBeenCalledOnce();
  await host.stop();
  await hosts.start(boot);
  expect(hosts.workers()).toEqual(['pd1']);
  await hosts.stop();
});

test('the page is notified when a long wait for a disk’s lock starts and ends', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const heard: (string | null)[] = [];
  reportWaiting((name) => heard.push(name));
  onTestFinished(() => {
    reportWaiting(null);
    vi.useRealTimers();
  });
  const locks = fakeLocks();
  const { hosts, name } = setUp({ locks, spawn: null });
  const release = await locks.hold(name);
  const starting = hosts.start(boot);
  vi.advanceTimersByTime(10_000);
  release();
  await starting;
  expect(heard).toEqual([name, null]);
  await hosts.stop();
});

test('a node that cannot start counts as crashed, or fails the whole cluster at startup', async () => {
  const locks = { ...fakeLocks(), hold: () => Promise.reject(new Error('no disk')) };
  const later = setUp({ spawn: null, locks });
  await expect(later.hosts.start(boot)).rejects.toBeInstanceOf(HostDied);
  expect(later.deaths).toContain('pd1: Error: no disk');
  const opening = setUp({ spawn: null, locks, opening: () => true });
  await expect(opening.hosts.start(boot)).rejects.toBeInstanceOf(CannotStart);
});

test('a failed disk commit crashes the node, with or without a worker', async () => {
  for (const spawn of ['worker', null]) {
    const { hosts, deaths } = setUp(spawn === null ? { spawn } : {});
    const host = await hosts.start(boot);
    await host.run({ type: 'boot', cause });
    const original = Object.getOwnPropertyDescriptor(IdbDisk.prototype, 'commit');
    const full = () => Promise.reject(new DOMException('no room', 'QuotaExceededError'));
    Object.defineProperty(IdbDisk.prototype, 'commit', { ...original, value: full });
    const running = (async () => {
      for (let at = 0; ; at += 10_000) await host.run(window(at, at + 10_000));
    })();
    await expect(running).rejects.toMatchObject({ name: 'HostDied', kept: null });
    Object.defineProperty(IdbDisk.prototype, 'commit', original ?? {});
    expect(deaths).toEqual(['pd1: QuotaExceededError: no room']);
    await hosts.stop();
  }
});

test('moving nodes between this thread and their own workers does not affect the journal', async () => {
  const { hosts } = setUp();
  const plan = { seed: 6, cluster: { stores: 3, clients: 1, settings: {} } };
  const conductor = await Conductor.start({ ...plan, hosts });
  const entry = { id: `moves${clusters}`, generation: 1 };
  const log = new DiskLog(entry, {
    position: () => conductor.position,
    onStuck: () => undefined,
    watch: new DatabaseWatch(() => undefined),
    isLost: () => false,
  });
  for (let moves = 0; moves < 6; moves++) {
    await conductor.advance(conductor.now + 400_000);
    hosts.log = hosts.log === null ? log : null;
    await conductor.moveNodes();
    const up = [...conductor.nodes].filter(([, status]) => status === 'up').map(([node]) => node);
    expect(hosts.workers().toSorted()).toEqual(hosts.log === null ? up.toSorted() : []);
    if (moves === 2) await conductor.give({ type: 'kill', node: 's2' });
    if (moves === 3) await conductor.give({ type: 'restart', node: 's2' });
  }
  await hosts.stop();
  const again = await replay(conductor.recording(), { hosts: memoryHosts() });
  expect(conductor.hash()).toBe(again.hash());
});
