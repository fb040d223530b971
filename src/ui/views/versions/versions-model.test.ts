// Versions over the fixture of its picture, as the real engine plays it.

import { beforeAll, describe, expect, test } from 'vitest';
import { totalAt, transferOf } from '../../../projections/topics/bank/accounts.ts';
import { timestampAt } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import {
  CHRONICLE_CLUSTER,
  CHRONICLE_SEED,
  CHRONICLE_FIXTURE,
} from '../../../testing/fixtures/chronicle-fixture.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import type { Lab } from '../../../lab/lab.ts';
import { versionsShape, commitsIn, rowModel, type RowModel } from './versions-model.ts';
import { marksOf, worthALook } from './worth-a-look.ts';

let lab: Lab;
let world: World;
const ALL = { from: 0, to: 100 };

beforeAll(async () => {
  lab = await labOf(CHRONICLE_SEED, CHRONICLE_CLUSTER);
  await runAll(lab, CHRONICLE_FIXTURE);
  world = lab.world;
});

const row = (key: string, read: number): RowModel => rowModel(world, key, ALL, read);
const bars = (key: string): string[] =>
  row(key, 25).bars.map(
    ({ from, to, kind, value, removed }) =>
      `${from}-${to ?? ''} ${removed ? 'collected ' : kind === 'value' ? '' : `${kind} `}${value}`,
  );

describe('the versions', () => {
  test('a key has a bar from commit to commit; what was collected is marked, a delete too', () => {
    expect(bars('ann')).toEqual(['7-9 collected 100', '9-15 70', '15- 50']);
    expect(bars('eve')).toEqual(['7-18 100', '18-28 120', '28-30 140', '30- 110']);
    expect(bars('pens')).toEqual(['7-13 12', '13-26 9', '26- deleted deleted']);
    expect(row('ann', 25).locked).toEqual([
      { from: 14, to: 15 },
      { from: 8, to: 9 },
    ]);
    expect(row('pam', 25).lock).toMatchObject({ from: 29, by: 'L' });
  });

  test('only what is in sight is given', () => {
    expect(rowModel(world, 'eve', { from: 19, to: 27 }, 25).bars.map(({ value }) => value)).toEqual(
      ['120'],
    );
  });

  test('keys with their Regions, the range, the safe point', () => {
    const { keys, all, safePoint } = versionsShape(world);
    expect(keys).toHaveLength(12);
    expect(keys.map(({ region }) => region).slice(3, 8)).toEqual([1005, 1005, 1001, 1001, 1]);
    expect([all.from, safePoint]).toEqual([7, 12]);
  });

  test('the commits, each tied to its last key', () => {
    const commits = commitsIn(world, { from: 20, to: 30 });
    expect(commits.map(({ at, name, down }) => `${at} ${name} ${down}`)).toEqual([
      '20 G tom',
      '23 H duty/amy',
      '24 I duty/ben',
      '26 J pens',
      '28 K eve',
      '30 L eve',
    ]);
  });
});

describe('one read', () => {
  const found = (read: number): string =>
    ['ann', 'pam', 'pens', 'duty/ben']
      .map((key) => row(key, read).plate)
      .map(({ word }) => word)
      .join(' ');

  test('finds one version of each key', () => {
    expect(found(12)).toBe('70 100 12 on');
    expect(found(25)).toBe('50 100 9 off');
    expect(found(28)).toBe('50 100 – off');
  });

  test('asks the primary at an older lock, and then sees what is committed', () => {
    // L began at 29, and cannot commit before 30.
    expect(row('pam', 29).plate).toMatchObject({ kind: 'value', word: '100' });
    expect(row('pam', 30).plate).toMatchObject({ kind: 'ask', word: 'ask eve' });
    expect(row('pam', 30).plate.says).toMatch(/finds 130$/);
  });

  test('adds up to the same at every timestamp', () => {
    const sums = Array.from({ length: 21 }, (_, i) =>
      totalAt(world, timestampAt(world.transactions, i + 12) ?? 0),
    );
    expect(new Set(sums.map((total) => `${total?.accounts.length} ${total?.sum}`))).toEqual(
      new Set(['8 800']),
    );
    expect(sums[0]?.same).toBe(timestampAt(world.transactions, 11));
  });

  test('a transaction that moves money says how much, from where to where', () => {
    const { list } = world.transactions;
    const moved = (name: string) => {
      const txn = list.find((each) => each.name === name);
      return txn === undefined ? undefined : transferOf(world, txn);
    };
    expect(moved('G')).toEqual({ amount: 10, from: 'joe', to: 'tom' });
    expect(moved('L')).toEqual({ amount: 30, from: 'eve', to: 'pam' });
    expect([moved('C'), moved('H'), moved('first')]).toEqual([null, null, null]);
    // What A read was collected.
    expect(moved('A')).toBeNull();
  });

  test('`read at 25` answers in the console, and leads the page to Versions', async () => {
    const answer = await lab.run('read at 25');
    expect(answer).toMatchObject({ ok: true, kind: 'text', look: { type: 'snapshot' } });
    const text = answer.ok && answer.kind === 'text' ? answer.text : '';
    expect(text).toMatch(/^A read at 25 finds 12 keys:\nann = 50\nbob = 130\n/);
    expect(await lab.run('read at 999')).toMatchObject({ ok: false, from: 8 });
  });
});

test('what is worth a look', () => {
  expect(worthALook(world).map(({ title, text }) => `${title}. ${text}`)).toEqual([
    'Write conflict on joe. E began at 16, and F changed joe at 18. E would have overwritten that change unseen, so it failed.',
    'Write skew on duty/amy and duty/ben. H read duty/ben and changed duty/amy; I read duty/amy and changed duty/ben. Neither saw the other’s change. Snapshot isolation allows this.',
    'pam is still locked by L. L committed eve at 30, then its client died. The next read of pam asks eve and finishes L.',
    'Garbage collection up to 12. Each key keeps one version from before that. Older reads are refused.',
  ]);
  const { conflicts, skews } = marksOf(world);
  expect(conflicts).toMatchObject([{ name: 'E', key: 'joe', from: 16, to: 18 }]);
  expect(skews[0]?.map(({ from, to }) => `${from.at} ${from.key} ${to.at} ${to.key}`)).toEqual([
    '21 duty/ben 23 duty/amy',
    '22 duty/amy 24 duty/ben',
  ]);
});
