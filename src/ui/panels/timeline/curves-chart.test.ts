// Tests the timeline's throughput and latency curves, and their labels.

import { expect, test } from 'vitest';
import type { MoveMark } from '../../../projections/state/timeline.ts';
import type { TrafficSecond } from '../../../projections/state/traffic.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { secondBefore } from '../../../projections/topics/traffic/second-before.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { timelineWindow } from '../../state/selection/timeline-window.ts';
import { layoutTimeline } from './timeline-layout.ts';
import { timelineModel } from './timeline-model.ts';
import { hasCurves } from './use-curves.ts';
import { curveLabels, moveLabels } from './curve-labels.ts';
import { curvePaths, curveRows, curvesSpan, demandLabel } from './curves-model.ts';

const layout = layoutTimeline({ from: 0, to: 60e6 }, { width: 600, left: 0, rightMargin: 0 });

function secondOf(second: number, done: number, median: number | null): TrafficSecond {
  return { second, wanted: 100, done, failed: 0, median, p99: median, slowest: null };
}

function worldOf(from: number, count: number): World {
  const world = newWorld();
  const seconds = Array.from({ length: count }, (_, i) => secondOf(from + i, 1, 1));
  return { ...world, traffic: { ...world.traffic, seconds } };
}

test('an outage has no latency curve, and a pause in the load has no curve at all', () => {
  const rows = { ...curveRows(170), done: { top: 0, foot: 100 }, time: { top: 100, foot: 200 } };
  const seconds = [secondOf(1, 50, 5e5), secondOf(2, 0, null), secondOf(5, 100, 1e6)];
  expect(curvePaths(seconds, layout, rows)).toMatchObject({
    done: 'M10.0 50H20.0V100H30.0M50.0 0H60.0',
    wanted: 'M10.0 0H20.0V0H30.0M50.0 0H60.0',
    median: 'M10.0 150H20.0M50.0 100H60.0',
  });
});

test.each([4, 1000])('a load from %i s on keeps at least its last minute in view', (from) => {
  for (let age = 0; age < 400; age++) {
    const now = (from + age) * 1e6;
    const window = timelineWindow(now, curvesSpan(worldOf(from, age), now, true));
    expect(window.from).toBeLessThanOrEqual(Math.max(from * 1e6, now - 60e6));
  }
});

test('the figures are those of the last whole second, and end with the load', () => {
  const seconds = [4.9e6, 5e6, 7.5e6, 20e6].map((at) => secondBefore(worldOf(4, 5), at)?.second);
  expect(seconds).toEqual([undefined, 4, 6, undefined]);
});

test('labels say what changed, and the curves outlast the load until a request', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait 4s', 'load uniform 2/s', 'wait 1s']);
  expect(hasCurves(lab.world, 0)).toBe(false);
  const options = ['2/s', '4/s', '4/s --keys growing', '3/s --reads 100 --keys growing'];
  await runAll(
    lab,
    options.flatMap((each) => [`load traffic ${each}`, 'wait 1s']),
  );
  await runAll(lab, ['join s4', 'join s5', 'wait 200ms', 'join s6', 'load stop', 'wait 2s']);
  const { commands } = timelineModel(lab.world, layout, { region: null, showsTerms: false });
  expect(curveLabels(lab.world, commands.slice(1, -1)).map(({ text }) => text)).toEqual([
    '2/s',
    '4/s',
    'growing keys',
    '3/s, reads',
    '+3 stores',
  ]);
  expect([0, 11e6].map((from) => hasCurves(lab.world, from))).toEqual([true, false]);
  await runAll(lab, ['put a 1']);
  expect(hasCurves(lab.world, 0)).toBe(false);
});

test('the label of the wanted requests keeps its number at the right edge', () => {
  const labelAt = (second: number) => demandLabel(secondOf(second, 50, 1), layout);
  expect(labelAt(10)).toEqual({ words: '100 wanted', x: 126, isAfter: true });
  expect(labelAt(55)).toEqual({ words: '100 wanted', x: 554, isAfter: false });
});

test('PD’s moves share a label when they are close, and shorten it where it has no room', () => {
  const moves = [20, 21, 25, 50].map(
    (at) => ({ at: at * 1e6, part: 'leader', to: 's2' }) as MoveMark,
  );
  expect(
    moveLabels(moves, layout, curveRows(170).time, () => []).map(({ shown }) => shown),
  ).toEqual(['PD: 2 moves', 'PD', 'PD: lead to S2']);
});

test('a move’s label keeps clear of the latency curve', () => {
  const rows = { ...curveRows(100), time: { top: 68, foot: 94 } };
  const move = { at: 30e6, part: 'leader', to: 's2' } as MoveMark;
  const labelOver = (median: (second: number) => number) => {
    const seconds = Array.from({ length: 40 }, (_, i) => secondOf(i, 1, median(i)));
    return moveLabels(
      [move],
      layout,
      rows.time,
      curvePaths(seconds, layout, rows).medianBetween,
    )[0];
  };
  expect(labelOver(() => 1e6)).toMatchObject({ y: 91, shown: 'PD: lead to S2' });
  expect(labelOver(() => 1e5)).toMatchObject({ y: 73, shown: 'PD: lead to S2' });
  expect(labelOver((i) => (i < 25 ? 1e5 : 1e6))).toMatchObject({ y: 91, shown: 'PD' });
});
