// Draws a slider, with a stop for each value, for a lesson parameter (handle) that has no natural place in the figure.

import { handleSize } from '../../../drawing/handle.tsx';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { HandleRef } from './drawing.ts';
import { FigureSvg } from './primitives.tsx';

interface Props {
  readonly control: HandleRef;
  readonly width: number;
  readonly narrow: boolean;
}

/** The height of a `Track`. */
export const TRACK = 48;

export function Track({ control, width, narrow }: Props) {
  const widest = Math.max(
    ...control.values.map((value) => handleSize(control.label(value), narrow).width),
  );
  // Make the track long enough that the thumb never covers the stop at the other end, even with only two values.
  const wanted = Math.max(widest / 2 + 60, 90 * (control.values.length - 1));
  const length = Math.max(60, Math.min(width - widest - 4, wanted));
  const xOf = (i: number): number =>
    (width - length) / 2 + (length * i) / Math.max(1, control.values.length - 1);
  const y = TRACK / 2;
  const spot = (value: HandleValue) => ({ x: xOf(control.values.indexOf(value)), y });
  return (
    <FigureSvg width={width} height={TRACK} narrow={narrow} handles={[{ control, spot }]}>
      <g className="figure-track">
        <line x1={xOf(0)} x2={xOf(control.values.length - 1)} y1={y} y2={y} />
        {control.values.map((value, i) => (
          <circle key={value} cx={xOf(i)} cy={y} r={6} onClick={() => control.move(value)} />
        ))}
      </g>
    </FigureSvg>
  );
}
