// Tests what `region`, `hot` and `store` select and print, using three Regions that differ in every statistic.

import { beforeAll, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { labAfter, type ClusterLab } from '../../testing/harness/drivers/lab-after.ts';
import { encodeRawKey } from '../../tikv/raftstore/raw-codec.ts';

// Sizes and rates are `[bytes, keys]`. The first store in `on` is the leader, and the replica on S4 is a learner.
const REGIONS = [
  {
    id: 7,
    range: ['', 'g'],
    on: [1, 2],
    epoch: [5, 2],
    size: [3072, 3],
    written: [100, 9],
    read: [30, 1],
  },
  {
    id: 1,
    range: ['g', 'p'],
    on: [2, 1, 3],
    epoch: [4, 6],
    size: [1, 23],
    written: [300, 8],
    read: [0, 0],
  },
  {
    id: 5,
    range: ['p', ''],
    on: [3, 1, 2, 4],
    epoch: [9, 3],
    size: [2, 24],
    written: [200, 7],
    read: [50, 2],
  },
] as const;

let lab: ClusterLab;
beforeAll(async () => {
  lab = await labAfter([], [], { stores: 4, 'replication.max-replicas': 3 });
  const { regions, flow, stores } = lab.world.pd;
  for (const { id, range, on, epoch, size, written, read } of REGIONS) {
    const [startKey, endKey] = range.map((key) => key && encodeRawKey(key));
    const peers = on.map((storeId) => ({
      id: 10 * id + storeId,
      storeId,
      role: storeId === 4 ? 'Learner' : 'Voter',
    }));
    const region = { id, startKey, endKey, peers, epoch: { confVer: epoch[0], version: epoch[1] } };
    Object.assign(regions, { [id]: { region, leader: peers[0], term: 8, learnedAt: 0 } });
    Object.assign(flow, {
      [id]: {
        approximateSize: size[0],
        approximateKeys: size[1],
        writtenBytesRate: written[0],
        writtenKeysRate: written[1],
        readBytesRate: read[0],
        readKeysRate: read[1],
        down: id === 1 ? [] : [2],
        pending: id === 5 ? [4] : [],
        hot: id !== 5,
      },
    });
  }
  for (const [id, state] of [
    [3, 'Offline'],
    [4, 'Tombstone'],
  ] as const)
    Object.assign(stores, { [id]: { ...must(stores[id], 'a store'), state } });
});

async function outputOf(line: string): Promise<string> {
  const answer = await lab.run(line);
  return answer.ok && answer.kind === 'text' ? answer.text : expect.fail(JSON.stringify(answer));
}

const pdCtlJson = async (line: string): Promise<unknown> =>
  JSON.parse(await outputOf(`pd-ctl ${line}`));

test.each([
  ['region', 'r7 r1 r5'],
  ['region topwrite', 'r1 r5 r7'],
  ['region topread', 'r5 r7 r1'],
  ['region topsize', 'r7 r5 r1'],
  ['region topkeys', 'r5 r1 r7'],
  ['region topconfver 2', 'r5 r7'],
  ['region topversion 1', 'r1'],
  ['region check miss-peer', 'r7'],
  ['region check extra-peer', 'r5'],
  ['region check down-peer', 'r7 r5'],
  ['region check pending-peer', 'r5'],
  ['region check learner-peer', 'r5'],
  ['region check offline-peer', 'r1 r5'],
  ['region check oversized-region', 'r7 r5'],
  ['region check empty-region', 'r1'],
  ['region sibling r1', 'r7 r5'],
  ['region store s3', 'r1 r5'],
  ['region key f', 'r7'],
  ['region key g', 'r1'],
  ['region key a --txn', 'r5'],
  ['region keys g', 'r1 r5'],
  ['region keys g p', 'r1'],
  ['region keys a 2', 'r7 r1'],
  ['region keys a z 1', 'r7'],
  ['region keys a z --txn', 'r5'],
  ['hot write', 'r1 r7'],
  ['hot write s1 s3', 'r7'],
  ['hot read', 'r7'],
  ['store', 's1 s2 s3'],
  ['store check offline', 's3'],
  ['store check tombstone', 's4'],
])('`%s` lists %s', async (line, names) => {
  expect((await outputOf(line)).match(/^\w+/gm)?.join(' ')).toBe(names);
});

test.each([
  ['region key p', /\[p, \+∞\) on s3, s1, s2, s4 \(learner\); s3 .* term 8; epoch 9\/3, 2 bytes$/],
  ['hot write s2', /^r1 writes 300 bytes and 8 keys .* s2 /],
  ['hot read', /^r7 reads 30 bytes and 1 key .* s1 /],
  ['hot store', /^s3 writes 500 bytes and reads 50 bytes/m],
  ['store s2', /3 Regions, 1 leader/],
  [`tso ${5 * 2 ** 18 + 3}`, /: 5 ms, number 3 /],
  ['config show client.max-backoff', /^client.max-backoff = 3000 ms \(TiKV: 40000 ms\).*$/],
])('`%s` prints each value in the right place', async (line, text) => {
  expect(await outputOf(line)).toMatch(text);
});

test('pd-ctl prints the statistics of a Region and a store under PD’s field names', async () => {
  expect(await pdCtlJson('region key p')).toMatchObject({
    end_key: '',
    epoch: { conf_ver: 9, version: 3 },
    leader: { id: 53, store_id: 3 },
    down_peers: [{ peer: { id: 52 } }],
    pending_peers: [{ id: 54, role: 1, is_learner: true }],
    written_bytes: 200,
    written_keys: 7,
    read_bytes: 50,
    read_keys: 2,
    approximate_size: 2,
    approximate_keys: 24,
  });
  expect(await pdCtlJson('store check offline')).toMatchObject({
    count: 1,
    stores: [{ store: { id: 3 }, status: { region_count: 2, leader_count: 1 } }],
  });
});

test('writes load every replica’s store, and reads only the leader’s', async () => {
  expect(await pdCtlJson('hot store')).toEqual({
    'bytes-write-rate': { 1: 600, 2: 600, 3: 500, 4: 200 },
    'keys-write-rate': { 1: 24, 2: 24, 3: 15, 4: 7 },
    'bytes-read-rate': { 1: 30, 2: 0, 3: 50, 4: 0 },
    'keys-read-rate': { 1: 1, 2: 0, 3: 2, 4: 0 },
  });

  const hot = await pdCtlJson('hot write 1');
  expect(hot).toMatchObject({
    as_peer: { 1: { total_flow_bytes: 400, total_flow_keys: 17, regions_count: 2 } },
    as_leader: {
      1: { statistics: [{ store_id: 1, region_id: 7, flow_bytes: 100, flow_keys: 9 }] },
    },
  });
  expect(hot).not.toHaveProperty('as_peer.2');
});
