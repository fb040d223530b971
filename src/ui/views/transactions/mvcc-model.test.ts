import { describe, expect, test } from 'vitest';
import { paragraph } from '../../../language/translate.ts';
import { startInMemory } from '../../../lab/in-memory.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { keepWorld } from '../../../projections/state/copy-on-write.ts';
import type { World } from '../../../projections/state/world.ts';
import { must } from '../../../base/assert.ts';
import { equalPlain } from '../../../base/plain.ts';
import { mvccFixture, nth, putOf } from '../../../testing/fixtures/mvcc-fixture.ts';
import { mvccModel, txnKeys, type MvccModel } from './mvcc-model.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const at = (world: World, n: number | null, key = 'ann'): MvccModel =>
  mvccModel(world, { key, store: null, n });

const sentence = ({ read }: MvccModel) =>
  read === null ? null : paragraph([read.answer, read.reason]);

describe('the key of the picture', () => {
  const world = worldOf(mvccFixture());

  test('its rows, newest on top', () => {
    const { rows, under, more } = at(world, 410);
    expect(under).toMatch(/Region 1, .*leader S1, .* 5$/);
    expect(more).toBe(0);
    const words = rows.map(({ lock, write, value }) =>
      [lock, write, value].map((box) => (box === null ? '' : [box.head, ...box.lines].join(', '))),
    );
    expect(words.slice(0, 5)).toEqual([
      ['Put 43, start 412, 2.9\u00a0s to live', '', ''],
      ['', 'Put 50, commit 407, start 401', ''],
      ['', 'Rollback, start 395', ''],
      ['', 'Put 57, commit 390, start 388', ''],
      ['', 'Put 55, commit 383, start 380', ''],
    ]);
    expect(words.at(-3)).toEqual(['', 'Delete, commit 353, start 350', '']);
    expect(rows.map(({ write }) => write?.state === 'picked').indexOf(true)).toBe(1);
  });

  test('DEFAULT has exactly the records that the store has there', async () => {
    const lab = await startInMemory();
    for (const value of ['short', 'x'.repeat(300), 'tiny'])
      for (const line of ['begin', `put ann ${value}`, 'commit']) await lab.run(line);
    await lab.until("versions('ann').length == 3");
    const drawn = at(lab.world, null).rows.map(({ value }) => value?.head.slice(0, 3) ?? null);
    expect(drawn).toEqual([null, 'xxx', null]);
  });

  test('its marks and the slider', () => {
    const { marks, from, to, n } = at(world, null);
    expect(marks.map(({ word, kind }) => `${word} ${kind}`).slice(-4)).toEqual([
      '390 commit',
      '395 rollback',
      '407 commit',
      '412 lock',
    ]);
    expect([from, to, n]).toEqual([340, 414, 411]);
  });

  test.each([
    [410, '50 407 401'],
    [407, '50 407 401'],
    [406, '57 390 388'],
    [395, '57 390 388'],
    [355, '353'],
    [341, '342'],
    [412, '412'],
    [414, '412'],
  ])('a read at %i names what it finds, the commit and the start: %s', (n, found) => {
    const model = at(world, n);
    const numbers = (sentence(model) ?? '').match(/\d+/g);
    expect(new Set(numbers)).toEqual(new Set([`${n}`, ...found.split(' ')]));
    expect(model.read?.blocked).toBe(n >= 412);
    if (n < 412) expect(model.read?.lock).toMatch(new RegExp(`^Lock 412 .*${n}.* does not block`));
  });

  test('a lock that a reader has pushed does not block what reads before its commit', () => {
    const fixture = mvccFixture();
    const pushed = fixture.records.findLast(({ event }) => event.type === 'mvcc/lock-written');
    if (pushed?.event.type !== 'mvcc/lock-written') throw new Error('no lock');
    fixture.tell('s1', { ...pushed.event, minCommitTs: nth(416) });
    const { read } = at(worldOf(fixture), 414);
    expect(read?.blocked).toBe(false);
    expect(read?.answer).toBe('A read at 414 finds 50.');
    expect(read?.lock).toContain('after 414');
  });

  test('the primary is named where it is another key', () => {
    expect(at(world, null).primary).toBeNull();
    expect(at(worldOf(mvccFixture('joe')), null).primary).toBe('joe');
  });

  test('a key that was never written says so', () => {
    expect(at(world, null, 'zoe')).toMatchObject({
      under: expect.stringMatching(/^zoe has no version/) as string,
      rows: [],
      read: null,
    });
  });

  test('another store shows what it has applied itself', () => {
    const fixture = mvccFixture();
    fixture.tell('s1', { type: 'mvcc/lock-removed', region: 1, key: 'ann' });
    const after = worldOf(fixture);
    expect(at(after, null).rows[0]?.lock).toBeNull();
    expect(mvccModel(after, { key: 'ann', store: 's2', n: null }).rows[0]?.lock).not.toBeNull();
    const keys = [{ key: 'ann', locked: false, value: '50' }];
    expect(txnKeys(after)).toEqual(keys);
    expect([txnKeys(after, 1), txnKeys(after, 2)]).toEqual([keys, []]);
  });
});

test('versions of a store go with its disk, a keyframe goes on', () => {
  const fixture = mvccFixture();
  const world = worldOf(fixture);
  const copy = keepWorld(world);
  fixture.tell('world', { type: 'node/destroyed', node: 's2' });
  const last = fixture.records.at(-1);
  if (last === undefined) throw new Error('no record');
  foldRecord(world, last);
  foldRecord(copy, last);
  expect(equalPlain(copy, world)).toBe(true);
  expect(Object.keys(world.transactions.versions)).toEqual(['s1', 's3']);
});

test('a snapshot brings a store what the others have', () => {
  const fixture = mvccFixture();
  fixture.tell('world', { type: 'node/destroyed', node: 's2' });
  const to = must(fixture.regions.get(1), 'Region 1');
  const place = { region: 1, index: 500, term: 5 };
  fixture.tell('s1', { type: 'raftstore/snapshot-generated', ...place, to: 0, keys: 0, bytes: 0 });
  const installed = { ...place, to, state: 0 };
  fixture.tell('s2', { type: 'raftstore/snapshot-installed', ...installed });
  const { versions } = worldOf(fixture).transactions;
  expect(versions['s2']).toEqual(versions['s1']);
  expect(versions['s2']).not.toBe(versions['s1']);
});

test('what is kept is bounded, and says what it has dropped', () => {
  const fixture = mvccFixture();
  for (let n = 0; n < 60; n++) {
    const key = `k${n}`;
    for (let version = 0; version < (n === 59 ? 60 : 1); version++)
      fixture.tell('s1', putOf(key, [nth(301) + 2 * version, nth(300) + 2 * version], 'v'));
  }
  const model = at(worldOf(fixture), null, 'k59');
  expect(model.rows).toHaveLength(12);
  expect(model.more).toBe(48);
});
