// Renders the small icon before each line in the Events panel. The colors mean the same as in the picture.

import { memo } from 'react';
import type { Glyph } from '../../../projections/topics/wording/line.ts';

const ELECTION = 'var(--election)';
const REPLICATION = 'var(--replication)';
const FAULT = 'var(--fault)';
const COMMIT = 'var(--commit)';
const LOCK = 'var(--lock)';
const INK = 'var(--ink2)';
const MUTED = 'var(--muted)';

const circle = (r: number): string =>
  `M${8 - r} 8a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`;
/** A rounded rectangle, inset by `x` and `y` from the edges of the 16 by 16 icon. */
const box = (x: number, y: number): string =>
  `M${x + 1.5} ${y}H${14.5 - x}q1.5 0 1.5 1.5V${14.5 - y}q0 1.5-1.5 1.5H${x + 1.5}q-1.5 0-1.5-1.5V${y + 1.5}q0-1.5 1.5-1.5z`;

const DISC = circle(4.5);
const RING = circle(4);
const CROSS = 'M4.5 4.5l7 7M11.5 4.5l-7 7';
const PLUS = 'M8 3.5v9M3.5 8h9';
const CHECK = 'M3.5 8.5l3 3.2 6-7';
const CLOCK = `${circle(5.2)}M8 5.2V8l2 1.5`;

/** An SVG path with its color, stroke width and dash pattern. Without a width, the shape is filled. */
type Shape = readonly [d: string, color: string, width?: number, dashes?: string];

const SHAPES: Readonly<Record<Glyph, readonly Shape[]>> = {
  fault: [[CROSS, FAULT, 1.8]],
  bug: [[CROSS, FAULT, 1.8]],
  lost: [['M1.5 8h6.5M9.5 5.5l4.5 5M14 5.5l-4.5 5', FAULT, 1.6]],
  heal: [[PLUS, INK, 1.8]],
  start: [[PLUS, INK, 1.8]],
  timer: [[CLOCK, ELECTION, 1.5]],
  candidate: [[box(3.5, 4), ELECTION, 1.6, '2.6 1.8']],
  'vote-asked': [[DISC, ELECTION]],
  'pre-vote': [[RING, ELECTION, 1.7]],
  'vote-yes': [
    [RING, ELECTION, 1.7],
    [circle(1.7), ELECTION],
  ],
  'vote-no': [
    [RING, ELECTION, 1.7],
    ['M6.2 8h3.6', ELECTION, 1.8],
  ],
  leader: [['M4 14V2.5M4 3h8.5l-2 2.8 2 2.7H4', ELECTION, 1.5]],
  follower: [[box(3.8, 4.3), INK, 1.5]],
  append: [[DISC, REPLICATION]],
  'append-answer': [[RING, REPLICATION, 1.7]],
  conflict: [['M4 12L12 4', FAULT, 1.8]],
  commit: [[DISC, COMMIT]],
  client: [['M3 8h10M9.5 4.5L13 8l-3.5 3.5', REPLICATION, 1.6]],
  answer: [[CHECK, COMMIT, 1.6]],
  refused: [[CROSS, FAULT, 1.5]],
  undetermined: [['M8 3.4l4.6 4.6L8 12.6 3.4 8z', LOCK, 1.7]],
  read: [[RING, MUTED, 1.7]],
  overdue: [[CLOCK, LOCK, 1.5]],
  heartbeats: [['M3.5 8v.01M8 8v.01M12.5 8v.01', MUTED, 2]],
  pd: [[box(4.2, 4.2), MUTED, 1.6]],
};

export const GlyphMark = memo(function GlyphMark({ glyph }: { glyph: Glyph }) {
  return (
    <svg className="glyph" viewBox="0 0 16 16" aria-hidden="true">
      {SHAPES[glyph].map(([d, color, width, dashes], i) => (
        <path
          key={i}
          d={d}
          fill={width === undefined ? color : 'none'}
          stroke={width === undefined ? undefined : color}
          strokeWidth={width}
          strokeDasharray={dashes}
          strokeLinecap={dashes === undefined ? 'round' : undefined}
          strokeLinejoin="round"
        />
      ))}
    </svg>
  );
});
