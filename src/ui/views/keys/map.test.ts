// Tests that the key pictures draw what a client actually gets from a real cluster.

import { describe, expect, test } from 'vitest';
import { MEANINGS } from '../../../lab/dialects/meanings.ts';
import { must } from '../../../base/assert.ts';
import { bytesOf } from '../../../base/bytes.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import type { SceneSource } from '../../../scenes/scene-format.ts';
import { oneMap } from '../../../lessons/scenes/one-map.ts';
import { rangeOrHash } from '../../../lessons/scenes/range-or-hash.ts';
import {
  endedOperations,
  orderedMap,
  intervalNotation,
} from '../../../projections/topics/pd/ordered-map.ts';
import { placementOf, type KeyPlacement } from '../../../projections/topics/pd/placement.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import { runTrial, type PlacementTrial } from '../../../scenes/range-or-hash.ts';
import { layOutMap, newestScan, walkOf, type Cursor } from './map-model.ts';
import {
  seekResultOf,
  lockWords,
  newestRead,
  stayWords,
  rowsOnDiskModel,
  withSought,
} from './rows-on-disk-model.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';

async function played(source: SceneSource, steps = source.script.length): Promise<ClusterLab> {
  return (await playScene(sceneOf(source), { steps })).lab;
}

/** Runs the lines to completion, and returns the outcome of the last one. */
async function run(lab: ClusterLab, ...lines: string[]) {
  for (const line of lines) expect(await lab.run(line), line).toMatchObject({ ok: true });
  expect((await lab.until('quiet()')).met).toBe(true);
  return endedOperations(lab.world).at(-1)?.outcome;
}

const layoutOf = (lab: ClusterLab, cursor: Cursor | null) =>
  layOutMap(orderedMap(lab.world), cursor, { pitch: 30, pad: 2, gap: 4, minHeight: 60 });

const walk = (lab: ClusterLab, cursor: Cursor) =>
  must(walkOf(layoutOf(lab, cursor), cursor), 'a walk');

describe('the ordered map', () => {
  test('shows the lesson’s scan, and any Seek lands where a real scan does', async () => {
    const lab = await played(oneMap);
    const ranges = orderedMap(lab.world).regions.map(intervalNotation);
    expect(ranges).toEqual(['[−∞, eli)', '[eli, joe)', '[joe, +∞)']);
    const { start, visited, next } = walk(lab, must(newestScan(lab.world), 'a scan'));
    expect([start.key, start.entry, start.region.from]).toEqual(['fay', null, 'eli']);
    expect([...visited, next].map((row) => row?.key)).toEqual(['gus', 'ivy', 'joe', 'kim', 'max']);
    expect([...new Set(visited.map(({ region }) => region.id))]).toEqual(
      endedOperations(lab.world).at(-1)?.scanned,
    );
    for (const key of ['', 'Zoe', 'ann', 'jod', 'joe', 'joe0', 'zoe', 'zz', 'é']) {
      const drawn = walk(lab, { space: 'raw', key: bytesOf(key), count: 3 }).visited;
      const pairs = drawn.map((row) => [row.key, row.entry?.value]);
      expect(await run(lab, `scan '${key}' limit 3`), key).toMatchObject({ result: { pairs } });
    }
  });

  test('keeps raw and transactional keys apart, and leaves out what is deleted', async () => {
    const lab = await startInMemory({ dialect: MEANINGS.early.dialect });
    expect(layoutOf(lab, null).rows).toEqual([]);
    await run(lab, 'put zoe 1', 'put bob 2');
    await run(lab, 'begin', 'put ann 3', 'put bob 4', 'put cat 5', 'commit');
    await run(lab, 'begin', 'delete cat', 'commit', 'wait 3s', 'split bob --txn', 'wait 3s');
    const layout = layoutOf(lab, null);
    const rows = layout.rows.map(({ space, key, entry }) => `${space} ${key}=${entry?.value}`);
    expect(rows).toEqual(['raw bob=2', 'raw zoe=1', 'txn ann=3', 'txn bob=4']);
    expect(layout.bands.map(({ region }) => intervalNotation(region))).toEqual([
      '[−∞, txn bob)',
      '[txn bob, +∞)',
    ]);
    expect(walk(lab, { space: 'raw', key: 'c', count: 9 })).toMatchObject({
      visited: [{ key: 'zoe' }],
      next: null,
    });
  });

  test('any key can be typed', () => {
    for (const key of ['ann', '', 'a b', '\x00\n\xff', bytesOf('naïve 鍵'), '\\x41', 'a\\b'])
      expect(bytesOfPrintable(printable(key))).toBe(key);
    expect(printable(`${bytesOf('é')}\x00\xff`)).toBe('é\\x00\\xff');
  });
});

describe('versions', () => {
  const lines = (lab: ClusterLab) => {
    const { rows, safePoint } = rowsOnDiskModel(lab.world);
    return rows.map((row) =>
      [`${row.key}${row.suffix}=${row.value}`, row.removed && 'removed', stayWords(row, safePoint)]
        .filter(Boolean)
        .join(', '),
    );
  };

  test('show what garbage collection removed, and every read finds what a client gets', async () => {
    const lab = await startInMemory();
    await run(lab, 'begin', 'put ann 100', 'put bob 100', 'commit');
    for (const pair of ['ann 90', 'ann 70', 'bob 80', 'ann 40', 'ann 25'])
      await run(lab, 'begin', `put ${pair}`, 'commit');
    await run(lab, 'read ann at 10', 'gc to 8');
    expect(lines(lab)).toEqual([
      'ann @13=25',
      'ann @11=40',
      'ann @7=70, reads at 8 to 10 need it',
      'ann @5=90, removed',
      'ann @3=100, removed',
      'bob @9=80',
      'bob @3=100, a read at 8 needs it',
    ]);
    const reading = must(newestRead(lab.world), 'a read');
    expect(reading).toMatchObject({ key: 'ann', at: 10 });
    const placeAt = (at: number) => withSought(rowsOnDiskModel(lab.world).rows, { key: 'ann', at });
    expect([10, 11].map((at) => [placeAt(at).place, placeAt(at).rows.length])).toEqual([
      [2, 8],
      [1, 7],
    ]);
    for (let at = 7; at <= 13; at++) {
      const { outcome, sentence } = seekResultOf(lab.world, { key: 'ann', at });
      expect(await run(lab, `read ann at ${at}`), sentence).toMatchObject(
        outcome === 'rejected'
          ? { why: { type: 'aborted-by-gc' } }
          : { result: { pairs: [['ann', /returns (\d+)/.exec(sentence)?.[1]]] } },
      );
    }
  });

  test('a get in a transaction is drawn at that transaction’s start', async () => {
    const lab = await startInMemory();
    await run(lab, 'begin', 'put ann 1', 'commit', 'begin', 'get ann', 'commit');
    await run(lab, 'begin', 'put ann 2', 'commit');
    const reading = must(newestRead(lab.world), 'a read');
    expect(seekResultOf(lab.world, reading).sentence).toMatch(/returns 1\.$/);
  });

  test.each([
    [['begin pessimistic', 'lock bob'], 5, 'found', 'B’s lock holds no new value'],
    [
      ['kill c1 at before-primary-commit', 'move 1 ann bob'],
      4,
      'found',
      'B cannot commit at or before 4',
    ],
    [['kill c1 at before-primary-commit', 'move 1 ann bob'], 9, 'locked', 'B has not committed'],
    [['kill c1 at before-answer', 'move 1 ann bob'], 9, 'locked', 'so the read sees'],
  ])('a read explains the lock that %j leaves', async (given, at, outcome, words) => {
    const lab = await startInMemory();
    await run(lab, 'begin', 'put ann 5', 'put bob 5', 'commit');
    await run(lab, 'split bob --txn', 'wait 2s');
    await run(lab, ...given);
    const reading = { key: 'bob', at };
    expect(lines(lab)).toContain('bob=B’s lock');
    expect(seekResultOf(lab.world, reading).outcome).toBe(outcome);
    expect(lockWords(lab.world, reading)).toContain(words);
  });

  test('garbage collection removes a delete and the versions before it, and a removed long value is still shown', async () => {
    const lab = await startInMemory();
    await run(
      lab,
      'begin',
      `put bob ${'x'.repeat(300)}`,
      'commit',
      'begin',
      'delete bob',
      'commit',
    );
    const { newest } = rowsOnDiskModel(lab.world);
    expect(seekResultOf(lab.world, { key: 'bob', at: newest }).sentence).toMatch(
      /a delete, and finds nothing/,
    );
    await run(lab, `gc to ${newest}`);
    expect(lines(lab).join('; ')).toMatch(/^bob @\d+=deleted, removed; bob @\d+=x+…, removed$/);
  });
});

test('the hash lesson’s claims hold on a cluster that hashes its keys', async () => {
  const live = placementOf((await played(rangeOrHash)).world);
  const trial = {
    borders: live.regions.flatMap(({ from }) => from ?? []),
    keys: live.regions.flatMap(({ keys }) => keys),
    scan: live.scan,
    written: live.written,
  };
  const tried = async (changes: Partial<PlacementTrial>) => {
    const answer = await runTrial({ ...trial, by: 'hash', ...changes });
    if (!answer.ok) throw new Error(answer.reason);
    return answer.placement;
  };
  const summary = ({ regions, found }: KeyPlacement) => [
    ...regions.map(
      ({ keys, asked, written }) => `${keys.join(' ')}${asked ? ', asked' : ''}, ${written.length}`,
    ),
    found.join(' '),
  ];
  expect(summary(live)).toEqual([
    'ann bob dan, 0',
    'eve gus ivy, 0',
    'joe kim max, asked, 0',
    'pam tom zoe, 12',
    'joe kim max',
  ]);
  expect(summary(await tried({ by: 'range' }))).toEqual(summary(live));
  expect(summary(await tried({}))).toEqual([
    'bob kim, asked, 3',
    'ivy max pam, asked, 3',
    'eve gus, asked, 2',
    'ann dan joe tom zoe, asked, 4',
    'joe kim max',
  ]);
  expect((await tried({ scan: { from: 'max', to: '', limit: 3 } })).found).toEqual([
    'max',
    'pam',
    'tom',
  ]);
  expect((await tried({ scan: { from: 'z', to: 'a', limit: 3 } })).found).toEqual([]);
  expect(await runTrial({ ...trial, by: 'hash', borders: 'abcdefg'.split('') })).toMatchObject({
    ok: false,
  });
});
