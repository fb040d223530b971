// Tests the bounded buffer of recent journal records, and the cost of conditions that search it.

import { expect, test } from 'vitest';
import { parseExpression } from '../../base/expression-parser.ts';
import { evaluate } from '../../base/expression-interpreter.ts';
import { mistakeWords } from '../../projections/topics/wording/expression-mistake-words.ts';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import { newWorld } from '../../projections/state/world.ts';
import { JournalTail } from './journal-tail.ts';
import { vocabularyOf } from './vocabulary.ts';

const record = (n: number): JournalRecord => ({
  n,
  at: n * 1000,
  id: { node: 's1', n },
  cause: null,
  event:
    n % 100 === 0
      ? { type: 'node/paused', node: 's1' }
      : { type: 'disk/durable', queue: 'raft', write: n },
});

function tailOf(count: number): JournalTail {
  const tail = new JournalTail();
  for (let n = 0; n < count; n++) tail.take(record(n));
  return tail;
}

function evaluatorFor(tail: JournalTail, text: string) {
  const vocabulary = vocabularyOf({ world: newWorld(), journal: tail, now: () => 0 });
  const parsed = parseExpression(text, vocabulary);
  if (!parsed.ok) throw new Error(mistakeWords(parsed.problem.mistake));
  return () => evaluate(parsed.expression, vocabulary);
}

test('the newest records are kept, rare types are kept longer, and all records are counted', () => {
  const tail = tailOf(200_000);
  expect(tail.total).toBe(200_000);
  expect(tail.first).toBeGreaterThan(130_000);
  expect(tail.since(199_990).map(({ n }) => n)).toEqual(
    Array.from({ length: 10 }, (_, i) => 199_990 + i),
  );
  expect(tail.since(0)[0]?.n).toBe(tail.first);
  expect(tail.matches('node/paused', null)).toMatchObject({
    count: 2000,
    first: { n: 0 },
    last: { n: 199_900 },
  });
  expect(tail.matches('disk/durable', null).count).toBe(198_000);
  expect(tail.matches('node/killed', null)).toEqual({ count: 0, first: null, last: null });
});

test('evaluating a condition again scans only the new records', () => {
  const tail = tailOf(1000);
  const ask = evaluatorFor(tail, "count('disk/durable', e => e.write >= 500)");
  expect(ask()).toEqual({ ok: true, value: 495 });
  for (let n = 1000; n < 40_000; n++) {
    tail.take(record(n));
    // The condition stays within its evaluation budget if it is evaluated regularly as records arrive.
    if (n % 500 === 0) expect(ask().ok).toBe(true);
  }
  expect(ask()).toEqual({ ok: true, value: 495 + 38_610 });
});

test('a condition’s first evaluation succeeds however many records exist', () => {
  expect(
    evaluatorFor(
      tailOf(30_000),
      "seen('disk/durable', e => e.write == 29999 && e.queue == 'raft')",
    )(),
  ).toEqual({
    ok: true,
    value: true,
  });
});

test('a condition that would rescan everything each time ends within its budget', () => {
  const ask = evaluatorFor(tailOf(20_000), "count('disk/durable', e => e.t > now)");
  expect(ask()).toMatchObject({ ok: false });
});

test('the tail stays within one size limit and keeps rare records, however many types are frequent', () => {
  const tail = new JournalTail();
  const id = { node: 's1', n: 0 };
  const take = (type: string) =>
    tail.take({ n: tail.total, at: 0, id, cause: null, event: { type } as LoomEvent });
  take('rare');
  for (let i = 0; i < 400_000; i++) take(`often ${i % 40}`);

  const kept = tail.types().flatMap((type) => tail.ofType(type));
  expect(kept.length).toBeLessThanOrEqual(150_000);
  expect(tail.ofType('rare')).toHaveLength(1);
  expect(tail.ofType('often 0').length).toBeGreaterThan(3000);
  expect(tail.matches('often 39', null)).toMatchObject({ count: 10_000, last: { n: 400_000 } });
});

test('large records are kept by their size, and do not push out the small ones', () => {
  const tail = tailOf(1000);
  const event = { type: 'node/resumed', node: 'x'.repeat(2 ** 20) } as const;
  for (let n = 1000; n < 2000; n++) tail.take({ ...record(n), event });
  expect(tail.since(0).length).toBeLessThan(65);
  expect(tail.ofType('node/resumed').length).toBeLessThan(150);
  expect(tail.ofType('node/paused')).toHaveLength(10);
});
