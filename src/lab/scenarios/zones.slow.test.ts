// Tests zones and their distances: their effect on the network, how the cluster state reports them, and that both
// persist.

// @ci
import { expect, test } from 'vitest';
import { nodesIn, zoneOf } from '../../projections/topics/cluster/zone.ts';
import { clusterAfter } from '../../sim/cluster-after.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { planOf } from '../../sim/recording.ts';
import { replayOn } from '../../sim/replay.ts';
import { activeFaultCommands } from '../../sim/active-faults.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';

const TWO_ZONES = [
  'wait 3s',
  'store label s1 zone=west',
  'store label s2 zone=west',
  'store label s3 zone=east',
  'store label pd zone=west',
  'latency west east 80ms',
  'latency zone=west zone=west 1ms',
];

async function twoZoneLab(...lines: string[]): Promise<ClusterLab> {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, [...TWO_ZONES, ...lines]);
  return lab;
}

/** Returns the latency in milliseconds of the node's newest message to PD, and checks that the cluster state reports the same. */
async function latencyToPd(lab: ClusterLab, node: string): Promise<number> {
  await runAll(lab, ['wait 4s']);
  const times = lab.journal
    .ofType('network/sent')
    .flatMap(({ at, event }) =>
      event.type === 'network/sent' && event.from === node && event.to === 'pd1'
        ? (event.arrivesAt ?? 0) - at
        : [],
    );
  const took = times.at(-1) ?? 0;
  expect(lab.world.links[`${node}>pd1`]?.latency).toBe(took);
  return took / 1000;
}

test('a distance holds for nodes that join, move or restart later, and is not a fault', async () => {
  const lab = await twoZoneLab('join s4 zone=east', 'join c2 zone=east', 'heal', 'c2: put a 1');
  for (const node of ['s3', 's4', 'c2']) expect(await latencyToPd(lab, node)).toBe(80);
  for (const node of ['s4', 'c2'])
    await runAll(lab, [`store label ${node} zone=west`, `kill ${node}`, `restart ${node}`]);
  await runAll(lab, ['c2: put a 2']);
  for (const node of ['s1', 's4', 'c2']) expect(await latencyToPd(lab, node)).toBe(1);
  expect(Object.values(lab.world.links).filter(({ changed }) => changed)).toEqual([]);
});

test('a link’s own latency wins until it is undone', async () => {
  const lab = await twoZoneLab(
    'latency s3 pd 50ms',
    'latency east west 50ms',
    'latency west east 90ms',
  );
  expect(await latencyToPd(lab, 's3')).toBe(50);
  await runAll(lab, ['undo', 'undo', 'undo']);
  expect(await latencyToPd(lab, 's3')).toBe(80);
  await runAll(lab, ['latency west east 60ms']);
  expect(await latencyToPd(lab, 's3')).toBe(60);
  await runAll(lab, ['latency west east default', 'store label c1 zone=east', 'undo']);
  expect(lab.world.links['s3>pd1']).toMatchObject({ latency: 30_000, jitter: 10_000 });
  expect(zoneOf(lab.world, 'c1')).toBeNull();
});

test('the console lists the zones, and cuts them apart', async () => {
  const lab = await twoZoneLab();
  const lines = [
    'Zone west: S1, S2 and PD',
    'Zone east: S3',
    'In no zone: c1',
    'Latency between zones west and east: 80 ms',
    'Latency within zone west: 1 ms',
    'Default latency: 30 ms ± 10 ms',
  ];
  const answer = await lab.run('zones');
  expect('text' in answer && answer.text.replaceAll('\u00a0', ' ')).toBe(lines.join('\n'));
  expect(await lab.run('partition zone=west|east')).toMatchObject({
    line: 'partition s1,s2,pd1|s3',
  });
});

test.each([
  ['latency west s1 5ms', '`s1` is not a zone'],
  ['latency rack=a rack=b 5ms', '`rack=a` is not a zone'],
  ['latency west east 0ms', 'at least'],
  ['partition west|zone=north', 'There is no zone north'],
  ['store label c1 zone=a zone=b', 'twice'],
  ['store label c3 zone=a', 'There is no client c3'],
])('%s is refused', async (line, reason) => {
  const lab = await twoZoneLab();
  expect(await lab.run(line)).toMatchObject({ ok: false, reason: expect.stringContaining(reason) });
});

test.each([1, 2, 3])('seed %i replays to the same hash, also from a checkpoint', async (seed) => {
  const hosts = memoryHosts();
  const lab = await startInMemory({ seed, hosts });
  await runAll(lab, [
    ...TWO_ZONES,
    'join c2 zone=east',
    'latency s1 s3 9ms',
    'c2: put a 1',
    'wait 90ms',
  ]);
  const saved = await lab.conductor.save();
  const images = hosts.images();
  const { commands } = lab.conductor.recording();
  await runAll(lab, [
    'latency west east 40ms jitter 5ms',
    'join s4 zone=west',
    'pause c2',
    'store label c2 zone=west',
    'resume c2',
    'store label s2 zone=east',
    'c2: put a 2',
    'wait 5s',
  ]);
  expect((await labOfRecording(lab.export())).hash()).toBe(lab.hash());
  const recording = lab.conductor.recording();
  const options = { ...planOf(recording), hosts: memoryHosts({ images, handling: 'clone' }) };
  const resumed = await Conductor.load(options, saved, commands);
  await replayOn(resumed, recording, {});
  expect(resumed.hash()).toBe(lab.hash());
});

test('a history that goes on from the disks keeps the zones, and only real faults', async () => {
  const lab = await twoZoneLab('join c2 zone=east', 'link s1 s3 30ms jitter 10ms');
  const recording = lab.conductor.recording();
  const next = await labOf(7, clusterAfter(recording.cluster, recording.commands));
  expect((await labOfRecording(next.export())).world.geography).toEqual(lab.world.geography);
  expect(await activeFaultCommands(recording)).toMatchObject([
    { type: 'link', from: 's1', to: 's3' },
  ]);
});

test('a cluster can start in three zones, and PD keeps one replica in each', async () => {
  const settings = { 'network.zones': 3, 'replication.max-replicas': 3 };
  const lab = await labOf(7, { stores: 6, clients: 3, settings });
  await runAll(lab, ['wait 4s', 'split m', 'wait 3s', 'store delete s3', 'wait 40s']);
  expect(nodesIn(lab.world, 'west')).toEqual(['s1', 's4', 'pd1', 'c1']);
  expect(await latencyToPd(lab, 's6')).toBe(80);
  const zones = Object.values(lab.world.pd.regions).map(({ region }) =>
    region.peers
      .map(({ storeId }) => zoneOf(lab.world, `s${storeId}`) ?? '')
      .toSorted()
      .join(),
  );
  expect(zones).toEqual(['central,east,west', 'central,east,west']);
  await runAll(lab, ['try store']);
  expect(zoneOf(lab.world, 's7')).toBe('east');
  expect(await lab.run('config set network.zones 1')).toMatchObject({ ok: false });
});
