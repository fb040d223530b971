// Tests the event log's filters and columns.

import { describe, expect, test } from 'vitest';
import { listRecord, newEventList } from '../../projections/explanations/events/event-list.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { newWorld } from '../../projections/state/world.ts';
import { lineText, type ListLine } from '../../projections/topics/wording/line.ts';
import { recorded } from '../../testing/harness/drivers/lab-of.ts';
import { logColumnsOf, EVERYTHING, filtered, marksOf, regionBefore } from './log-rows.ts';

const line = (n: number, rest: Partial<ListLine> = {}): ListLine => ({
  n,
  lastN: n,
  at: n * 1000,
  glyph: 'append',
  family: 'replication',
  parts: [{ text: `S1 sends ${n} to S2`, tone: 'plain' }],
  nodes: ['s1', 's2'],
  region: 1,
  index: n,
  op: null,
  namesRegion: false,
  act: null,
  ...rest,
});

describe('the event log', () => {
  const lines = [
    line(1),
    line(2, { family: 'clients', nodes: ['c1'], region: null }),
    line(3, { nodes: ['s3'], region: 2 }),
  ];

  test('returns the same list if no filter is set', () => {
    expect(filtered(lines, EVERYTHING)).toBe(lines);
    expect(filtered(lines, { ...EVERYTHING, text: '  ' })).toBe(lines);
  });

  test('names a Region once, either before the text or in it', () => {
    expect(regionBefore(line(4, { region: 12 }))).toBe(12);
    expect(regionBefore(line(4, { region: 12, namesRegion: true }))).toBeNull();
    expect(regionBefore(line(5, { region: null }))).toBeNull();
  });

  test('filters by kind, node, Region and text', () => {
    const numbers = (filter: Partial<typeof EVERYTHING>) =>
      filtered(lines, { ...EVERYTHING, ...filter }).map(({ n }) => n);
    expect(numbers({ families: ['clients'] })).toEqual([2]);
    expect(numbers({ families: [] })).toEqual([]);
    expect(numbers({ node: 's2' })).toEqual([1]);
    expect(numbers({ region: 2 })).toEqual([3]);
    expect(numbers({ text: 'SENDS 3' })).toEqual([3]);
    expect(numbers({ node: 's1', text: 'sends 3' })).toEqual([]);
  });

  test('orders its columns as stores, then PD, then clients', () => {
    expect(logColumnsOf(['c1', 'pd1', 's10', 's2'])).toEqual(['s2', 's10', 'pd1', 'c1']);
  });

  test('marks the node that acts, and the other nodes involved', () => {
    const columns = ['s1', 's2', 's3', 'pd1', 'c1'];
    expect(marksOf(line(1, { nodes: ['s2', 's1', 's3', 's1'] }), columns)).toEqual({
      actor: 1,
      others: [0, 2],
    });
    expect(marksOf(line(1, { nodes: [] }), columns)).toEqual({ actor: null, others: [] });
  });
});

test('a Region’s lines include what clients asked of it, and their answers', async () => {
  const raw = [3, 'split m', 5, 'put ann 1', 'put zoe 2', 7];
  const world = newWorld();
  const list = newEventList();
  for (const record of await recorded(7, {}, [...raw, 'begin', 'put x 3', 'commit', 9])) {
    listRecord(list, world, record);
    foldRecord(world, record);
  }
  const clientLinesOf = (region: number) =>
    filtered(list.lines, { ...EVERYTHING, region })
      .filter(({ nodes }) => nodes[0] === 'c1')
      .map(lineText)
      .join('; ');
  expect(clientLinesOf(1001)).toMatch(/asked to .* ann.*wrote ann/);
  expect(clientLinesOf(1001)).not.toContain('zoe');
  expect(clientLinesOf(1)).toMatch(/wrote zoe.*asked to commit.*committed/);
});
