// A pill-shaped label for a message or a line, centered on its origin.

import type { ReactNode } from 'react';
import { angleOf } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import { LABEL_HEIGHT } from '../layout/layout.ts';
import { labelWidth } from '../layout/routes.ts';

interface Props {
  readonly words: string;
  /** The path of a labeled message. If given, the label includes an arrow that shows its direction. */
  readonly lane?: Lane | undefined;
}

export function Pill({ words, lane }: Props): ReactNode {
  const width = labelWidth(words, lane !== undefined);
  const half = LABEL_HEIGHT / 2;
  const segment = lane && { from: pointOn(lane, 0), to: pointOn(lane, 1) };
  const side = segment === undefined ? 0 : segment.to.x < segment.from.x ? -1 : 1;
  return (
    <g className="pill">
      <rect x={-width / 2} y={-half} width={width} height={LABEL_HEIGHT} rx={half} />
      <text x={-7 * side} y={5}>
        {words}
      </text>
      {segment && (
        <path
          d="M-5 0H5M1-4L5 0L1 4"
          transform={`translate(${side * (width / 2 - half)}) rotate(${angleOf(segment)})`}
        />
      )}
    </g>
  );
}
