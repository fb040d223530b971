// Tests the values of “Write a key”, and that it never converts a key or makes a twin, whichever buttons are pressed in
// between.

// @ci
import { expect, test } from 'vitest';
import { below, newRng, pick } from '../../base/rng.ts';
import { heldKeys } from '../../projections/topics/transactions/key-lookup.ts';
import { replayOn } from '../../sim/replay.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { PAGE_SETTINGS } from '../../tikv/config.ts';
import { keysCreatedBy, spaceOfRequest } from '../../tikv/client/request.ts';
import { MEANINGS, pageDialect } from '../dialects/meanings.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import { firstWrites } from '../sample-data/sample-writes.ts';

type Cluster = 'TxnKV' | 'RawKV' | 'stored by 1.1.0';

async function pageCluster(cluster: Cluster, seed: number): Promise<ClusterLab> {
  const settings = { ...PAGE_SETTINGS, ...(cluster === 'RawKV' && { 'client.raw-keys': true }) };
  const lab = await startInMemory({ seed, cluster: { settings }, dialect: pageDialect() });
  const opener = cluster === 'stored by 1.1.0' ? MEANINGS.early.dialect : lab.dialect;
  await replayOn(lab.conductor, await firstWrites(lab.conductor.recording(), opener), {});
  return lab;
}

const conversions = ({ conductor }: ClusterLab): number =>
  conductor.commands.filter(({ mark }) => mark?.role === 'convert').length;

const keysOf = ({ world }: ClusterLab, kind: string): string[] =>
  [...heldKeys(world).values()].flatMap(({ space, key }) => (space === kind ? key : []));

const OTHER_BUTTONS = [
  'try split',
  'try move',
  'try conflict',
  'try kill',
  'try store',
  'try put eve 50',
  'try delete bob',
  'try step write kim 7',
  'try step commit',
  'try read ann --stale 3s',
];

/** Presses the button 30 times among the others, often before the last press has had its effect. Returns the kinds written. */
async function pressThirtyTimes(lab: ClusterLab, seed: number): Promise<string[]> {
  const rng = newRng(seed, 'buttons');
  const kinds: string[] = [];
  for (let turn = 0; kinds.length < 30 && turn < 200; turn++) {
    if (below(rng, 2) === 0) await lab.run(pick(rng, OTHER_BUTTONS));
    const before = conversions(lab);
    const answer = await lab.run('try write');
    expect(conversions(lab)).toBe(before);
    if (answer.ok && answer.kind === 'command' && answer.command.type === 'request') {
      expect(keysCreatedBy(answer.command.request)).toHaveLength(1);
      kinds.push(spaceOfRequest(answer.command.request));
    }
    await lab.pass(pick(rng, [1000, 50_000, 600_000]));
    for (const { id, status } of Object.values(lab.world.nodes))
      if (status === 'down' && below(rng, 3) === 0) await runAll(lab, [`restart ${id}`]);
  }
  await runAll(lab, ['wait 3s']);
  return kinds;
}

test.each([
  ['TxnKV', 1, ['txn']],
  ['RawKV', 3, ['raw']],
  ['stored by 1.1.0', 5, ['raw', 'txn']],
] as const)('thirty presses in a cluster that is %s, seed %i', async (cluster, seed, expected) => {
  const lab = await pageCluster(cluster, seed);
  const kinds = await pressThirtyTimes(lab, seed);
  expect(kinds).toHaveLength(30);
  expect([...new Set(kinds)]).toEqual(expected);
  expect(keysOf(lab, 'raw').filter((key) => keysOf(lab, 'txn').includes(key))).toEqual([]);
  expect(conversions(lab) > 0).toBe(cluster === 'stored by 1.1.0');
});

async function valuesWritten(lab: ClusterLab, presses: number): Promise<string[]> {
  for (let press = 0; press < presses; press++) await runAll(lab, ['try write', 'wait 150ms']);
  return lab.conductor.commands
    .flatMap(({ command }) => (command.type === 'request' ? command.request : []))
    .flatMap((request) => ('value' in request ? (request.value ?? []) : []));
}

test.each(['TxnKV', 'RawKV'] as const)('every key of %s gets its own value', async (cluster) => {
  const values = await valuesWritten(await pageCluster(cluster, 1), 110);
  expect(values.slice(0, 6)).toEqual(['100', '70', '30', '310', '680', '150']);
  expect(new Set(values).size).toBe(113);
  expect(values.slice(3).filter((value) => !/^[1-9]\d\d$/.test(value))).toEqual([]);
});

test('in edition 6, every value is 100', async () => {
  const lab = await startInMemory({ seed: 1, edition: 6 });
  await runAll(lab, ['wait 3s']);
  expect(await valuesWritten(lab, 3)).toEqual(['100', '100', '100']);
});

test('in a stored cluster, the button leaves the sample keys raw even after a typed transaction', async () => {
  const lab = await pageCluster('stored by 1.1.0', 1);
  await runAll(lab, ['begin', 'put own 1', 'commit', 'wait 1s', 'try write', 'wait 1s']);
  expect(keysOf(lab, 'raw')).toEqual(['ann', 'bob', 'joe']);
});

test('a stored cluster’s sample keys still convert after seventy presses', async () => {
  const lab = await pageCluster('stored by 1.1.0', 1);
  for (let press = 0; press < 70; press++) await runAll(lab, ['try write', 'wait 100ms']);
  await runAll(lab, ['try move', 'wait 1s']);
  expect(keysOf(lab, 'txn')).toContain('ann');
});

test('in a RawKV cluster, a transfer makes accounts under unused names', async () => {
  const lab = await pageCluster('RawKV', 1);
  await runAll(lab, ['try move', 'wait 1s']);
  expect(keysOf(lab, 'raw')).toEqual(['ann', 'bob', 'joe']);
  expect(keysOf(lab, 'txn')).toEqual(['eve', 'zoe']);
});

test('the form does not give a raw key the name of one that an open transaction has written', async () => {
  const lab = await pageCluster('RawKV', 1);
  await runAll(lab, ['join c2', 'begin', 'put eve 1', 'wait 1s', 'c2: try put eve 2', 'wait 1s']);
  expect(keysOf(lab, 'raw')).not.toContain('eve');
});

test.each(['--raw', '--txn'])('try refuses %s, because it chooses the kind', async (flag) => {
  const lab = await pageCluster('TxnKV', 1);
  expect(await lab.run(`try put ann 1 ${flag}`)).toMatchObject({
    reason: `try chooses the kind of key by itself. Leave out either try or ${flag}.`,
  });
});
