// Tests the view of a client's Region cache against real clusters.

import { describe, expect, test } from 'vitest';
import { clientMap } from '../../../lessons/scenes/client-map.ts';
import { splitUnderAWrite } from '../../../lessons/scenes/split-under-a-write.ts';
import type { World } from '../../../projections/state/world.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { clientMapOf } from './client-map-model.ts';
import { pictures } from '../../../testing/harness/drivers/figure-runs.ts';

const ofC1 = (world: World) => clientMapOf(world, 'c1');
const heads = ({ calls }: ReturnType<typeof ofC1>) => calls.map(({ head }) => head);
const states = ({ cache }: ReturnType<typeof ofC1>) => cache.map(({ state }) => state);

describe('a client’s map', () => {
  test('fills from PD, goes stale, and is corrected by a store', async () => {
    const after = await pictures(clientMap, ({ world }) => ofC1(world));
    expect(after('regions')).toMatchObject({ cache: [], calls: [], sought: null });
    expect(after('lookup').calls.at(-1)?.detail).toBe('On the first try, after asking PD');
    expect(after('cached').calls.at(-1)?.detail).toBe('On the first try, without asking PD');
    expect(after('split')).toMatchObject({ calls: [], pdKnows: 'It knows all 3 Regions.' });
    const rejected = after('rejected');
    expect(rejected.cache.at(-1)).toMatchObject({ state: 'out of date', rows: [0, 1], version: 2 });
    expect(rejected.sought).toMatchObject({ key: 'dan', row: 0 });
    expect(rejected.calls.map(({ row }) => row)).toEqual([1, 1]);
    expect(rejected.calls[1]?.regions?.map(({ range }) => range)).toEqual([
      '[−∞, eve)',
      '[eve, joe)',
    ]);
    expect(states(after('retried'))).toEqual(['same', 'same']);
    expect(after('retried').calls.at(-1)?.detail).toBe('On the second try, without asking PD');
  });

  test('leaves the epoch out of a request until a lesson has explained it', async () => {
    const after = await pictures(clientMap, ({ world }) =>
      [false, true].map((hasEpoch) => clientMapOf(world, 'c1', hasEpoch).calls[0]?.detail),
    );
    expect(after('lookup')).toEqual(['to S2: Region 1001', 'to S2: Region 1001, epoch 2']);
  });

  test('shows the write that a split overtakes', async () => {
    expect(splitUnderAWrite.picture).toBe('client-map');
    const after = await pictures(splitUnderAWrite, ({ world }) => ofC1(world));
    expect(after('cut').calls[0]?.detail).toBe('held on its way to S1: Region 1, epoch 1');
    expect(heads(after('refused'))).toEqual(['Write ann = 2', 'S1 rejects it: wrong epoch']);
    expect(states(after('refused'))).toEqual(['out of date']);
    expect(states(after('told'))).toEqual(['same', 'same']);
  });

  test('follows a moved leader, a dead store, a transaction and a restart', async () => {
    const lab = await labOf();
    const run = async (...lines: string[]) => {
      await runAll(lab, [...lines, 'wait until {ops().every(o => o.ended) && quiet()}']);
      return ofC1(lab.world);
    };
    await run('wait 3s', 'put ann 1');
    const moved = await run(
      "transfer-leader {stores().find(s => s.id != leader('r1')).id}",
      'wait 1s',
    );
    expect(states(moved)).toEqual(['wrong leader']);
    expect((await run('get ann')).calls[1]?.detail).toMatch(/^It thinks that S\d leads Region 1$/);
    expect(clientMapOf(lab.world, 'c2').cache).toEqual([]);
    const [, silent] = heads(await run('kill leader', 'wait 4s', 'get ann'));
    expect(silent).toMatch(/^S\d (does not answer|rejects it)$/);
    const txn = await run('begin', 'put bob 1', 'commit');
    expect(heads(txn)).toEqual(['Commit bob', 'Committed']);
    expect(txn.sought).toMatchObject({ space: 'txn', key: 'bob' });
    expect(await run('kill c1', 'restart c1')).toMatchObject({
      cache: [],
      lookup: 'c1 has not asked PD for a Region',
    });
  });

  test('drops a cached Region that a newer one overlaps, as the client does', async () => {
    const lab = await labOf();
    await runAll(lab, [
      'wait 3s',
      'split m',
      'wait 1s',
      'get zoe',
      'wait 1s',
      'split t',
      'wait 1s',
    ]);
    const { world } = lab;
    const [{ id: left } = { id: 0 }] = ofC1(world).regions.slice(1);
    const region = world.regions[left]?.region;
    const event = { type: 'client/region-cached', region, leader: null };
    lab.take([{ n: world.records, at: world.at, id: { node: 'c1', n: 1e6 }, event } as never]);
    expect(ofC1(lab.world).cache.map(({ range }) => range)).toEqual(['[m, t)']);
  });
});
