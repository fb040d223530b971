import { describe, expect, test } from 'vitest';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { HandJournal } from '../../../testing/fixtures/hand-journal.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { tryNext } from './try-next.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const words = (world: World) => tryNext(world, 1).map(({ title, label }) => title ?? label);

describe('what is worth trying', () => {
  test('nothing before the cluster has begun', () => {
    expect(tryNext(newWorld(), 1)).toEqual([]);
  });

  test('the dead leader can be restarted', () => {
    expect(words(worldOf(ringFixture()))[0]).toBe('Restart S1');
  });

  test('a fresh leader is given something to write first', () => {
    const fixture = new HandJournal();
    fixture.go(1).raft('s1', { type: 'raft/became-candidate', term: 6 });
    fixture.raft('s1', { type: 'raft/became-leader', term: 6, lastIndex: 5 });
    expect(words(worldOf(fixture)).slice(0, 2)).toEqual([
      'Write a = 1',
      'Move money between accounts',
    ]);
  });

  test('where there are several Regions, it is said which one the store leads', async () => {
    const lab = await labOf(7, { clients: 1 });
    await runAll(lab, [
      "wait until {leader('r1')}",
      'put z 1',
      'put a 1',
      'wait 1s',
      'get a',
      'wait 1s',
    ]);
    expect(words(lab.world).join()).toMatch(/Kill S\d, the leader/);
    await runAll(lab, ['split m', 'wait 2s']);
    expect(words(lab.world).join()).toMatch(/Kill S\d, the leader of Region 1/);
  });

  test('another store can join where PD has none for the replicas of one that is gone', async () => {
    const lab = await labOf(7, { clients: 1 });
    await runAll(lab, ["wait until {leader('r1')}", 'wait 1s', 'destroy s2', 'wait 20s']);
    const [first] = tryNext(lab.world, 1);
    expect(first?.label).toBe('Add a store');
    for (const command of first?.commands ?? []) expect((await lab.give(command)).ok).toBe(true);
    await runAll(lab, ['wait 5s']);
    expect(words(lab.world)).not.toContain('Add a store');
  });

  test('the cluster’s own actions are offered when they are useful', async () => {
    const lab = await labOf(7, { clients: 1 });
    const after = async (...lines: string[]) => {
      await runAll(lab, lines);
      return words(lab.world);
    };
    expect((await after('wait 3s', 'put a 1', 'wait 1s'))[1]).toBe('Write many keys');
    expect((await after('load append 1/s for 1s', 'wait 100ms'))[0]).toBe('Stop writing');
    expect(await after('wait 2s', 'kill s3')).toEqual(['Restart S3', 'Add a store']);
    const twice = ['begin', 'put ann 1', 'commit', 'wait 1s', 'begin', 'put ann 2', 'commit'];
    expect((await after('restart s3', 'wait 3s', ...twice, 'wait 1s'))[1]).toBe(
      'Collect old versions',
    );
  });

  test('stores that wait for a PD that is down need it first', async () => {
    const lab = await labOf(7, { clients: 1 });
    await runAll(lab, ['kill pd1', 'wait 3s']);
    expect(words(lab.world)).toEqual(['Restart PD']);
  });

  test('a recovery is suggested only when no restart can bring the majority back', async () => {
    const lab = await labOf(7, { clients: 1 });
    await runAll(lab, ['wait 3s', 'destroy s2', 'kill s3', 'wait 3s']);
    expect(words(lab.world).join()).not.toContain('Recover');
    await runAll(lab, ['destroy s3']);
    expect(words(lab.world)[0]).toMatch(/^Recover/);
  });

  test('a paused store can go on, a cut can be healed', () => {
    const fixture = new HandJournal();
    fixture.go(1).tell('world', { type: 'node/paused', node: 's3' });
    fixture.tell('world', { type: 'network/cut', from: 's1', to: 's2' });
    expect(words(worldOf(fixture)).slice(0, 2)).toEqual(['Resume S3', 'Heal the network']);
  });
});
