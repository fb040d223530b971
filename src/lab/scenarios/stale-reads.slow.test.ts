// Tests stale reads in a whole cluster: what advances a safe-ts, what holds it back, and what the reader gets.
// @ci

import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { endedWords } from '../../projections/topics/clients/outcome-words.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { LoomEvent } from '../../sim/record.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { composeTs, physicalOf } from '../../tikv/mvcc/timestamp.ts';
import { clientOf } from '../client/send-request.ts';
import type { ClusterLab } from '../lab.ts';

let lab: ClusterLab;
const run = (...lines: string[]) => runAll(lab, lines);
const DONE = 'wait until {ops().every(o => o.ended)}';
const write = (pair: string, mode = '') => run(`begin ${mode}`, `put ${pair}`, 'commit', DONE);
const safeTs = (store: string, region = 1) => lab.world.replicas[store]?.[region]?.safeTs ?? -1;
const now = () => lab.world.pd.timestamp ?? 0;
const lagMs = (store: string, region = 1) => physicalOf(now()) - physicalOf(safeTs(store, region));
const lastRound = (region = 1) => lab.world.replicas.s1?.[region]?.round?.outcome;

const events = <Type extends LoomEvent['type']>(type: Type, from = 0) =>
  lab.journal
    .since(from)
    .map(({ event }) => event)
    .filter((event): event is Extract<LoomEvent, { type: Type }> => event.type === type);

async function runToEnd(line: string) {
  await run(line, `${DONE} within 5m`);
  return must(operation(lab.world, must(events('client/op-started').at(-1), line).op), line);
}

/** Returns the value and the store that served it: `1 from s3 alone`, or `2 from s1` after a fallback. */
async function read(line: string) {
  const { outcome, served } = await runToEnd(line);
  if (outcome?.status !== 'ok' || outcome.result.type !== 'read') return outcome;
  const values = outcome.result.pairs.map(([, value]) => value).join();
  return `${values} from ${served?.store}${served?.path === 'stale' ? ' alone' : ''}`;
}

/** Sends a stale get directly to a store, bypassing the client's cache and checks, and returns the response. */
async function askStore(store: string, regionId: number, key: string, version: number) {
  const { epoch, peers } = must(lab.world.replicas[store]?.[regionId]?.described, 'a replica');
  const peer = peers.find(({ storeId }) => `s${storeId}` === store);
  const context = { regionId, regionEpoch: epoch, peer, term: 0, read: 'stale' };
  const how = { isolation: 'SI', resolvedLocks: [], committedLocks: [], isReplicaRead: false };
  const message = { type: 'txn-request', context, request: { type: 'get', key, version, ...how } };
  await run(`outside ${store} KvGet '${JSON.stringify(message)}'`, 'wait 100ms');
  const { answer } = must(events('client/outside-answered').at(-1), 'an answer');
  if (answer.type !== 'txn-response') return null;
  return answer.result.ok ? answer.result.response : answer.result.error;
}

/** Kills c2 after its prewrite, leaving a lock behind. Returns the transaction's start timestamp. */
async function leaveLock(key: string) {
  await run('kill c2 at before-primary-commit', 'c2: begin', `c2: put ${key} 9`, 'c2: commit');
  await run(DONE);
  return must(events('client/txn-begun').at(-1), 'a transaction').startTs;
}

/** Splits Region 1, and returns the id of the new Region, which holds ann. Region 1 keeps zoe. */
async function split() {
  await run('split m --txn', "wait until {count('raftstore/region-split') == 3}");
  return Math.max(...Object.keys(lab.world.regions).map(Number));
}

beforeEach(async () => {
  lab = await labOf(7, {
    settings: { 'schedule.leader-schedule-limit': 0, 'network.jitter': 0, 'disk.fsync-jitter': 0 },
  });
  await run('set-timer s1 1s s2 1.9s s3 1.9s', "wait until {leader() == 's1'}");
  await write('ann 1');
  await write('zoe 1');
  await run('config set resolved-ts.enable true', 'wait 4s');
});

afterEach(() => {
  expect(new InvariantMonitor().observe(lab.journal.since(0))).toEqual([]);
});

describe('a safe-ts', () => {
  test.each(['', 'async', '1pc'])('waits for missing entries (begin %s)', async (mode) => {
    const old = safeTs('s3');
    await run('hold MsgAppend to s3');
    await write('ann 2', mode);
    await run('wait 4s');
    expect(await read(`read ann at ${old} --path stale --store s3`)).toBe('1 from s3 alone');
    expect(await read('read ann --stale 3s --store s3')).toBe('2 from s1');
    await run('release all', 'wait 500ms');
    expect(await read('read ann --stale 3s --store s3')).toBe('2 from s3 alone');
  });

  test('stops at one prewrite for every key, until a reader clears the lock', async () => {
    const startTs = await leaveLock('ann');
    await run('wait 5s');
    expect(lastRound()).toMatchObject({ lock: { key: 'ann', startTs } });
    expect(safeTs('s3')).toBe(safeTs('s1'));
    expect(await read('read zoe --stale 3s')).toBe('1 from s1');
    expect(await read('read ann --stale 3s')).toBe('1 from s1');
    await run('wait 3s');
    expect(await read('read zoe --stale 3s')).toBe('1 from s2 alone');
  });

  test('needs only the entries that the leader had when it resolved the timestamp', async () => {
    const rounds = events('resolved-ts/resolved').length;
    await run(`wait until {count('resolved-ts/resolved') > ${rounds}}`, 'hold MsgAppend to s3');
    const promised = safeTs('s1');
    expect(safeTs('s3')).toBeLessThan(promised);
    await write('ann 2');
    await run('wait 3s');
    expect(safeTs('s3')).toBe(promised);
  });

  test('stays behind a prewrite under a new leader, but passes a pessimistic lock', async () => {
    await run('begin pessimistic', 'lock zoe', DONE, 'transfer-leader s2', 'wait 4s');
    expect(lagMs('s3')).toBeLessThan(2500);
    await leaveLock('ann');
    await run('wait 3s');
    const held = safeTs('s3');
    await run('transfer-leader s1', 'wait 4s');
    expect(lastRound()).toMatchObject({ ts: held, lock: { key: 'ann' } });
    expect(safeTs('s3')).toBe(held);
  });

  test('is 0 during a snapshot and after a restart', async () => {
    const old = safeTs('s3');
    await run('disk s3 slow 300ms', 'snapshot s3');
    await run("wait until {seen('raftstore/snapshot-installing')}");
    expect(await askStore('s3', 1, 'ann', old)).toMatchObject({ safeTs: 0 });
    await run("wait until {seen('raftstore/snapshot-installed')}");
    expect(await askStore('s3', 1, 'ann', old)).toMatchObject({ value: '1' });
    await run('hold check-leader', 'kill s3', 'wait 1s', 'restart s3', 'wait 1s');
    expect(await askStore('s3', 1, 'ann', old)).toMatchObject({ safeTs: 0 });
    expect(safeTs('s3')).toBe(0);
  });

  test('stays with the Region’s id in a split, and falls when a locked source merges', async () => {
    const before = safeTs('s3');
    const source = await split();
    expect(safeTs('s3', source)).toBe(0);
    expect(safeTs('s3')).toBeGreaterThanOrEqual(before);
    await leaveLock('ann');
    await run('wait 5s');
    const held = safeTs('s3', source);
    expect(safeTs('s3')).toBeGreaterThan(held);
    await run(`merge r${source} r1`, 'wait 4s');
    expect(['s1', 's2', 's3'].map((store) => safeTs(store))).toEqual([held, held, held]);
  });

  test('advances after a merge without any write, except in a source that missed its end', async () => {
    const source = await split();
    await run('wait 3s', `merge r${source} r1`, "wait until {seen('raftstore/merge-prepared')}");
    await run(
      'hold MsgAppend to s3',
      'hold all from s3 to s1',
      'hold all from s3 to s2',
      'wait 4s',
    );
    expect(lagMs('s2')).toBeLessThan(2500);
    expect(await askStore('s3', source, 'ann', safeTs('s3', source))).toMatchObject({ value: '1' });
    expect(await askStore('s3', source, 'ann', safeTs('s2'))).toMatchObject({
      type: 'DataIsNotReady',
    });
  });

  test('advances again after a merge is rolled back', async () => {
    const source = await split();
    await run('wait 3s', `merge r${source} r1`);
    await run("wait until {seen('raftstore/order-received', e => e.order == 'merge')}");
    await run('split-at-leader r1 t --space txn', 'wait 5s');
    expect(events('raftstore/merge-rolled-back')).toHaveLength(3);
    expect(lagMs('s3', source)).toBeLessThan(2500);
  });

  test('does not wait for a store that answers slowly', async () => {
    await run('hold check-leader-response from s3', 'wait 6s');
    expect(Math.max(lagMs('s2'), lagMs('s3'))).toBeLessThan(2500);
  });

  test('stalls while writes commit, if one follower’s epoch lags and the other is silent', async () => {
    await run('hold MsgAppend to s3', 'hold check-leader to s2', 'split m --txn', 'wait 2s');
    const stalled = safeTs('s1');
    await write('zoe 2');
    await run('wait 3s');
    expect(await read('read zoe')).toBe('2 from s1');
    expect(lastRound()).toMatchObject({ why: { disagreed: [3], silent: [2] } });
    expect(safeTs('s1')).toBe(stalled);
  });

  test('advances in a sleeping Region, which a stale read does not wake either', async () => {
    await run('config set hibernate-regions true');
    await run("wait until {count('raftstore/hibernated') == 3}", 'wait 5s');
    expect(await read('read ann --stale 3s')).toBe('1 from s2 alone');
    expect(events('raftstore/woken')).toEqual([]);
  });

  test('takes as many messages for nine Regions as for one', async () => {
    async function sent() {
      const from = lab.journal.total;
      await run('wait 3s');
      return events('network/sent', from).filter(({ message }) => message.type === 'check-leader');
    }
    await run('wait 500ms');
    expect(await sent()).toHaveLength(6);
    await run('split-at-leader b c d e f g h i --space txn', 'wait 2s');
    expect(Object.keys(lab.world.regions)).toHaveLength(9);
    expect(await sent()).toHaveLength(6);
  });
});

describe('a stale read', () => {
  test('is served by a learner', async () => {
    await run('config set replica-schedule-limit 0', 'demote r1 s3', 'wait 4s');
    expect(lab.world.replicas.s3?.[1]?.described?.peers[2]?.role).toBe('Learner');
    expect(await read('read ann --stale 3s --store s3')).toBe('1 from s3 alone');
  });

  test('is served by a leader above its safe-ts, and no async commit lands beneath it', async () => {
    expect(await runToEnd('read ann --stale 0s --store s1')).toMatchObject({
      tries: [{ store: 's1' }],
    });
    const future = now() + composeTs(1500, 0);
    expect(await askStore('s1', 1, 'ann', future)).toMatchObject({ value: '1' });
    await write('ann 2', 'async');
    expect(events('client/txn-ended').at(-1)?.commitTs).toBeGreaterThan(future);
  });

  test('needs no Raft message at a follower that is cut off with its client', async () => {
    await run('partition s3,c1|s1,s2,pd1,c2', 'wait 2s');
    const from = lab.journal.total;
    expect(await read('read ann --max-stale 9s --store s3')).toBe('1 from s3 alone');
    const raft = events('network/sent', from).filter(({ message }) => message.type === 'raft');
    expect(raft.filter((sent) => sent.from === 's3')).toEqual([]);
    await run('read ann --stale 1s --store s3', 'wait 1s');
    expect(events('raftstore/request-refused', from)[0]).toMatchObject({
      error: { type: 'DataIsNotReady', safeTs: safeTs('s3') },
    });
  });

  test('becomes a follower read if its client cannot reach the leader', async () => {
    await run('cut c1 s1');
    expect(await read('read ann --stale 0s')).toBe('1 from s2');
  });

  test('names the safe-ts as its reason, although the replica that refused is gone by then', async () => {
    await run('config set replica-schedule-limit 0', 'hold kv-batch-get to s1');
    await run('read ann --stale 0s --store s3', 'wait 200ms', 'operator add remove-peer 1 3');
    await run("wait until {peer('s3') == null}", 'release all', DONE);
    expect(lab.world.clients.c1?.ended.at(-1)?.fallback?.why).toBe('not-ready');
  });

  test('finds a named replica that is newer than its client’s cache', async () => {
    await run('join s4', 'wait 2s', 'operator add transfer-peer r1 s3 s4', 'wait 8s');
    expect(await read('read ann --stale 3s --store s4')).toBe('1 from s4 alone');
  });

  test('with a bound stays at or above the safe point', async () => {
    await run('hold check-leader to s3', 'wait 2s');
    await run(`gc to ${now()}`, DONE);
    expect(await read('read ann --max-stale 60s --store s3')).toBe('1 from s1');
  });

  test('asks the replica in its client’s zone, also after a split', async () => {
    await run('store label s3 zone=east', 'store label c1 zone=east');
    const left = await split();
    await run('wait 4s');
    expect(await read('read ann zoe --stale 3s')).toBe('1,1 from s3 alone');
    const { readTs } = await runToEnd('read ann zoe --max-stale 9s');
    expect(readTs).toBe(Math.min(safeTs('s3'), safeTs('s3', left)));
    expect(await read('read ann --store nearest')).toBe('1 from s3');
    expect((await labOfRecording(lab.export())).hash()).toBe(lab.hash());
  });

  test('stays out of an open transaction, and survives a clock that jumps ahead', async () => {
    await run('begin', 'put ann 5', DONE, 'hold pd-response to c1', 'wait 100ms', 'skew c1 1m');
    await run('read ann --stale 3s', 'wait 100ms', 'release all', DONE);
    const [wrong, right] = events('client/stale-ts-chosen');
    expect(wrong?.readTs).toBeGreaterThan(now());
    expect(events('client/op-ended').at(-1)?.outcome).toMatchObject({
      result: { pairs: [['ann', '1']], readTs: right?.readTs },
    });
  });

  test('says when it is in the future, behind the safe point or switched off', async () => {
    const outcomeText = async (line: string) => {
      const op = await runToEnd(line);
      return endedWords('c1', { ...op, outcome: must(op.outcome, line) });
    };
    expect(await outcomeText('read ann --stale 3s')).toMatch(/^c1 read ann = 1 as of 3.*s ago$/);
    expect(await outcomeText('read ann --stale 0s')).toMatch('c1 read ann = 1 as of now');
    const future = now() + composeTs(60_000, 0);
    expect(await outcomeText(`read ann at ${future} --path stale --store s1`)).toMatch(
      'not issued',
    );
    await run(`gc to ${now()}`, DONE);
    expect(await outcomeText('read ann --stale 16s')).toMatch('behind the GC safe point');
    await run('config set resolved-ts.enable false');
    expect(await outcomeText('read ann --stale 3s')).toMatch('config set resolved-ts.enable true');
    for (const [line, remedy] of [
      ['read ann --stale -3s', 'in the future'],
      ['read ann --stale 3', 'not a duration'],
      ['read ann --stale 1s --max-stale 2s', 'not both'],
      ['read ann --path stale', 'needs one moment'],
      ['get ann --stale 3s', 'read ann --stale 3s'],
    ] as const)
      expect(await lab.run(line)).toMatchObject({ reason: expect.stringContaining(remedy) });
  });

  test('is available through the client API', async () => {
    const client = clientOf(lab);
    await write('ann 2');
    for (const options of [{ stale: 3000 }, { maxStale: 3000, store: 's3', client: 'c2' }])
      expect(await client.staleRead(['ann', 'bob'], options)).toMatchObject({
        value: { pairs: [['ann', '1']] },
      });
    for (const options of [
      {},
      { stale: -1 },
      { stale: 1, store: 'c1' },
      { stale: 1, store: 's9' },
      { stale: 1, client: 'c9' },
    ])
      expect(await client.staleRead(['ann'], options)).toMatchObject({ error: { type: 'misuse' } });
  });
});
