// Tests that the question button in the timeline's Writes row does not cover the write that it asks about.

import { expect, test } from 'vitest';
import { overlaps } from '../../drawing/geometry.ts';
import { Placer } from '../../drawing/placer.ts';
import { boxOver, type TimelineLayout } from './timeline-layout.ts';
import type { WriteBar } from './writes-model.ts';
import { placeQuestion } from './writes-row.tsx';

test.each([0, 400, 850, 930])(
  'in a full row, the question leaves its write at %i visible',
  (from) => {
    const layout = { x: (at: number) => at, left: 0, right: 1000 } as TimelineLayout;
    const bar = { startedAt: from, endedAt: from + 60, ending: 'done' } as WriteBar;
    const row = boxOver({ from: 0, to: 1000 });
    const place = placeQuestion(bar, new Placer(row, [row]), row, { layout, phone: false });
    expect(overlaps(place, boxOver({ from, to: from + 60 }))).toBe(false);
  },
);
