// Tests the event categories, and running the cluster until the next event of a category.

import { expect, test } from 'vitest';
import {
  expressionFor,
  categoryOf,
  EVENT_CATEGORIES,
  type EventCategory,
} from './event-category.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';

async function labOf(): Promise<{ lab: ClusterLab; records: JournalRecord[] }> {
  const records: JournalRecord[] = [];
  const lab = await startInMemory({ seed: 7, onRecords: (batch) => records.push(...batch) });
  return { lab, records };
}

const ALL: readonly EventCategory[] = EVENT_CATEGORIES.map(({ id }) => id);

test.each([
  ['election', ['wait 100ms']],
  ['commit', ['put a 1']],
  ['refusal', ['put a 1']],
  ['answer', ['put a 1']],
  ['any of them', ['put a 1']],
] as const)('running until the next %s stops right after it', async (word, lines) => {
  const kinds = word === 'any of them' ? ALL : ALL.filter((kind) => kind === word);
  const { lab, records } = await labOf();
  for (const line of lines) await lab.run(line);
  for (let round = 0; round < 3; round++) {
    const from = records.length;
    const answer = await lab.until(expressionFor(kinds, from), { within: '20s' });
    const met = records.slice(from).filter(({ event }) => {
      const kind = categoryOf(event);
      return kind !== null && kinds.includes(kind);
    });
    if (!answer.met) {
      expect(answer.why).toMatch(/within 20\.0\ss/);
      expect(met).toEqual([]);
      return;
    }
    // The run stops after a whole simulation step, so there may be several matches, all at the same instant.
    expect(met.length).toBeGreaterThan(0);
    const input = records.at(-1)?.at;
    expect(met.every(({ at }) => at === input)).toBe(true);
  }
});

test('every category has a condition, and no event is in two categories', () => {
  const types = EVENT_CATEGORIES.flatMap(({ sources }) => sources.map(({ type }) => type));
  expect(new Set(types).size).toBe(types.length);
  expect(ALL.every((kind) => expressionFor([kind], 0) !== '')).toBe(true);
});
