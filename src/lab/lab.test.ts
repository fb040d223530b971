// Tests `ClusterLab`, the public interface: running lines, waiting for conditions and exporting recordings.

import { describe, expect, test } from 'vitest';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import { replay } from '../sim/replay.ts';
import { leaderOf } from '../projections/topics/cluster/selectors.ts';
import type { ClusterLab } from './lab.ts';
import { readRecording } from './recording/recording-format.ts';
import { startInMemory } from './in-memory/in-memory.ts';

const labOf = (seed = 7, cluster: Partial<ClusterConfig> = {}): Promise<ClusterLab> =>
  startInMemory({ seed, cluster });

/** Runs lines that must be accepted. */
async function runAll(lab: ClusterLab, lines: readonly string[]): Promise<void> {
  for (const line of lines) expect(await lab.run(line), line).toMatchObject({ ok: true });
}

describe('a session', () => {
  test('a leader is elected, a write outlives it, a read finds it', async () => {
    const lab = await labOf();
    await runAll(lab, ["wait until {leader('r1')}", 'put ann 43']);
    expect(await lab.until('op(1).ended')).toMatchObject({ met: true });
    expect(await lab.until('op(1).ok')).toMatchObject({ met: true });
    const killed = await lab.run("kill {leader('r1')}");
    const leader = killed.ok && killed.kind === 'command' ? killed.line.slice('kill '.length) : '';
    expect(leader).toMatch(/^s[123]$/);
    await runAll(lab, ['get ann']);
    expect(await lab.until("op(2).value == '43'", { within: '20s' })).toMatchObject({ met: true });
    expect(await lab.until(`leader('r1') != '${leader}' && leader('r1')`)).toMatchObject({
      met: true,
    });
    await runAll(lab, [`restart ${leader}`, 'wait until {quiet()}']);
    expect(lab.idle()).toEqual({ idle: true });
  });

  test('an exported recording replays to the same journal', async () => {
    const lab = await labOf(11);
    await runAll(lab, [
      "wait until {leader('r1')}",
      'put a 1',
      'put b 2',
      'wait 300ms',
      'kill s2',
      'wait 2s',
      'restart s2',
      'scan a',
      'wait 1s',
    ]);
    const read = readRecording(lab.export());
    if (!read.ok) throw new Error(read.reason);
    const again = await replay(read.recording, { hosts: memoryHosts() });
    expect(again.hash()).toBe(lab.hash());
    expect(again.now).toBe(lab.conductor.now);
  });

  test('time does not advance between calls, and a command is recorded right after the input that met the condition', async () => {
    const lab = await labOf();
    const met = await lab.until("seen('raft/became-leader')");
    const at = lab.now();
    expect(met).toEqual({ met: true, at });
    const { records } = lab.events(lab.journal.total - 20);
    const elected = records.find(({ event }) => event.type === 'raft/became-leader');
    expect(elected?.at).toBe(lab.conductor.now);
    await lab.run('kill s3');
    expect(lab.now()).toBe(at);
    expect(lab.conductor.recording().commands[0]?.after).toEqual(
      lab.conductor.recording().end?.after,
    );
  });

  test('queries and rejected lines do not change the hash', async () => {
    const lab = await labOf();
    await runAll(lab, ['wait 2s', 'put a 1', 'wait 1s']);
    const before = [lab.hash(), lab.export()];
    for (const line of ['help', 'help kill', '', '# remark', 'kil s1', 'kill s9', 'resume s1'])
      await lab.run(line);
    lab.state();
    lab.events();
    lab.idle();
    await lab.until('true');
    await lab.until('nonsense(');
    expect([lab.hash(), lab.export()]).toEqual(before);
  });
});

test.each([1, 2, 3])('election timers set at time 0 hold, seed %i', async (seed) => {
  const lab = await labOf(seed);
  await runAll(lab, ['set-timer s1 1s s2 2s s3 2s', "wait until {leader('r1')}"]);
  expect(leaderOf(lab.world, 1)?.store).toBe('s1');
});

describe('answers', () => {
  test('a command immediately returns the line that is recorded', async () => {
    const lab = await labOf();
    expect(await lab.run('PUT ann "43"  # hello')).toEqual({
      ok: true,
      kind: 'command',
      line: 'put ann 43',
      record: 12,
      command: { type: 'request', client: 'c1', request: { type: 'put', key: 'ann', value: '43' } },
      op: 1,
      at: 0,
    });
    expect(lab.idle()).toMatchObject({
      idle: false,
      why: expect.stringMatching(/Operation 1 of c1/) as string,
    });
  });

  test('an expression may stand for a name', async () => {
    const lab = await labOf();
    expect(await lab.run("kill {leader('r1')}")).toMatchObject({
      ok: false,
      reason: expect.stringContaining("`leader('r1')`") as string,
      from: 5,
    });
    expect(await lab.run('kill {1 + }')).toMatchObject({ ok: false });
    expect(await lab.run('kill {stores().at(-1).id}')).toMatchObject({ ok: true, line: 'kill s3' });
  });

  test('an expression may stand for a Region, also where the Region is optional', async () => {
    const lab = await labOf();
    await runAll(lab, ['wait 5s', 'split m', 'wait 3s']);
    const other = '{regions().find(r => r.id != 1).id}';
    await runAll(lab, [`align-timers ${other} 1500ms`]);
    await runAll(lab, ['wait 1s', `merge ${other} r1`]);
    expect(await lab.run("merge {'r99'} r1")).toMatchObject({
      reason: expect.stringContaining('There is no Region r99.') as string,
    });
  });

  test('a store may be named by its role, and is recorded by its ID', async () => {
    const lab = await labOf();
    expect(await lab.run('kill leader')).toMatchObject({
      ok: false,
      reason: 'Region 1 has no leader right now. Name a store instead: s1',
      from: 5,
      to: 11,
    });
    await runAll(lab, ["wait until {leader('r1')}", 'put a 1', 'put x 1', 'wait 1s', 'split m']);
    await runAll(lab, ['wait until {regions().length == 2 && regions().every(r => r.leader)}']);
    const left = Math.max(...Object.keys(lab.world.regions).map(Number));
    const other = ['s1', 's2', 's3'].find((store) => store !== leaderOf(lab.world, 1)?.store);
    await runAll(lab, [
      `transfer-leader r${left} ${other}`,
      `wait until {leader(${left}) && leader() && leader(${left}) != leader()}`,
    ]);
    const [one = '', two = ''] = [1, left].map((region) => leaderOf(lab.world, region)?.store);
    const lines: readonly (readonly [string, string])[] = [
      ['pause leader', 'pause L1'],
      ['resume Leader of r1', 'resume L1'],
      [`pause leader of r${left}`, 'pause L2'],
      [`resume leader r${left}`, 'resume L2'],
      [`campaign leader of r${left}`, `campaign L2 r${left}`],
      [`set-timer r${left} leader 2s`, `set-timer r${left} L2 2s`],
      [`latency leader of r${left} leader 9ms`, 'latency L2 L1 9ms'],
      [`partition leader of r${left}|leader`, 'partition L2|L1'],
      [`compact r${left} at leader`, `compact r${left} at L2`],
      ['get a --path replica --store leader', 'get a --path replica --store L1'],
    ];
    for (const [typed, recorded] of lines) {
      const line = recorded.replace('L1', one).replace('L2', two);
      expect(await lab.run(typed), typed).toMatchObject({ ok: true, line });
    }
    expect(await lab.run(`why leader of r${left}`)).toMatchObject({
      text: expect.stringMatching(new RegExp(`^${two.toUpperCase()} .*leader`, 'm')),
    });
    expect(await lab.run('put leader 1')).toMatchObject({ line: 'put leader 1' });
  });

  test('a rejected command is not recorded, and its error suggests a fix', async () => {
    const lab = await labOf();
    await runAll(lab, ['kill s1']);
    expect(await lab.run('kill s1')).toMatchObject({
      ok: false,
      reason: expect.stringContaining('restart s1') as string,
    });
    expect(lab.conductor.recording().commands).toHaveLength(1);
  });

  test('a condition that is not met says so, and when', async () => {
    const lab = await labOf();
    expect(await lab.until("store('s1').status == 'down'", { within: 1500 })).toEqual({
      met: false,
      kind: 'timed-out',
      at: 1500,
      timedOutAfter: 1500,
      why: expect.stringMatching(/within 1\.5\ss/) as string,
    });
    expect(lab.now()).toBe(1500);
  });

  test('an invalid condition does not advance time', async () => {
    const lab = await labOf();
    for (const wrong of [
      'leeder()',
      "store('s9').up",
      'op(',
      "seen('raft/becam-leader', e => e.",
      "seen('nothing')",
    ]) {
      const answer = await lab.until(wrong);
      expect(answer).toMatchObject({ met: false, at: 0 });
    }
    expect(await lab.until('leeder()')).toMatchObject({
      why: 'There is no `leeder`. Did you mean `leader`? (at character 1)',
    });
    expect(await lab.until('true', { within: 'soon' })).toMatchObject({ met: false });
    expect(await lab.run('wait until {leeder()}')).toMatchObject({ ok: false, from: 12, to: 18 });
  });

  test('commands can run while a wait is in progress', async () => {
    const lab = await labOf();
    const waiting = lab.until("store('s1').status == 'down'");
    const killed = lab.run('kill s1');
    expect(lab.idle()).toMatchObject({ idle: false });
    expect(await killed).toMatchObject({ ok: true });
    expect(await waiting).toMatchObject({ met: true });
  });

  test('a wait can be canceled', async () => {
    const lab = await labOf();
    const waiting = lab.until('false', { within: '1000s' });
    await lab.step();
    lab.cancel();
    expect(await waiting).toMatchObject({
      met: false,
      why: expect.stringMatching(/stopped/) as string,
    });
  });

  test('one step is one input', async () => {
    const lab = await labOf();
    const at = lab.conductor.nextAt();
    expect(await lab.step()).toEqual({ moved: true, at: (at ?? 0) / 1000 });
  });
});

describe('conditions', () => {
  test('state and history agree', async () => {
    const lab = await labOf(3, { stores: 5, clients: 2 });
    await runAll(lab, [
      "wait until {leader('r1')}",
      'put ann 43',
      'c2: cas ann 43 44',
      'wait 2s',
      "put 'zoë' 'ä'",
      'wait 1s',
    ]);
    const holds = [
      'now > 2000',
      "region('r1').leader == leader() && leaders().length == 1",
      'region(1).term > 5 && region(2) == null',
      "stores().length == 5 && stores().every(s => s.up && s.pd == 'Up')",
      "peer(leader(), 'r1').role == 'leader'",
      "peer('s1', 'r1').commit >= 7 && peer('s1').lastIndex >= 7",
      "entry('s1', 'r1', 7).key == 'ann' && entry('s1', 'r1', 7).applied",
      "key('ann').value == '44' || key('ann').value == '43'",
      "key('zoë').value == 'ä' && !key('bob').exists",
      "ops().length == 3 && ops('c2')[0].type == 'cas'",
      "op(1).ok && op(1).status == 'ok'",
      "client('c1').open.length == 0 && client('c1').last.key == 'zoë'",
      "seen('raft/became-leader', e => e.term == 6) && count('raft/became-leader') >= 1",
      "last('raft/became-leader').node == leader()",
      "first('raft/became-leader').t < 2500",
      "ev('client/op-ended').length == 3",
      "!link('s1', 's2').cut && link('s1', 's2').latency == 30",
      "count('raft/voted', e => e.granted && !e.pre) >= 2",
    ];
    for (const expression of holds)
      expect(await lab.until(expression, { within: 0 }), expression).toMatchObject({ met: true });
  });

  test('a message takes exactly as long as its link is set to', async () => {
    const lab = await labOf();
    await runAll(lab, ["wait until {leader('r1')}", 'link s1 s3 80ms', 'link s3 s1 80ms']);
    const { next } = lab.events();
    await runAll(lab, ['wait 2s']);
    const times = lab
      .events(next)
      .records.flatMap(({ at, event }) =>
        event.type === 'network/sent' &&
        event.arrivesAt !== null &&
        [event.from, event.to].toSorted().join() === 's1,s3'
          ? [event.arrivesAt - at]
          : [],
      );
    expect(times.length).toBeGreaterThan(2);
    // Ignore the first message, which may be stuck behind a slower one because links deliver in order.
    expect(new Set(times.slice(1))).toEqual(new Set([80_000]));
  });

  test('a condition on past events has the same result whether evaluated often or once', async () => {
    const often = await labOf(5);
    const once = await labOf(5);
    const expression = "count('network/sent', e => e.message.type == 'raft') == 120";
    expect(await often.until(expression)).toEqual({ met: true, at: often.now() });
    await once.pass(often.conductor.now);
    expect(
      await once.until("count('network/sent', e => e.message.type == 'raft') >= 120", {
        within: 0,
      }),
    ).toMatchObject({ met: true });
  });
});
