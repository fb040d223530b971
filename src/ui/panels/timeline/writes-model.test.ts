// Tests how the timeline's Writes row turns writes into bars and counts.

import { expect, test } from 'vitest';
import type { WriteMark } from '../../../projections/state/timeline.ts';
import { newWorld } from '../../../projections/state/world.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { bucketOf } from './histogram.ts';
import { layoutTimeline } from './timeline-layout.ts';
import { writesModel } from './writes-model.ts';

const layout = layoutTimeline({ from: 0, to: 12e6 }, { width: 1040, left: 100, rightMargin: 40 });

function modelOf(spansMs: readonly (readonly [from: number, to: number])[]) {
  const writes = spansMs.map(([from, to], i): WriteMark => ({
    op: i + 1,
    client: 'c1',
    startedAt: from * 1000,
    endedAt: to * 1000,
    outcome: 'ok',
  }));
  const world = newWorld();
  return writesModel({ ...world, timeline: { ...world.timeline, writes } }, 11e6, layout, null);
}

test('a write without a leader waits, and is done only after the election', async () => {
  const lab = await labOf(7);
  const bars = () => writesModel(lab.world, lab.conductor.now, layout, null);
  await runAll(lab, ['wait 3s', 'kill leader', 'put a 1', 'wait 600ms']);
  expect(bars()).toMatchObject({
    bars: [{ line: 'put a 1', ending: 'waiting', endedAt: null }],
    problemOp: null,
  });
  await runAll(lab, ['wait 4s']);
  const elected = lab.world.timeline.terms[1]?.at(-1)?.leaderFrom ?? Infinity;
  expect(bars()).toMatchObject({ bars: [{ ending: 'done', lanes: 1 }], problemOp: 1 });
  expect(bars().bars[0]?.endedAt).toBeGreaterThan(elected);
});

test('only overlapping bars split the row into lanes, and a dense group shows its count', () => {
  const { bars, crowds } = modelOf([
    [1000, 1500],
    [1100, 1300],
    [3000, 3100],
    ...Array.from({ length: 5 }, (_, i) => [6000 + i, 6600] as const),
    [9000, 9100],
    [9010, 9150],
  ]);
  expect(bars.map(({ lane, lanes }) => `${lane}/${lanes}`).join(' ')).toBe(
    '0/2 1/2 0/1 0/3 1/3 2/3 0/1',
  );
  expect(crowds).toEqual([
    { at: 6e6, count: 5 },
    { at: 9e6, count: 2 },
  ]);
});

test('under load, writes are counted where they were done, and a slow one keeps its bar', () => {
  const quick = Array.from({ length: 30 }, (_, i) => [i * 100, i * 100 + 50] as const);
  const { bars, counts, problemOp } = modelOf([...quick, [5000, 9000]]);
  expect(bars.map(({ op }) => op)).toEqual([31]);
  expect(problemOp).toBe(31);
  expect([5e6, 9e6].map((at) => counts?.[bucketOf(layout, at)])).toEqual([0, 1]);
});
