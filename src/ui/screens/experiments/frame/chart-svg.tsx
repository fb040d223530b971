// Renders a chart's shapes (marks) as SVG in the page's theme, sized to the available space.

import { createElement, memo, type ComponentProps, type MouseEvent, type ReactNode } from 'react';
import {
  attributesOf,
  type Drawing,
  type ChartMark,
  type Paint,
  type ChartSize,
  type ChartPoint,
} from '../../../../experiments/chart/marks.ts';
import { typeScale, useSize } from '../../../components/use-size.ts';

const colorOf = (paint: Paint): string => `var(--${paint})`;

export const Marks = memo(({ marks }: { readonly marks: readonly ChartMark[] }): ReactNode =>
  marks.map((mark, key) =>
    createElement(
      mark.kind,
      { key, ...attributesOf(mark, colorOf) },
      mark.kind === 'text' ? mark.text : undefined,
    ),
  ),
);

type ChartSvgProps = ComponentProps<'svg'> & { readonly drawing: Drawing };

/** The children are drawn over the marks. */
export function ChartSvg({ drawing, children, ...rest }: ChartSvgProps): ReactNode {
  return (
    <svg className="plot-drawing" viewBox={`0 0 ${drawing.width} ${drawing.height}`} {...rest}>
      <g aria-hidden="true">
        <Marks marks={drawing.marks} />
      </g>
      {children}
    </svg>
  );
}

/** While the layout changes, the space can briefly be too narrow for any chart. */
const WIDTH_MIN = 160;

/** Passes the available size to `children` in drawing units, which are larger than pixels on a projector. */
export function ChartViewport({
  children,
}: {
  readonly children: (size: ChartSize) => ReactNode;
}): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  return (
    <div className="plot-room" ref={ref}>
      {size !== null &&
        size.width >= WIDTH_MIN &&
        children({ width: size.width / typeScale(), height: size.height / typeScale() })}
    </div>
  );
}

/** The pointer's position within the drawing that handles the event. */
export function pointerPosition(
  event: Pick<MouseEvent, 'clientX' | 'clientY' | 'currentTarget'>,
): ChartPoint {
  const { left, top } = event.currentTarget.getBoundingClientRect();
  return { x: (event.clientX - left) / typeScale(), y: (event.clientY - top) / typeScale() };
}
