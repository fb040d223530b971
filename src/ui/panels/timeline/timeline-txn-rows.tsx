// Transactions along the timeline: a bar for each phase, and the line of the commit point, from which on nothing can undo one.

import { useRef } from 'react';
import { textWidth } from '../../../language/text-width.ts';
import { useFrameAndLayout, useLive } from '../../state/cluster/live.ts';
import type { Rows, TimelineLayout } from './timeline-layout.ts';
import type { TimelineTxn } from './timeline-txns.ts';

interface RowsProps {
  readonly txns: readonly TimelineTxn[];
  readonly chosen: number | null;
  readonly layout: TimelineLayout;
  readonly rows: Rows;
  readonly labelled: boolean;
}

export function TxnRows({ txns, chosen, layout, rows, labelled }: RowsProps) {
  const height = rows.foot - rows.band;
  const pitch = height / 3;
  const commit = txns.find(({ startTs }) => startTs === chosen);
  return (
    <g className="timeline-txns">
      {txns.map((txn, i) => {
        const y = rows.band + i * pitch;
        return (
          <g key={txn.startTs}>
            <text className="timeline-txn-name" x={labelled ? 32 : 12} y={y + pitch / 2 + 3.5}>
              {txn.name.slice(0, labelled ? 11 : 4)}
            </text>
            {txn.spans.map((span) => (
              <SpanBox key={span.from} span={span} y={y} height={pitch - 2} layout={layout} />
            ))}
          </g>
        );
      })}
      {commit !== undefined && commit.committedAt !== null && (
        <path
          className="commit-line"
          d={`M${layout.x(commit.committedAt)} ${rows.marks}V${rows.foot}`}
        />
      )}
    </g>
  );
}

interface SpanProps {
  readonly span: TimelineTxn['spans'][number];
  readonly y: number;
  readonly height: number;
  readonly layout: TimelineLayout;
}

/** One that goes on ends at the playhead: its width is set once a frame. */
function SpanBox({ span, y, height, layout }: SpanProps) {
  const box = useRef<SVGRectElement>(null);
  const words = useRef<SVGTextElement>(null);
  const { source } = useLive();
  const from = layout.x(span.from);
  useFrameAndLayout(() => {
    const width = Math.max(0, layout.x(span.to ?? source.liveAt()) - from);
    box.current?.setAttribute('width', width.toFixed(1));
    const fits = width > textWidth(span.words, 12, true) + 10;
    words.current?.setAttribute('visibility', fits ? 'visible' : 'hidden');
  });
  return (
    <g className="timeline-span" data-does={span.does}>
      <rect ref={box} x={from} y={y} height={height} />
      <text ref={words} x={from + 6} y={y + height / 2 + 4.3}>
        {span.words}
      </text>
    </g>
  );
}
