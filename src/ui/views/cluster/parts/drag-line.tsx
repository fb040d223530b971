// Draws the line from the start of a drag to the pointer, with a label that says what dropping there would do.

import type { ReactNode } from 'react';
import type { Segment } from '../../../drawing/geometry.ts';
import { clamp } from '../layout/layout.ts';
import { pathOf } from '../layout/routes.ts';

export interface Drag extends Segment {
  readonly words: string;
  readonly tone: 'plain' | 'replication' | 'fault';
}

interface Props {
  readonly drag: Drag;
  readonly width: number;
}

const DROP_WIDTH = 280;

export function DragLine({ drag: { from, to, tone, words }, width }: Props): ReactNode {
  const left = clamp(0, to.x - DROP_WIDTH / 2, width - DROP_WIDTH);
  return (
    <div className="cluster-drag" data-tone={tone}>
      <svg className="cluster-layer" aria-hidden="true">
        <path d={pathOf([from, to])} />
        <circle cx={to.x} cy={to.y} r={6} />
      </svg>
      <p role="status" style={{ left, top: to.y - 32, width: DROP_WIDTH }}>
        {words}
      </p>
    </div>
  );
}
