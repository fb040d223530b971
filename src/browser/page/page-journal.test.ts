// Tests the page's copy of the journal, and how it notifies listeners.
import { expect, test } from 'vitest';
import type { JournalRecord } from '../../sim/record.ts';
import { RECORDS_KEPT } from '../protocol/session-types.ts';
import { PageJournal } from './page-journal.ts';

const records = (from: number, count: number): JournalRecord[] =>
  Array.from({ length: count }, (_, i) => ({
    n: from + i,
    at: from + i,
    id: { node: 'world', n: from + i },
    cause: null,
    event: { type: 'node/paused', node: 's1' },
  }));

function listener() {
  const heard: string[] = [];
  return {
    heard,
    reset: () => void heard.push('reset'),
    records: (batch: readonly JournalRecord[], reached: number) =>
      void heard.push(`${batch[0]?.n ?? '-'}+${batch.length}@${reached}`),
  };
}

test('a late listener gets all earlier records first, and then each new batch', () => {
  const journal = new PageJournal();
  journal.append(records(0, 3), 30);
  const late = listener();
  const end = journal.listen(late);
  journal.append(records(3, 2), 50);
  journal.append([], 60);
  end();
  journal.append(records(5, 1), 70);
  expect(late.heard).toEqual(['reset', '0+3@30', '3+2@50', '-+0@60']);
  expect(journal.reached).toBe(70);
});

test('switching histories resets the journal', () => {
  const journal = new PageJournal();
  journal.append(records(0, 3), 30);
  const early = listener();
  journal.listen(early);
  journal.reset();
  journal.append(records(0, 1), 5);
  expect(early.heard.slice(2)).toEqual(['reset', '0+1@5']);
  const late = listener();
  journal.listen(late);
  expect(late.heard).toEqual(['reset', '0+1@5']);
});

test('only the newest records are kept', () => {
  const journal = new PageJournal();
  const step = 10_000;
  for (let from = 0; from < RECORDS_KEPT * 1.5; from += step)
    journal.append(records(from, step), from);
  const late = listener();
  journal.listen(late);
  const [first = '', count = ''] = (late.heard[1] ?? '').split(/[+@]/);
  expect(Number(count)).toBe(RECORDS_KEPT);
  expect(Number(first)).toBe(RECORDS_KEPT * 0.5);
});

test('large records are kept by their size, also among the older ones', () => {
  const journal = new PageJournal();
  const event = { type: 'node/paused', node: 'x'.repeat(2 ** 20) } as const;
  for (const record of records(0, 1000)) journal.append([{ ...record, event }], record.at);
  expect(journal.kept.length).toBeGreaterThan(190);
  expect(journal.kept.length).toBeLessThan(230);
  expect(journal.kept.at(-1)?.n).toBe(999);
  expect([...journal.older.values()].flat()).toEqual([]);
});
