// Tests the basic utilities: byte strings, random numbers, digests, collections and plain-data helpers.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOf, bytesOfHex, hexOf, isBytes, textOf, u64Bytes } from './bytes.ts';
import { below, between, chance, newRng } from './rng.ts';
import { digestOf, hashDigits, hashWords, newHash } from './hash.ts';
import { ofPlain } from './field-hash.ts';
import { Heap } from './heap.ts';
import { clonePlain, deepFreeze, equalPlain } from './plain.ts';
import { SortedMap } from './sorted-map.ts';
import { countWhile } from './sorted.ts';

test('text round-trips through UTF-8 bytes', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme' }), (text) => {
      expect(isBytes(bytesOf(text))).toBe(true);
      expect(textOf(bytesOf(text))).toBe(text);
    }),
  );
});

test('invalid UTF-8 bytes are escaped instead of dropped', () => {
  expect(textOf('a\xff\xc0\x80b')).toBe('a\\xff\\xc0\\x80b');
  expect(textOf('\xed\xa0\x80')).toBe('\\xed\\xa0\\x80');
});

test('bytes round-trip through hex, and invalid hex is rejected', () => {
  expect(bytesOfHex(hexOf('\x00\x7f\xff'))).toBe('\x00\x7f\xff');
  expect(bytesOfHex('0')).toBeNull();
  expect(bytesOfHex('zz')).toBeNull();
});

test('the eight-byte encoding of numbers preserves their order', async () => {
  const number = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
  await fc.assert(
    fc.property(number, number, (a, b) => {
      expect(u64Bytes(a) < u64Bytes(b)).toBe(a < b);
      expect(u64Bytes(a)).toHaveLength(8);
    }),
  );
});

test('a random stream depends only on its seed and owner', () => {
  const draw = (seed: number, owner: string) => {
    const rng = newRng(seed, owner);
    return Array.from({ length: 20 }, () => below(rng, 1_000_000));
  };
  expect(draw(7, 's1')).toEqual(draw(7, 's1'));
  expect(draw(7, 's1')).not.toEqual(draw(7, 's2'));
  expect(draw(7, 's1')).not.toEqual(draw(8, 's1'));
});

test('random numbers are uniform enough, and stay in bounds', () => {
  const rng = newRng(1, 'bounds');
  const counts = Array.from({ length: 10 }, () => 0);
  for (let i = 0; i < 20_000; i++) {
    const value = between(rng, 3, 12);
    counts[value - 3] = (counts[value - 3] ?? 0) + 1;
  }
  for (const count of counts) expect(Math.abs(count - 2000)).toBeLessThan(250);
  let hits = 0;
  for (let i = 0; i < 20_000; i++) if (chance(rng, 250_000)) hits += 1;
  expect(Math.abs(hits - 5000)).toBeLessThan(350);
});

function quickDigestOf(value: unknown): string {
  const hash = newHash();
  hashWords(hash, Int32Array.of(ofPlain(value, 'value')));
  return hashDigits(hash);
}

const DIGESTS = [digestOf, quickDigestOf];

test.each(DIGESTS)('%o depends on every value and position, but not on key order', (digestOf) => {
  expect(digestOf({ a: 1, b: [2, 'x', null, true] })).toBe(
    digestOf({ b: [2, 'x', null, true], a: 1 }),
  );
  const others = [
    { a: 1 },
    { a: '1' },
    { b: 1 },
    { a: 1, b: 2 },
    { a: 2, b: 1 },
    { a: { b: 1 } },
    { b: { a: 1 } },
    [1, 2],
    [2, 1],
    { type: 'ab' },
    { type: 'ba' },
    { a: -1 },
    { a: 2 ** 40 },
    { a: null },
    { a: [] },
    { a: {} },
    { a: false },
    [1],
    {},
  ];
  expect(new Set(others.map(digestOf)).size).toBe(others.length);
});

test.each(DIGESTS)('%o rejects anything but plain data, and reports its path', (digestOf) => {
  expect(() => digestOf({ a: { half: 0.5 } })).toThrow('half: 0.5 is not an integer');
  expect(() => digestOf({ a: undefined })).toThrow('a: undefined is not plain data');
});

test('a heap pops its items in order, regardless of insertion order', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(fc.integer()), (numbers) => {
      const items = numbers.map((n) => ({ at: Math.floor(n / 4), n }));
      const heap = new Heap((a, b) => a.n - b.n, items);
      const odd = heap.remove(({ n }) => n % 2 !== 0);
      expect(odd.every(({ n }) => n % 2 !== 0)).toBe(true);
      const out: number[] = [];
      for (let next = heap.pop(); next !== undefined; next = heap.pop()) out.push(next.n);
      expect(out).toEqual(numbers.filter((n) => n % 2 === 0).toSorted((a, b) => a - b));
    }),
  );
});

test('a heap that was only pushed to returns its items in order', () => {
  const heap = new Heap<{ at: number }>(() => 0);
  const times = Array.from({ length: 50 }, (_, i) => (i * 37) % 50);
  for (const at of times) heap.push({ at });
  expect(times.map(() => heap.pop()?.at)).toEqual(times.toSorted((a, b) => a - b));
});

test('a sorted map iterates in both directions, and its snapshots do not change', () => {
  const map = SortedMap.of([
    ['b', 2],
    ['a', 1],
    ['d', 4],
    ['c', 3],
  ]);
  const before = map.snapshot();
  map.set('bb', 22);
  map.delete('a');
  expect([...before.range()].map(([key]) => key)).toEqual(['a', 'b', 'c', 'd']);
  expect([...map.range('b', 'd')].map(([key]) => key)).toEqual(['b', 'bb', 'c']);
  expect([...map.reverseRange('b', 'd')].map(([key]) => key)).toEqual(['c', 'bb', 'b']);
  expect(map.deleteRange('b', 'c')).toBe(2);
  expect(map.size).toBe(2);
});

test('clones share nothing, frozen values cannot change, and equality ignores key order', () => {
  const value = { list: [{ deep: 1 }] };
  const copy = clonePlain(value);
  (copy.list[0] as { deep: number }).deep = 2;
  expect(value.list[0]?.deep).toBe(1);
  expect(() => ((deepFreeze(value).list[0] as { deep: number }).deep = 3)).toThrow(TypeError);
  expect(equalPlain({ a: 1, b: [2] }, { b: [2], a: 1 })).toBe(true);
  expect(equalPlain({ a: 1 }, { a: 1, b: null })).toBe(false);
});

test('binary search finds the right position in a sorted list', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 0, max: 20 })),
      fc.integer({ min: -1, max: 21 }),
      (list, n) => {
        const sorted = list.toSorted((a, b) => a - b);
        expect(countWhile(sorted, (each) => each <= n)).toBe(
          list.filter((each) => each <= n).length,
        );
      },
    ),
  );
});
