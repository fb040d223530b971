import { describe, expect, test } from 'vitest';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { splitFixture } from '../../../testing/fixtures/weave-fixtures.ts';
import { markAt, timelineModel } from './timeline-model.ts';
import { commandMark } from '../../../projections/commands/all.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

describe('the timeline of the first picture', () => {
  const world = worldOf(ringFixture());
  const model = timelineModel(world, 1, { from: 0, to: 16_000_000 });

  test('nobody, then S1, then nobody', () => {
    expect(model.bands.map((band) => [band.kind, band.text, band.to])).toEqual([
      ['before', 'no leader yet', 1_723_760],
      ['led', 'term 6, leader S1', 12_528_578],
      ['nobody', 'no leader', null],
    ]);
  });

  test('one campaign was won, one is open; a write waits; a store was killed', () => {
    expect(model.campaigns.map((mark) => mark.won)).toEqual([true, false]);
    expect(model.writes.at(-1)).toMatchObject({ outcome: null });
    expect(model.commands.at(-1)).toMatchObject({
      at: 12_528_578,
      text: 'kill S1',
      kind: 'fault',
    });
  });

  test('what lies outside the window is left out', () => {
    const late = timelineModel(world, 1, { from: 13_000_000, to: 29_000_000 });
    expect(late.commands).toEqual([]);
    expect(late.bands.map((band) => band.kind)).toEqual(['nobody']);
  });

  test('breaking, mending and asking are told apart', () => {
    expect(commandMark({ type: 'heal', node: null }).kind).toBe('mend');
    expect(commandMark({ type: 'loss', a: 's1', b: 's2', perMillion: 0 }).kind).toBe('mend');
    expect(commandMark({ type: 'isolate', node: 's1' })).toEqual({
      text: 'isolate S1',
      kind: 'fault',
    });
    expect(
      commandMark({
        type: 'load',
        client: 'c1',
        load: { kind: 'hot', rate: 20, duration: null },
      }),
    ).toEqual({ text: 'load hot', kind: 'asked' });
    expect(
      commandMark({ type: 'pd', request: { type: 'transfer-leader', region: 5, store: 2 } }),
    ).toEqual({ text: 'R5 lead to S2', kind: 'asked' });
  });
});

const { records } = await splitFixture();

describe('the timeline of many Regions', () => {
  const world = worldOf({ records });
  const window = { from: 0, to: 16_000_000 };

  test('of all: elections by bucket, and no terms', () => {
    const model = timelineModel(world, 3, window, true);
    expect(model.bands).toEqual([]);
    expect(model.campaigns).toEqual([]);
    const { bars } = model;
    if (bars === null) throw new Error('no bars');
    const filled = bars.elections.flatMap((count, i) => (count > 0 ? [[i, count]] : []));
    // Three new Regions elect at 2.5 s.
    expect(bars.bucket).toBe(160_000);
    expect(filled).toContainEqual([15, 3]);
    expect(markAt(model, 2_500_000)).toBe(': 3 candidacies');
    const { at = 0 } = world.timeline.splits.at(-1) ?? {};
    expect(markAt(model, at)).toBe(': R1001 splits at b');
  });

  test('of one: its own splits', () => {
    const textsOf = (region: number) =>
      timelineModel(world, region, window).splits.map(({ text }) => text);
    expect(textsOf(1013)).toEqual(['R1001 splits at b']);
    expect(textsOf(1005)).toEqual(['R1 splits at h']);
    expect(timelineModel(world, 1005, window).bars).toBeNull();
  });
});
