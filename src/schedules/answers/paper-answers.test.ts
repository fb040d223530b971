// Tests the answers on paper against their definitions, and what Loom says about how it read a schedule.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { smallSchedules } from '../../testing/harness/drivers/schedules.ts';
import { permutations } from '../../testing/harness/oracles/schedule-model.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';
import { printSchedule } from '../notation/print-schedule.ts';
import { readAnySchedule, type Reading } from '../notation/read-schedule.ts';
import {
  isChange,
  isEnding,
  keysOf,
  txnsOf,
  type Schedule,
  type ScheduleStep,
} from '../notation/schedule.ts';
import { testConflicts } from './conflicts.ts';
import { answerSentence, paperAnswers } from './paper-answers.ts';
import { differenceWords, missingStepNotes, readAs, readingNotes } from './reading-notes.ts';

function readingOf(text: string, edition?: number): Reading {
  const read = readAnySchedule(text, edition);
  if (!read.ok) throw new Error(read.reason);
  return read;
}

const answersTo = (text: string) => paperAnswers(readingOf(text).written);

const covers = (step: ScheduleStep, key: string): boolean =>
  step.does === 'scan'
    ? step.from <= key && key < (step.to || '~')
    : 'key' in step && step.key === key;

/** Checks the definitions in Bernstein, Hadzilacos and Goodman's book by trying every order and every pair of steps. */
function byDefinition(schedule: Schedule) {
  const { steps } = schedule;
  const at = (txn: number, does: string): number => {
    const index = steps.findIndex((step) => step.txn === txn && step.does === does);
    return index < 0 ? Infinity : index;
  };
  const pairs = keysOf(schedule).flatMap((key) =>
    steps.flatMap((a, i) =>
      steps.flatMap((b, j) =>
        i < j && a.txn !== b.txn && covers(a, key) && covers(b, key) ? { key, a, i, b, j } : [],
      ),
    ),
  );
  const committed = txnsOf(schedule).filter((txn) => at(txn, 'commit') < Infinity);
  const conflicts = pairs.filter(
    ({ a, b }) =>
      (isChange(a) || isChange(b)) && committed.includes(a.txn) && committed.includes(b.txn),
  );
  const orders = permutations(committed).filter((order) =>
    conflicts.every(({ a, b }) => order.indexOf(a.txn) < order.indexOf(b.txn)),
  );
  const readsFrom = pairs.filter(
    ({ key, a, i, b, j }) =>
      isChange(a) &&
      !isChange(b) &&
      at(a.txn, 'rollback') > j &&
      steps
        .slice(i + 1, j)
        .every((w) => !isChange(w) || w.key !== key || at(w.txn, 'rollback') < j),
  );
  const holds = {
    serializable: orders.length > 0,
    recoverable: readsFrom.every(
      ({ a, b }) => !committed.includes(b.txn) || at(a.txn, 'commit') < at(b.txn, 'commit'),
    ),
    cascadeless: readsFrom.every(({ a, j }) => at(a.txn, 'commit') < j),
    strict: pairs.every(
      ({ a, j }) => !isChange(a) || Math.min(at(a.txn, 'commit'), at(a.txn, 'rollback')) < j,
    ),
  };
  return { holds, order: orders[0] };
}

test('the four answers agree with their definitions, and quote enough steps to prove a no', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(smallSchedules, (schedule) => {
      const { written } = readingOf(printSchedule(schedule));
      const { holds, order } = byDefinition(schedule);
      const answers = paperAnswers(written);
      expect(Object.fromEntries(answers.map((each) => [each.property, each.holds]))).toEqual(holds);
      const found = testConflicts(written);
      expect(found.isSerializable ? found.order : undefined).toEqual(order);
      seen.add(Object.values(holds).join());
      for (const { property, steps } of answers.filter((each) => !each.holds)) {
        const quoted = written.filter((each) => steps.includes(each) || isEnding(each.step));
        const proof = byDefinition({ ...schedule, steps: quoted.map(({ step }) => step) });
        expect(proof.holds).toMatchObject({ [property]: false });
      }
    }),
    { numRuns: sampled(300, 2000) },
  );
  expect(seen.size).toBeGreaterThanOrEqual(6);
});

test.each([
  [
    'r1(p) w2(p=5) w1(p)',
    'Not conflict-serializable: T1 → T2 → T1 is a cycle (r1(p) before w2(p), w2(p) before w1(p)).',
  ],
  [
    'w2(p) r1(p) w3(q) a3',
    'Conflict-serializable: T2, T1 (w2(p) before r1(p)). T3 rolls back, and does not count.',
  ],
  [
    'w1(p) r2(p) c2 c1',
    'Not recoverable: T2 reads p from T1, and commits first (w1(p), r2(p), c2, c1).',
  ],
  [
    'w1(p) r2(p) a1 c2',
    'Not recoverable: T2 reads p from T1 and commits, but T1 rolls back (w1(p), r2(p), c2, a1).',
  ],
  ['w1(p) r2(p) c1 c2', 'Recoverable: Writers commit before their readers do (c1 before c2).'],
  ['w1(p) w2(p) c1 c2', 'Not strict: T2 overwrites p before T1 has ended (w1(p), w2(p), c1).'],
  ['w1(p1) r2(p0) c2 c1', 'Cascadeless: No transaction reads another’s write.'],
  ['w1(p1) r2(p0) c2 c1', 'Conflict-serializable: T2, T1 (r2(p0) before w1(p1)).'],
  [
    'l1(p) w1(p) u1(p) l2(p) w2(p) u2(p) c1 c2',
    'Cascadeless: No transaction reads another’s write.',
  ],
  [
    'sl1(p) r1(p) u1(p) xl1(q) w1(q) u1(q)',
    'Not two-phase locking: T1 locks again after an unlock (u1(p) before xl1(q)).',
  ],
  [
    'sl1(p) r1(p) xl1(q) u1(p) w1(q) u1(q)',
    'Two-phase locking: No transaction locks after its first unlock.',
  ],
])('%s: %s', (text, sentence) => {
  expect(answersTo(text).map(answerSentence)).toContain(sentence);
});

test('a cycle through twenty transactions is found at once', () => {
  const steps = Array.from({ length: 20 }, (_, i) => `r${i}(k_${i}x) w${(i + 1) % 20}(k_${i}x)`);
  expect(answersTo(steps.join(' '))[0]?.steps).toHaveLength(40);
});

test.each([
  ['Is it strict?\nr1(p) c1', 'Skipped: “Is it strict?”'],
  ['r1(p0) w1(p1) c1', 'p0 and p1 are versions of p.'],
  [
    'Is this one strict, Ann👩‍🔬? Say why it is, or is not, and👍🏽give a reason for that.\nr1(p) c1',
    'Skipped: “Is this one strict, Ann👩‍🔬…👍🏽give a reason for that.”',
  ],
  ['r1(P) w1(p) c1', 'P and p are one key, P.'],
  ['r1(p1) w1(p2) c1', 'p1 and p2 are separate keys, not versions of one.'],
  ['r1(p) w1(p=p*2) c1', 'Loom starts with p=100, because 0 could hide an anomaly.'],
  ['p=0 r1(p) w1(p=p*2) c1', 'With these start values, w1(p=p*2) changes nothing'],
  [
    'w1(p) r2(p) c2',
    'Without c1, the answer would be: not recoverable, not cascadeless, not strict.',
  ],
  ['sl1(p) r1(p) c1', 'TiKV has no shared locks for reads'],
  ['l1(p) r1(p) u1(p) c1', 'TiKV has no unlock step'],
  ['r1(p0) w1(p1) c1', 'A read in TiKV cannot name a version'],
])('%j gets the note: %s', (text, note) => {
  const reading = readingOf(text);
  expect([...readingNotes(reading), ...missingStepNotes(reading)].join(' ')).toContain(note);
});

test('a plain schedule needs no note, and any other is printed with its versions and values', () => {
  for (const text of ['r1(p0) w1(p1=5) c1', 'p=1 sl1(q) r1(p0) w1(p1=p+1 if p>0) c1'])
    expect(readAs(readingOf(text))).toBe(text);
  const reading = readingOf('w1(p) c1 r2(p) c2');
  expect([...readingNotes(reading), ...missingStepNotes(reading)]).toEqual([]);
  const answers = paperAnswers(reading.written);
  expect(differenceWords(answers, 'optimistic', true)).toBeNull();
  expect(differenceWords(answers, 'optimistic', false)).toContain('snapshot');
});
