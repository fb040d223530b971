// Tests the timeline's model: the bands that show who leads, and the marks for elections, splits and commands.

import { describe, expect, test } from 'vitest';
import { commandMark } from '../../../projections/topics/commands/command-words.ts';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { splitFixture } from '../../../testing/fixtures/cluster-fixtures.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';
import { layoutTimeline } from './timeline-layout.ts';
import { borderWords, markAt, timelineModel } from './timeline-model.ts';

const layoutFrom = (from: number) =>
  layoutTimeline({ from, to: from + 16_000_000 }, { width: 1040, left: 100, rightMargin: 40 });
const layout = layoutFrom(0);

describe('the timeline of one Region whose leader is killed', () => {
  const world = worldOf(ringFixture());
  const subject = { region: 1, showsTerms: true };
  const model = timelineModel(world, layout, subject);

  test('the bands show no leader, then S1, and then no leader again', () => {
    expect(model.bands.map((band) => [band.kind, band.texts[0], band.to])).toEqual([
      ['before', 'no leader yet', 1_723_760],
      ['led', 'S1, term 6', 12_528_578],
      ['nobody', 'no leader', null],
    ]);
    expect(timelineModel(world, layout, { region: 1, showsTerms: false }).bands[1]?.texts).toEqual([
      'S1',
    ]);
  });

  test('the timeline of all Regions keeps the time without a leader', () => {
    const { bands } = timelineModel(world, layout, { ...subject, region: null });
    expect(bands).toMatchObject([{ kind: 'nobody', from: 12_528_578, to: null }]);
  });

  test('one campaign is open, and a store was killed', () => {
    expect(model.campaigns).toMatchObject([{ store: 's2' }]);
    expect(model.commands.at(-1)).toMatchObject({ at: 12_528_578, kind: 'fault', text: 'kill S1' });
  });

  test('what lies outside the window is left out', () => {
    const late = timelineModel(world, layoutFrom(13_000_000), subject);
    expect(late.commands).toEqual([]);
    expect(late.bands.map((band) => band.kind)).toEqual(['nobody']);
  });

  test('commands are classified as faults, repairs or requests', () => {
    expect(commandMark({ type: 'heal', node: null }).kind).toBe('mend');
    expect(commandMark({ type: 'loss', a: 's1', b: 's2', perMillion: 0 }).kind).toBe('mend');
    expect(commandMark({ type: 'isolate', node: 's1' })).toEqual({
      text: 'cut off S1',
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
  const modelOf = (region: number | null) =>
    timelineModel(world, layout, { region, showsTerms: false });

  test('for all Regions, it counts elections per bucket and shows no leaders', () => {
    const model = modelOf(null);
    expect([model.bands, model.campaigns]).toMatchObject([[{ kind: 'nobody' }], []]);
    // The three new Regions hold their elections at 2.5 s.
    expect(markAt(model, layout, 2_500_000)).toBe('3 elections');
    const { at = 0 } = world.timeline.splits.at(-1) ?? {};
    expect(markAt(model, layout, at)).toBe('R1001 split at b');
  });

  test('for one Region, it shows its own splits and no band from before it existed', () => {
    expect(modelOf(1013).splits.map(borderWords)).toEqual(['R1001 split at b']);
    expect(modelOf(1005).splits.map(borderWords)).toEqual(['R1 split at h']);
    expect(modelOf(1005).elections).toBeNull();
    expect(modelOf(1005).bands[0]?.from).toBe(modelOf(1005).splits[0]?.at);
  });
});
