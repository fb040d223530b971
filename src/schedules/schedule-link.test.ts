// Tests that a schedule survives a round trip through its link, and that a corrupted link is rejected.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeBody } from '../lab/recording/link-body.ts';
import { MODES } from '../sim/mark.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { readScheduleLink, SCHEDULE_MARK, scheduleFragment } from './schedule-link.ts';

const PLAN = { text: 'r1(x) w2(x)', mode: 'optimistic', edition: NEWEST_EDITION } as const;

test('a link keeps its text, mode, edition and rule', async () => {
  const plans = fc.record({
    text: fc.string({ unit: fc.oneof(fc.string({ unit: 'binary' }), fc.constant('\ud800')) }),
    mode: fc.constantFrom(...MODES),
    edition: fc.constant(NEWEST_EDITION),
    without: fc.constantFrom(undefined, 'txn/write-conflict'),
  });
  await fc.assert(
    fc.property(plans, (plan) => {
      expect(scheduleFragment(plan)).toMatch(/^#t=[\w.-]+$/);
      expect(readScheduleLink(scheduleFragment(plan))).toEqual({ ok: true, ...plan });
    }),
  );
});

test('a link that was cut short is refused', () => {
  const fragment = scheduleFragment(PLAN);
  for (let length = 0; length < fragment.length; length++)
    expect(readScheduleLink(fragment.slice(0, length)).ok).toBe(false);
});

test.each([
  { schedule: 5 },
  { mode: 'serializable' },
  { edition: '5' },
  { edition: 0 },
  { edition: 1.5 },
  { edition: NEWEST_EDITION + 1 },
  { without: 'txn/unknown' },
  { without: null },
])('a link with %j is refused', (change) => {
  const body = writeBody(JSON.stringify({ ...PLAN, schedule: PLAN.text, ...change }));
  expect(readScheduleLink(SCHEDULE_MARK + body).ok).toBe(false);
});
