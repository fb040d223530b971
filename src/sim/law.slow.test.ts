// Tests determinism with real nodes. A recording always produces the same journal, no matter how time is sliced or what
// is cloned, frozen or saved.

// @ci
import { expect, test } from 'vitest';
import { below, between, newRng, pick, type Rng } from '../base/rng.ts';
import { inCuts, withSaves } from '../testing/harness/drivers/replays.ts';
import { tunedRecording } from '../testing/fixtures/tuned-recording.ts';
import type { Command } from './command.ts';
import { Conductor } from './conductor.ts';
import { memoryHosts } from './memory-hosts.ts';
import type { JournalRecord, LoomEvent } from './record.ts';
import type { Recording } from './recording.ts';
import { replay } from './replay.ts';
import { everyNth } from '../testing/harness/whole-matrix.ts';

const cluster = { stores: 3, clients: 2, settings: {} };

/** A few keys are enough to make a Region split. */
const SMALL_REGIONS = { 'coprocessor.region-split-keys': 3, 'coprocessor.region-max-keys': 5 };

function randomCommand(rng: Rng, i: number): Command {
  const node = pick(rng, ['s1', 's2', 's3', 's1', 's2', 's3', 'pd1', 'c2']);
  const client = pick(rng, ['c1', 'c2']);
  const key = pick(rng, ['a', 'b', 'c']);
  switch (below(rng, 12)) {
    case 0:
      return { type: 'kill', node };
    case 1:
    case 2:
      return { type: 'restart', node };
    case 3:
      return { type: 'pause', node };
    case 4:
      return { type: 'resume', node };
    case 5:
      return { type: 'partition', groups: [['s1'], ['s2', 's3', 'pd1']], oneWay: false };
    case 6:
      return { type: 'heal', node: null };
    case 7:
      return { type: 'loss', a: 's1', b: node === 's1' ? 's2' : node, perMillion: 300_000 };
    case 8:
      return { type: 'request', client, request: { type: 'get', key } };
    case 9: {
      const request = { type: 'cas', key, previous: null, value: `${i}` } as const;
      return { type: 'request', client, request };
    }
    default:
      return { type: 'request', client, request: { type: 'put', key, value: `${i}` } };
  }
}

/** A random command that changes the cluster: adding a store, sending PD a request, or starting a client load. */
function randomGrowthCommand(rng: Rng): Command {
  const node = pick(rng, ['s4', 's5']);
  const client = pick(rng, ['c1', 'c2']);
  switch (below(rng, 10)) {
    case 0:
    case 1:
      return { type: 'join', node, labels: [{ key: 'zone', value: 'z1' }] };
    case 2:
      return { type: 'pd', request: { type: 'add-peer', region: 1, store: 4 } };
    case 3:
      return { type: 'pd', request: { type: 'delete-store', store: 1 } };
    case 4:
      return { type: 'kill', node };
    case 5:
      return { type: 'load-stop', client };
    case 6:
    case 7:
    case 8: {
      const policy = 'usekey';
      const space = 'raw';
      const keys = [pick(rng, ['b', 'c'])];
      return { type: 'pd', request: { type: 'split-region', region: 1, policy, keys, space } };
    }
    default: {
      const kind = pick(rng, ['uniform', 'hot', 'append'] as const);
      return { type: 'load', client, load: { kind, rate: 20, duration: 900_000 } };
    }
  }
}

async function session(seed: number, grows: boolean, events: LoomEvent[]): Promise<Conductor> {
  const config = grows ? { ...cluster, settings: SMALL_REGIONS } : cluster;
  const onRecords = (records: readonly JournalRecord[]) =>
    void events.push(...records.map(({ event }) => event));
  const conductor = await Conductor.start({
    seed,
    cluster: config,
    hosts: memoryHosts(),
    onRecords,
  });
  const rng = newRng(seed, 'law');
  await conductor.advance(2_500_000);
  for (let i = 0; i < 50; i++) {
    await conductor.give(grows && i % 3 === 0 ? randomGrowthCommand(rng) : randomCommand(rng, i));
    await conductor.advance(conductor.now + between(rng, 1, 400_000));
  }
  return conductor;
}

async function expectSameJournal(recording: Recording, hash: string): Promise<void> {
  const hashes = {
    again: (await replay(recording, { hosts: memoryHosts() })).hash(),
    cloned: (await replay(recording, { hosts: memoryHosts({ handling: 'clone' }) })).hash(),
    frozen: (await replay(recording, { hosts: memoryHosts({ handling: 'freeze' }) })).hash(),
    cut: await inCuts(recording, recording.seed),
    saved: await withSaves(recording, recording.seed),
  };
  expect(hashes).toEqual({ again: hash, cloned: hash, frozen: hash, cut: hash, saved: hash });
}

test.each(
  everyNth(3, [
    [1, false],
    [2, false],
    [3, false],
    [4, true],
    [5, true],
    [6, true],
  ] as const),
)(
  'a recording of real nodes always gives the same journal (seed %i, growing: %s)',
  async (seed, grows) => {
    const events: LoomEvent[] = [];
    const live = await session(seed, grows, events);
    if (grows) expect(events.some(({ type }) => type === 'raftstore/region-split')).toBe(true);
    const recording = live.recording();
    expect(recording.commands.length).toBeGreaterThan(20);
    expect(live.records).toBeGreaterThan(600);
    await expectSameJournal(recording, live.hash());
  },
);

test('a recording with Requests and all of Tune’s controls always gives the same journal', async () => {
  const { recording, hash } = await tunedRecording(1);
  await expectSameJournal(recording, hash);
});
