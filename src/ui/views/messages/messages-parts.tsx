// The shapes of the Messages view's space-time diagram: its axis, folds (collapsed intervals), lanes, messages and marks.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { Diagram, DiagramItem } from '../../../projections/pictures/spacetime/diagram.ts';
import type { DiagramLane } from '../../../projections/pictures/spacetime/excerpt.ts';
import type { MarkShape } from '../../../projections/pictures/spacetime/marks.ts';
import { ticksOf, xAt } from '../../../projections/pictures/spacetime/time-axis.ts';
import { clock, duration, nameAmong } from '../../../projections/state/format.ts';
import type { MessageKind } from '../../../projections/state/messages.ts';
import { MIN_LABELED_FOLD, type PlacedItem, type MessagesLayout } from './messages-layout.ts';

export function Axis({ layout, diagram }: { layout: MessagesLayout; diagram: Diagram }) {
  const { axis, top, height } = layout;
  return (
    <g aria-hidden="true">
      {ticksOf(axis, 72).map((at) => (
        <g key={at} transform={`translate(${Math.round(xAt(axis, at)) + 0.5} 0)`}>
          <path className="st-tick" d={`M0 ${top}V${height}`} />
          <text className="st-note" y={14} textAnchor="middle">
            {clock(at)}
          </text>
        </g>
      ))}
      {axis.map((segment) => {
        const { from, to, left, right, folded } = segment;
        if (!folded) return null;
        const count = diagram.heartbeatsIn(segment);
        const isShort = count === 0 || height < 260;
        const time = duration(to - from);
        return (
          <g key={from} className="st-fold">
            <rect x={left} y={top} width={right - left} height={height - top} />
            <path d={`M${left} ${top}V${height}M${right} ${top}V${height}`} />
            {right - left >= MIN_LABELED_FOLD && (
              <text
                className="st-note"
                textAnchor="middle"
                transform={`translate(${(left + right) / 2 + 4} ${(top + height) / 2}) rotate(-90)`}
              >
                {isShort
                  ? t('{time} folded', { time })
                  : t(
                      '{time} folded: {count, plural, one {# routine message} other {# routine messages}}',
                      { time, count },
                    )}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

/** Draws a node's lane. The line is interrupted in collapsed intervals (folds), to keep their labels readable. */
export function LaneLine({ lane, layout }: { lane: DiagramLane; layout: MessagesLayout }) {
  const { axis, left, laneY } = layout;
  const y = laneY.get(lane.node) ?? 0;
  const isNarrow = left < 100;
  return (
    <g aria-hidden="true" className="st-lane" data-lane={lane.node}>
      <text className="st-name" x={isNarrow ? 10 : 32} y={y + 6}>
        {nameAmong([...laneY.keys()], lane.node)}
      </text>
      {!isNarrow && (
        <text className="st-note" x={32} y={y + 22}>
          {lane.role}
        </text>
      )}
      {lane.periods.map(({ from, to, state }, i) => {
        const begins = i === 0 ? left : xAt(axis, from);
        const ends = xAt(axis, to);
        const d = axis.map((segment, k) => {
          const a = Math.max(begins, k === 0 ? left : segment.left);
          const b = Math.min(ends, segment.right);
          return segment.folded || a >= b ? '' : `M${a} ${y}H${b}`;
        });
        const look = state === 'up' && !lane.node.startsWith('s') ? 'other' : state;
        return <path key={i} data-state={look} d={d.join('')} />;
      })}
    </g>
  );
}

const CROSS = <path className="st-stroke" d="M-5.5-5.5l11 11m0-11l-11 11" />;

export const SHAPES: Readonly<Record<MarkShape, { tone: Tone; body: ReactNode }>> = {
  step: { tone: 'ink', body: <circle r={4.5} /> },
  timer: {
    tone: 'election',
    body: <path className="st-hollow" d="M-6 0a6 6 0 1 0 12 0 6 6 0 1 0-12 0M0-3.5V0h3" />,
  },
  election: { tone: 'election', body: <path d="M0-7l7 7-7 7-7-7z" /> },
  leader: { tone: 'ink', body: <path className="st-edged" d="M0-9l9 9-9 9-9-9z" /> },
  disk: {
    tone: 'replication',
    body: <rect className="st-edged" x={-5} y={-5} width={10} height={10} />,
  },
  commit: {
    tone: 'commit',
    body: (
      <>
        <circle className="st-edged" r={8} />
        <path className="st-check" d="M-3.5 0l2.5 2.5 4.5-5" />
      </>
    ),
  },
  wait: { tone: 'lock', body: <circle className="st-hollow" r={4.5} /> },
  fault: { tone: 'fault', body: CROSS },
  repair: { tone: 'ink', body: <path d="M-4-6l10 6-10 6z" /> },
};

type Tone = 'replication' | 'election' | 'muted' | 'lock' | 'commit' | 'fault' | 'ink';

const TONES: Readonly<Partial<Record<MessageKind, Tone>>> = {
  append: 'replication',
  'append-answer': 'replication',
  snapshot: 'replication',
  'snapshot-answer': 'replication',
  'pre-vote': 'election',
  'pre-vote-answer': 'election',
  vote: 'election',
  'vote-answer': 'election',
  'timeout-now': 'election',
  transfer: 'election',
};

export const toneOf = (item: DiagramItem): Tone =>
  item.type === 'mark' ? SHAPES[item.shape].tone : (TONES[item.kind] ?? 'muted');

export function ItemShape({ figure: { item, x1, y1, x2, y2, end } }: { figure: PlacedItem }) {
  const line = `M${x1} ${y1}L${x2} ${y2}`;
  if (item.type === 'mark')
    return item.lane === null ? (
      <path className="st-command" d={line} />
    ) : (
      <g transform={`translate(${x1} ${y1})`}>{SHAPES[item.shape].body}</g>
    );
  const angle = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
  return (
    <>
      <path className="st-line" data-kind={item.kind} d={line} />
      <g transform={`translate(${x2} ${y2})`}>
        {end === 'arrived' && <path transform={`rotate(${angle})`} d="M-1 0l-10-4v8z" />}
        {end === 'lost' && <g data-tone="fault">{CROSS}</g>}
        {end === 'open' && <circle r={3.5} />}
      </g>
    </>
  );
}
