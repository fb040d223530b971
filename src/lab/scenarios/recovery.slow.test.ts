// Tests unsafe recovery as an operator would use it, from the console, with the invariant checkers running. Test ids
// refer to upstream behaviors.
// @ci
import { expect, test } from 'vitest';
import { valueIn } from '../../projections/topics/clients/other-key-space.ts';
import { endedWords } from '../../projections/topics/clients/outcome-words.ts';
import { operationHistoryOf } from '../../sim/judges/operation-history.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { checkLinearizable } from '../../sim/judges/linearizable.ts';
import type { RecordOf } from '../../sim/judges/record-of.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { QUIET_PD } from '../../storm/run/quiet-pd.ts';
import { withSaves } from '../../testing/harness/drivers/replays.ts';
import type { SettingChanges } from '../../tikv/config.ts';

/** Starts a cluster in which S1 leads the only Region, and every replica has ann = 100. */
async function cluster(stores = 3, more: SettingChanges = {}, broken: string[] = []) {
  const records: JournalRecord[] = [];
  const settings = { ...QUIET_PD, 'replication.max-replicas': stores === 5 ? 5 : 3, ...more };
  const lab = await labOf(2, { stores, settings, broken }, (some) => void records.push(...some));
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run('wait 3s; put ann 100; wait 1s');
  if (lab.world.replicas['s1']?.[1]?.role !== 'leader') await run('transfer-leader r1 s1; wait 1s');
  const eventsOfType = <Type extends JournalRecord['event']['type']>(type: Type) =>
    records.filter(({ event }) => event.type === type) as RecordOf<Type>[];
  const outputOf = async (line: string): Promise<string> => {
    const answer = await lab.run(line);
    if (!answer.ok) return answer.reason;
    return answer.kind === 'text'
      ? answer.text
      : answer.kind === 'command'
        ? (answer.note ?? '')
        : '';
  };
  const read = async (line: string): Promise<string> => {
    await run(`${line}; wait 4s`);
    const ended = eventsOfType('client/op-ended').at(-1)?.event;
    return ended === undefined ? '' : endedWords('c1', { ...ended, unseen: [] });
  };
  const stages = () => eventsOfType('pd/recovery-stage').map(({ event }) => event.stage);
  const roles = () =>
    lab.world.regions[1]?.region.peers.map(({ storeId, role }) => `s${storeId} ${role}`).join(', ');
  const problems = (journal = records) => {
    const order = checkLinearizable(operationHistoryOf(journal));
    return [
      ...new InvariantMonitor().observe(journal).map(({ name }) => name),
      ...eventsOfType('node/panicked').map(({ event }) => event.message),
      ...(order.verdict === 'violated' ? ['not linearizable'] : []),
    ];
  };
  return { lab, records, run, eventsOfType, outputOf, read, stages, roles, problems };
}

const RECOVER = 'unsafe remove-failed-stores s2,s3';
const LOSE = 'destroy s2; destroy s3; heal; wait 4s';

test('store:U9 the named writes are lost and no others, across a split that the survivor missed', async () => {
  const { lab, records, run, outputOf, read, stages, problems } = await cluster();
  await run(
    'put zoe 5; split p; wait 2s; isolate s1; wait 4s; put ann 60; wait 1s; split f; wait 2s; put kim 40; wait 1s',
  );
  await run(LOSE);
  const forecast = await outputOf(`${RECOVER} --dry-run`);
  expect(forecast.replaceAll(/ at [\d.]+ s/g, '').split('\n')).toEqual([
    'Recovery will lose two confirmed writes.',
    'Region 1001 (keys up to p) will go on from S1.',
    '  ann = 60 will be lost. It was confirmed to c1.',
    '  kim = 40 will be lost. It was confirmed to c1.',
    'Region 1 (keys from p) will go on from S1, which has every confirmed write.',
  ]);
  expect(stages()).toEqual([]);
  expect(await outputOf('unsafe remove-failed-stores 2,3')).toBe(forecast);
  await run('wait 3s');
  expect(stages()).toEqual(['CollectReport', 'ForceLeader', 'DemoteFailedVoter', 'Finished']);
  expect(await outputOf('unsafe remove-failed-stores show')).toContain(
    'S1 leads Regions 1001 and 1 by force',
  );
  expect(await read("scan ''")).toBe('c1 scanned: ann = 100, zoe = 5');
  expect(['ann', 'kim', 'zoe'].map((key) => valueIn(lab.world, 'raw', key))).toEqual([
    '100',
    null,
    '5',
  ]);
  expect(Object.keys(lab.world.regions)).toEqual(['1', '1001']);
  expect(await outputOf('why kim')).toMatch(
    /recovery lost entry[^]*You asked PD to give up S2 and S3[^]*You destroyed S2/,
  );
  await run('split g; wait 2s');
  expect(problems()).toEqual([]);
  expect(await withSaves(lab.conductor.recording(), 1, { every: 1_000_000 })).toBe(lab.hash());
  // The invariant checkers must still catch other anomalies, such as a lost write that reappears or a surviving write
  // that disappears.
  const scanned = (pairs: string[][]) =>
    records.map((record) => {
      const { event } = record;
      if (event.type !== 'client/op-ended' || event.request.type !== 'scan') return record;
      return {
        ...record,
        event: { ...event, outcome: { status: 'ok', result: { type: 'scan', pairs } } },
      } as unknown as JournalRecord;
    });
  expect(
    problems(
      scanned([
        ['ann', '60'],
        ['zoe', '5'],
      ]),
    ),
  ).toEqual(['not linearizable']);
  expect(problems(scanned([['zoe', '5']]))).toEqual(['not linearizable']);
});

test('a torn transfer and a write that was never confirmed are named', async () => {
  const { run, outputOf, read, problems } = await cluster(4);
  await run(
    'begin; put a 100; put z 100; commit; wait 1s; split m --txn; wait 2s; operator add transfer-peer r1 s2 s4; wait 5s',
  );
  await run('cut s1 s2; cut s2 s1; cut s3 s2; cut s2 s3; move 30 a z as t9; wait 3s');
  await run('destroy s1; destroy s3; heal; wait 4s');
  const forecast = await outputOf('unsafe remove-failed-stores s1,s3');
  expect(forecast).toMatch(/a = 70 will be lost. .* in transaction t9/);
  expect(forecast).toContain('Part of transaction t9 will be lost: it stays on z, but not on a.');
  await run('wait 5s');
  expect(await read('read a z')).toBe('c1 read a = 100, z = 130');
  expect(problems()).toEqual([]);

  const other = await cluster();
  await other.run(`isolate s1; mend c1 s1; put bob 7; wait 200ms; ${LOSE}`);
  expect(await other.outputOf(RECOVER)).toMatch(
    /lose nothing this time[^]*bob = 7 will take effect, though it was never/,
  );
  await other.run('wait 3s');
  expect([await other.read('get bob'), other.problems()]).toEqual(['c1 read bob = 7', []]);
});

test('store:U5 store:U6 a joint configuration is left first, and a surviving learner gets a vote', async () => {
  const { run, roles, read, stages, problems } = await cluster(4, {
    'schedule.replica-schedule-limit': 0,
  });
  await run('add-learner r1 s4; wait 2s; joint r1 +s4,-s3; wait 1s; demote r1 s2; wait 1s');
  expect(roles()).toBe('s1 Voter, s2 Voter, s3 DemotingVoter, s4 IncomingVoter');
  await run(
    'destroy s1; destroy s2; destroy s4; wait 4s; unsafe remove-failed-stores s1,s2,s4; wait 8s',
  );
  expect([stages().at(-1), roles()]).toEqual([
    'Finished',
    's1 Learner, s2 Learner, s3 Voter, s4 Learner',
  ]);
  expect([await read('get ann'), problems()]).toEqual(['c1 read ann = 100', []]);

  const pending = await cluster(4, { 'schedule.replica-schedule-limit': 0 });
  await pending.run('add-learner r1 s4; wait 2s; cut s1 s2; cut s1 s3; demote r1 s3; wait 200ms');
  await pending.run(`destroy s1; ${LOSE}; unsafe remove-failed-stores s1,s2,s3; wait 8s`);
  // S3 was a learner by then, so it was removed rather than demoted.
  expect([pending.roles(), pending.problems()]).toEqual(['s1 Learner, s2 Learner, s4 Voter', []]);
});

test('store:U4 store:U8 nothing commits until every survivor has the log, and a store reports only then', async () => {
  for (const broken of [[], ['raftstore/force-needs-survivors']]) {
    const { run, eventsOfType, stages, problems } = await cluster(5, {}, broken);
    await run(
      'isolate s2; put a 1; wait 1s; put b 2; wait 1s; put c 3; wait 1s; put d 4; wait 1s; compact r1 11; wait 1s; destroy s3; destroy s4; destroy s5; wait 4s',
    );
    await run('hold snapshot-chunk; heal; unsafe remove-failed-stores s3,s4,s5; wait 3s');
    if (broken.length > 0) {
      expect(problems()).toEqual(['quorum-durability']);
      continue;
    }
    expect(eventsOfType('raftstore/leader-forced')).toHaveLength(1);
    expect([
      eventsOfType('raft/committed').filter(({ event }) => event.by === 'force'),
      stages().at(-1),
    ]).toEqual([[], 'ForceLeader']);
    await run('release all; wait 10s');
    expect([stages().at(-1), problems()]).toEqual(['Finished', []]);
  }
});

test('store:U7 keys without a replica get one empty Region, even if the plan arrives twice', async () => {
  const { lab, run, eventsOfType, outputOf, read, problems } = await cluster(4);
  await run(`destroy s1; ${LOSE}; link pd1 s4 30ms duplicate 100%`);
  expect(await outputOf('unsafe remove-failed-stores s1,s2,s3')).toMatch(
    /No replica is left at all.*\n  ann = 100 will be lost/,
  );
  await run('wait 5s');
  expect([
    eventsOfType('raftstore/region-recreated').length,
    Object.keys(lab.world.regions).length,
  ]).toEqual([1, 1]);
  await run('put bob 1; wait 4s');
  expect([await read("scan ''"), problems()]).toEqual(['c1 scanned: bob = 1', []]);
});

test('store:U12 refusals, a timeout, an abort, and a PD that forgets', async () => {
  const { lab, run, outputOf, stages, read, problems } = await cluster(4);
  const refused = async (line: string) => (await outputOf(line), lab.world.pd.refused?.reason);
  expect(await outputOf(RECOVER)).toContain('S2 is still running');
  expect(await outputOf('unsafe remove-failed-stores s9')).toMatch(/no store s9/i);
  expect(await refused('unsafe remove-failed-stores abort')).toBe('No unsafe recovery is running.');
  await run('kill s2; kill s3');
  expect(await refused(RECOVER)).toContain('S2 is up and connected');
  await run(`wait 4s; pause s4; ${RECOVER} --timeout 2`);
  expect(await refused(RECOVER)).toContain('already running');
  expect(await refused('split m')).toContain('no operator while an unsafe recovery is running');
  await run('wait 3s; resume s4; wait 2s');
  expect(stages()).toEqual(['CollectReport', 'ExitForceLeader', 'Failed']);
  expect(await outputOf('unsafe remove-failed-stores show')).toContain(
    'timed out while it waited for S4',
  );
  await run(`${RECOVER}; unsafe remove-failed-stores abort; wait 2s`);
  expect(stages().slice(3)).toEqual(['CollectReport', 'ExitForceLeader', 'Failed']);
  await run(`${RECOVER}; kill pd1; restart pd1; wait 2s`);
  expect(await outputOf('unsafe remove-failed-stores show')).toContain(
    'has forgotten this recovery',
  );
  await run(`${RECOVER}; wait 5s; restart s2; wait 1s; ${RECOVER.replace('s2,', '')}; wait 2s`);
  // Now every Region has a majority, so there is nothing to do.
  expect(stages().slice(-3)).toEqual(['Finished', 'CollectReport', 'Finished']);
  expect([await read('get ann'), problems()]).toEqual(['c1 read ann = 100', []]);
});

test('survivors that edit their own lists disagree, and the consistency check sees it', async () => {
  for (const broken of [[], ['raftstore/recover-through-log']]) {
    const { run, eventsOfType, problems } = await cluster(
      4,
      { 'schedule.replica-schedule-limit': 0 },
      broken,
    );
    await run(
      "add-peer r1 s4; wait until {peer('s3').lastIndex == peer('s1').lastIndex && peer('s3').lastIndex > peer('s3').commit}",
    );
    await run(
      'cut s1 s3; cut s2 s3; cut s3 s2; wait 500ms; destroy s1; destroy s4; wait 4s; unsafe remove-failed-stores s1,s4; wait 3s; heal; wait 10s',
    );
    await run('consistency-check r1; wait 2s');
    const agree = eventsOfType('raftstore/hash-verified').map(
      ({ event }) => event.hash === event.leaderHash,
    );
    expect([agree.toSorted((a, b) => Number(a) - Number(b)), problems()]).toEqual(
      broken.length === 0
        ? [[true, true], []]
        : [
            [false, true],
            ['peer-identity', 'peer-roles'],
          ],
    );
  }
});
