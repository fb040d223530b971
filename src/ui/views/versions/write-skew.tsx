// A write skew in Versions: two arrows that cross, each from what a transaction read to what it wrote.

import type { ReactNode } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { Axis } from './versions-layout.ts';
import type { SkewMark } from './worth-a-look.ts';

interface Props {
  readonly pair: readonly [SkewMark, SkewMark];
  readonly axis: Axis;
  /** The top of a key's bar; null: its row is hidden. */
  readonly topOf: (key: Bytes) => number | null;
}

export function WriteSkew({ pair, axis, topOf }: Props): ReactNode {
  const arrows = pair.flatMap(({ id, from, to }) => {
    const top = topOf(from.key);
    const end = topOf(to.key);
    const x = axis.x(from.at);
    if (top === null || end === null || x < axis.left || x > axis.right) return [];
    return { id, x, y: top + axis.bar / 2, dx: axis.x(to.at) - x, dy: end - top };
  });
  const [first, second] = arrows;
  if (first === undefined || second === undefined) return null;
  return (
    <svg className="chronicle-skew" aria-hidden="true">
      <text x={Math.min(first.x, second.x) - 4} y={Math.min(first.y, second.y) + axis.row / 2 + 4}>
        {t('write skew')}
      </text>
      {arrows.map(({ id, x, y, dx, dy }) => (
        <g
          key={id}
          transform={`translate(${x} ${y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`}
        >
          <path d={`M0 0H${Math.hypot(dx, dy) - 11}v-3l7 3l-7 3v-3`} />
          <circle r={4.5} />
        </g>
      ))}
    </svg>
  );
}
