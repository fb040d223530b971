// Tests a multi-member PD from the console, with faults and invariant checkers. Test ids refer to behaviors of the real
// PD.

import { describe, expect, test } from 'vitest';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { withSaves } from '../../testing/harness/drivers/replays.ts';
import { wrongSentences } from '../../testing/harness/oracles/sentence-oracle.ts';
import { JournalFacts } from '../../testing/harness/oracles/journal-facts.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { RecordOf } from '../../sim/judges/record-of.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import type { PdCall } from '../../tikv/pd/message.ts';
import { changesOf } from '../../tikv/pd/etcd.ts';
import type { OutsidePdCall } from '../../tikv/client/outside.ts';
import { readScript } from '../script-runs/script.ts';

const WAIT_FOR_PD_LEADER = 'wait until {pdLeader()}';

async function startGroup(settings: SettingChanges = {}, broken: readonly string[] = [], seed = 7) {
  const records: JournalRecord[] = [];
  const judges = new InvariantMonitor();
  const cluster = { settings: { 'pd.members': 3, ...settings }, broken, accounts: ['ann', 'bob'] };
  const lab = await labOf(seed, cluster, (more) => {
    records.push(...more);
    judges.observe(more);
  });
  const run = (...lines: string[]) => runAll(lab, lines);
  const eventsOfType = <Type extends JournalRecord['event']['type']>(type: Type) =>
    records.filter(({ event }) => event.type === type) as RecordOf<Type>[];
  const outputOf = async (line: string): Promise<string> => {
    const answer = await lab.run(line);
    return answer.ok ? (answer.kind === 'text' ? answer.text : answer.kind) : answer.reason;
  };
  /** Calls one PD member as an external program would, and then waits. */
  const call = async (to: string, pdCall: PdCall, wait = '1s') => {
    const from = records.length;
    const message = { type: 'pd-request', call: pdCall as OutsidePdCall } as const;
    await lab.conductor.give({ type: 'outside', client: 'c2', to, rpc: 'Tso', message });
    await run(`wait ${wait}`);
    return records.slice(from).flatMap(({ event }) => {
      const isAnswer = event.type === 'network/sent' && event.to === 'c2' && event.from === to;
      return isAnswer && event.message.type === 'pd-response' ? [event.message.answer] : [];
    })[0];
  };
  const transferLeaderTo = (member: string) =>
    run(`member leader transfer ${member}`, `wait until {pdLeader() == '${member}'}`, 'wait 300ms');
  const violated = () => [
    ...judges.verdicts().flatMap(({ id, holds }) => (holds ? [] : [id])),
    ...eventsOfType('node/panicked').map(({ event }) => event.message),
  ];
  await run(WAIT_FOR_PD_LEADER, "wait until {leader('r1')}", 'wait 500ms');
  return {
    lab,
    run,
    eventsOfType,
    outputOf,
    call,
    transferLeaderTo,
    violated,
    leader: () => pdLeader(lab.world),
  };
}

const TSO: OutsidePdCall = { type: 'tso', count: 1 };

describe('upstream behaviors', () => {
  test.each(['kill pd1', 'pause pd1', 'isolate pd1', 'member leader resign'])(
    'store:Q1 after `%s` another member gives timestamps within a second of leading',
    async (fault) => {
      const { run, eventsOfType, violated, leader } = await startGroup();
      await run('begin', 'commit', 'wait 1s', fault, 'begin', 'wait 5s');
      const [, elected] = eventsOfType('pd/became-leader');
      const given = eventsOfType('pd/tso-given').find(({ id }) => id.node === leader());
      expect(leader()).toMatch(/pd[23]/);
      expect(given!.at - elected!.at).toBeLessThan(1_000_000);
      expect(eventsOfType('client/txn-begun')).toHaveLength(2);
      expect(violated()).toEqual([]);
    },
  );

  test('store:Q2 a leader stops by its own clock before the next begins, whatever the clocks do', async () => {
    const { run, eventsOfType, violated } = await startGroup({ 'pd.lease': 1500 });
    await run(
      'skew pd1 -30s drift -100000',
      'skew pd2 9s drift 100000',
      'skew pd3 9s drift 100000',
    );
    await run('partition pd1|pd2,pd3', 'wait 6s');
    const [stopped] = eventsOfType('pd/stepped-down');
    expect(stopped?.id.node).toBe('pd1');
    expect(stopped!.at).toBeLessThan(eventsOfType('pd/became-leader')[1]!.at);
    expect(violated()).toEqual([]);
  });

  test('store:Q2 one campaign wins, and a deletion by an old revision does nothing', () => {
    const key = { leader: 'pd2', revision: 9 };
    expect(changesOf({ type: 'campaign', member: 'pd3', at: 0 }, key, 10)).toBeNull();
    expect(changesOf({ type: 'delete-leader', revision: 4 }, key, 10)).toBeNull();
    expect(changesOf({ type: 'delete-leader', revision: 9 }, key, 10)).toHaveLength(1);
  });

  test('store:Q3 a follower names the leader, and a leader without a saved bound refuses in time', async () => {
    const { run, call } = await startGroup();
    for (const pdCall of [TSO, { type: 'alloc-id' } as const])
      expect(await call('pd2', pdCall)).toMatchObject({ type: 'not-leader', leader: 'pd1' });
    await run('member leader transfer pd2', "wait until {pdLeader() == 'pd2'}");
    await run('hold pd-raft to pd2');
    expect(await call('pd2', TSO, '750ms')).toMatchObject({ type: 'not-leader', leader: 'pd2' });
    await run('release all');
    expect(await call('pd2', TSO)).toMatchObject({ type: 'tso' });
  });

  test('store:Q4 a member that has won three times in a row lets another one lead', async () => {
    const { run, eventsOfType, leader } = await startGroup();
    for (let i = 0; i < 3; i++) {
      expect(leader()).toBe('pd1');
      await run('pause pd1', 'pause pd2', 'pause pd3', 'wait 1100ms');
      await run('resume pd1', 'resume pd2', 'resume pd3', 'wait 1500ms');
    }
    expect(eventsOfType('pd/campaign-yielded')).toHaveLength(1);
    expect(leader()).toMatch(/pd[23]/);
  });

  test('store:Q5 ten ids from each of three leaders only grow', async () => {
    const { call, transferLeaderTo } = await startGroup();
    const ids: number[] = [];
    for (const member of ['pd2', 'pd3', 'pd1']) {
      await transferLeaderTo(member);
      for (let i = 0; i < 10; i++) {
        const answer = await call(member, { type: 'alloc-id' }, '200ms');
        if (answer?.type === 'alloc-id') ids.push(answer.id);
      }
    }
    expect(new Set(ids).size).toBe(30);
    expect(ids).toEqual(ids.toSorted((a, b) => a - b));
  });

  test('store:Q6 a member that leads again reads schedulers and stores anew', async () => {
    const { run, outputOf, transferLeaderTo, lab } = await startGroup();
    await run(
      'join s4',
      'wait 1s',
      'scheduler add evict-leader s1',
      'scheduler add evict-leader s2',
    );
    await transferLeaderTo('pd2');
    await run('store delete s4', "wait until {store('s4').pd == 'Tombstone'}", 'wait 300ms');
    await transferLeaderTo('pd1');
    expect(await outputOf('scheduler show')).toMatch(/evict-leader-scheduler.*s1.*s2/is);
    expect(lab.world.pd.stores[4]?.state).toBe('Tombstone');
    await run("wait until {leader('r1') == 's3'}");
  });

  test('store:Q7 a member that was away for 100 Regions takes over knowing them all, with their leaders', async () => {
    const { run, eventsOfType, transferLeaderTo, violated, lab } = await startGroup({
      'raftstore.hibernate-regions': true,
      'schedule.leader-schedule-limit': 0,
    });
    await run('kill pd3');
    for (const tens of [0, 1, 2]) {
      const keys = Array.from({ length: 33 }, (_, i) => `--keys k${100 + 33 * tens + i}`);
      await run(`operator add split-region r1 ${keys.join(' ')}`, 'wait 1500ms');
    }
    await run('restart pd3', 'wait 1s', 'hold region-heartbeat');
    await run(`scheduler add evict-leader ${lab.world.pd.regions[1]!.leader.storeId}`);
    await run('scheduler pause evict-leader 60s');
    await transferLeaderTo('pd3');
    const { regions } = eventsOfType('pd/state-loaded').at(-1)!.event;
    expect(regions.filter(({ leader }) => leader !== null)).toHaveLength(100);
    const sent = eventsOfType('network/sent').map(({ event }) => event.message);
    expect(sent.some((each) => each.type === 'pd-raft' && each.message.snapshot)).toBe(true);
    await run('wait 1s');
    expect(eventsOfType('pd/operator-created').at(-1)?.id.node).toBe('pd3');
    expect(violated()).toEqual([]);
  });
});

describe('the console', () => {
  test('`member` lists the members, and impossible requests are rejected with a reason', async () => {
    const { run, outputOf } = await startGroup();
    expect(await outputOf('member')).toMatch(/^PD1 {2}leader, term 1\nPD2 {2}follower/);
    expect(JSON.parse(await outputOf('pd-ctl member'))).toMatchObject({
      members: [{ name: 'pd1' }, { name: 'pd2' }, { name: 'pd3' }],
      leader: { name: 'pd1' },
      etcd_leader: { name: 'pd1' },
    });
    expect(await outputOf('member leader transfer pd1')).toBe('PD1 is already the leader.');
    await run('kill pd2');
    expect(await outputOf('member leader transfer pd2')).toMatch(/^PD2 is down.*restart pd2/);
    await run('kill pd1', 'wait 5s');
    expect(await outputOf('member leader show')).toMatch(/^PD has no leader.*needs 2 of its 3/);
    expect(await outputOf('why pd3')).toMatch(/PD has no leader.*You killed PD1/s);
    expect(await outputOf('split m')).toMatch(/^PD has no leader/);
    await run(
      'restart pd1',
      WAIT_FOR_PD_LEADER,
      'wait 1s',
      'split m',
      'wait until {regions().length == 2}',
    );
  });

  test('a script says `pds 3`, and `pds 1` changes nothing', () => {
    const cluster = (head: string) => {
      const read = readScript(`${head}\nwait 1s`);
      return read.ok ? read.script.cluster : read;
    };
    expect(cluster('pds 3')).toMatchObject({ settings: { 'pd.members': 3 } });
    expect(cluster('pds 1')).toEqual(cluster(''));
    expect(JSON.stringify(cluster('pds 2'))).toMatch(/Line 1: PD has 1, 3 or 5 members, not 2/);
  });
});

test('the narrator describes each stage of a leader change accurately', async () => {
  const facts = new JournalFacts();
  const lab = await labOf(7, { settings: { 'pd.members': 3 } }, (records) => {
    for (const record of records) facts.take(record);
  });
  const stages = new Set<string>();
  await runAll(lab, ['wait 4s']);
  for (const line of ['kill pd1', 'pause pd2', 'pause pd3', 'restart pd1']) {
    await runAll(lab, [line]);
    for (let i = 0; i < 20; i++) {
      await lab.pass(200_000);
      const { what, then } = narrate(lab.world, lab.conductor.now);
      if (facts.pd() !== null) continue;
      expect(what).toBe('PD has no leader.');
      expect(wrongSentences(facts, then ?? '', lab.conductor.now)).toEqual([]);
      stages.add(then?.split('. ')[1]?.split(' ')[1] ?? '');
    }
  }
  expect([...stages].toSorted()).toEqual(['members', 'needs', 'won']);
});

test('a leader with a stuck disk hands over', async () => {
  const { run, eventsOfType, leader } = await startGroup();
  await run('disk pd1 stuck', 'wait 5s');
  expect(eventsOfType('pd/stepped-down').map(({ event }) => event.why)).toEqual(['slow-disk']);
  expect(leader()).toMatch(/pd[23]/);
});

test('a group that is saved and loaded at any moment goes on to the same hash', async () => {
  const { run, lab } = await startGroup();
  await run('begin', 'member leader resign', 'wait 100ms', 'c2: begin', 'skew pd2 -3s drift 900');
  await run(
    'wait 700ms',
    'kill pd2',
    'put ann 1',
    WAIT_FOR_PD_LEADER,
    'restart pd2',
    'split m',
    'wait 1s',
  );
  expect(await withSaves(lab.conductor.recording(), 1, { every: 270_000 })).toBe(lab.hash());
});

const LONG_LEASE = { 'pd.lease': 4000 };

test.each<[rule: string, judge: string, settings: SettingChanges, lines: string]>([
  ['pd/leader-lease', 'inv:one-pd-leader', {}, 'pause pd1; begin; wait 5s; resume pd1'],
  ['pd/wait-out-lease', 'inv:one-pd-leader', LONG_LEASE, 'pause pd1; begin; wait 3s; resume pd1'],
  [
    'pd/delete-by-revision',
    'inv:one-pd-leader',
    LONG_LEASE,
    // PD1 comes back and tries to delete a key that it believes it still owns.
    "isolate pd1; wait 9s; wait until {pdLeader() == 'pd2'} within 1s; disk pd2 stuck; heal; wait 500ms; pause pd2; wait 3s; resume pd2",
  ],
  [
    'pd/tso-above-saved-bound',
    'inv:pd-monotonic',
    {},
    'skew pd1 20s; wait 1s; begin; wait 1s; member leader resign; c2: begin',
  ],
  [
    'pd/tso-stays-cleared',
    'inv:pd-monotonic',
    {},
    "member leader transfer pd2; wait 1s; c2: begin; wait 1s; disk pd1 slow 300ms; member leader transfer pd1; wait until {pdLeader() == 'pd1'}; begin",
  ],
])('%s prevents a violation of %s', async (rule, judge, settings, lines) => {
  for (const broken of [[], [rule]]) {
    const { run, violated } = await startGroup(settings, broken);
    await run(...lines.split('; '), 'wait 2s');
    expect(violated().includes(judge)).toBe(broken.length > 0);
  }
});

/** The number of PD leader changes to test. Set `LOOM_PD_CHANGES=100` for a longer run. */
const CHANGES = Number(process.env['LOOM_PD_CHANGES'] ?? 4);

test(`${CHANGES} changes of leader under transfers, with skewed clocks, keep timestamps and the total`, async () => {
  const { lab, run, eventsOfType, violated, leader } = await startGroup();
  await run('begin', 'put ann 100', 'put bob 100', 'commit', 'wait 1s');
  const work = async (seconds: number) => {
    for (let i = 0; i < seconds * 2; i++) {
      if (lab.world.clients['c1']?.open.length === 0) await run('c1: move 1 ann bob');
      if (lab.world.clients['c2']?.open.length === 0) await run('c2: move 1 bob ann');
      await run('wait 500ms');
    }
  };
  for (let round = 0; eventsOfType('pd/became-leader').length <= CHANGES; round++) {
    const offset = ['4s', '-7s', '1s', '-2s', '9s'][round % 5];
    await run(
      `skew pd${1 + (round % 3)} ${offset} drift ${round % 2 === 0 ? 100_000 : -100_000}`,
      WAIT_FOR_PD_LEADER,
    );
    const node = leader();
    const [fault, mend] = [
      [`kill ${node}`, `restart ${node}`],
      [`pause ${node}`, `resume ${node}`],
      [`partition ${node}|${['pd1', 'pd2', 'pd3'].filter((each) => each !== node).join()}`, 'heal'],
      ['member leader resign', 'wait 1ms'],
    ][round % 4]!;
    const struckAt = lab.conductor.now;
    await run(fault!);
    while (leader() === null || lab.world.pd.group.since <= struckAt) await work(0.5);
    await run(mend!);
    await work(1);
  }
  await run('wait 15s', 'c1: begin', 'c1: scan a z', 'wait 5s');
  const given = eventsOfType('pd/tso-given').map(({ event }) => event.timestamp);
  expect(given.every((timestamp, i) => i === 0 || timestamp > given[i - 1]!)).toBe(true);
  const moves = eventsOfType('client/op-ended').filter(
    ({ event }) => event.request.type === 'move' && event.outcome.status === 'ok',
  );
  expect(moves.length).toBeGreaterThan(CHANGES / 2);
  const { outcome } = eventsOfType('client/op-ended').at(-1)!.event;
  const pairs = outcome.status === 'ok' && 'pairs' in outcome.result ? outcome.result.pairs : [];
  expect(pairs.reduce((total, [, value]) => total + Number(value), 0)).toBe(200);
  expect(violated()).toEqual([]);
  if (CHANGES > 100)
    process.stdout.write(`${given.length} timestamps, ${moves.length} transfers\n`);
}, 900_000);
