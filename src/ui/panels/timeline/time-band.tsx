// Renders a labeled time band and its axis ticks, for the Leader row, pinned keys and the “What if” view.

import { useRef, type ReactNode } from 'react';
import { textWidth } from '../../../language/text-width.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Box } from '../../drawing/geometry.ts';
import { useFrameAndLayout, useLive } from '../../state/cluster/live.ts';
import { setChanged } from '../../drawing/set-changed.ts';
import { bandLabel, type BandLabel } from './band-label.ts';
import type { TimelineLayout } from './timeline-layout.ts';

/** Each kind of band's color. `cloth` is the theme's neutral fill. */
const TONES = {
  led: 'cloth',
  value: 'cloth',
  nobody: 'muted',
  before: 'muted',
  changed: 'commit',
  locked: 'lock',
  expired: 'lock',
};

interface BandProps {
  readonly box: Box;
  readonly kind: keyof typeof TONES;
  /** Candidate labels. The longest one that fits is drawn. */
  readonly texts: readonly string[];
  readonly size: number;
  /** The x coordinates of the vertical lines that are drawn over the band. */
  readonly crossings?: readonly number[];
}

const labelOf = ({ box, texts, size, crossings = [] }: BandProps): BandLabel =>
  bandLabel(box, box.height < size ? [] : texts, size, crossings);

export function Band(props: BandProps): ReactNode {
  const { box, kind, size } = props;
  const { text, x } = labelOf(props);
  const y = box.y + box.height / 2;
  return (
    <g className="band" data-kind={kind} data-tone={TONES[kind]}>
      <rect {...box} rx={2} />
      <g className="band-words">
        {text !== '' && TONES[kind] === 'muted' && (
          <rect x={x - 5} y={y - 9} width={textWidth(text, size) + 8} height={18} rx={2} />
        )}
        <text x={x} y={y + 0.35 * size} style={{ fontSize: size }}>
          {text}
        </text>
      </g>
    </g>
  );
}

interface GrowingProps extends Omit<BandProps, 'box'>, Pick<Box, 'y' | 'height'> {
  readonly layout: TimelineLayout;
  readonly from: Micros;
  /** The end time, or null if the band is ongoing. */
  readonly to: Micros | null;
  /** The time at which another band starts to cover this one. The label must end before then. */
  readonly coveredAt?: Micros;
}

/** Renders a time band. An ongoing one ends at the present, so its width is updated every frame. */
export function GrowingBand(props: GrowingProps): ReactNode {
  const { layout, from, to, coveredAt = Infinity, y, height, ...rest } = props;
  const { source } = useLive();
  const ref = useRef<SVGGElement>(null);
  const x = layout.x(from);
  const right = to === null ? layout.right : layout.x(to);
  const band = { ...rest, box: { x, y, height, width: Math.max(0, right - x) } };
  const label = labelOf(band);
  const needed = label.x - x + textWidth(label.text, rest.size, true) + 3;
  useFrameAndLayout(() => {
    const end = to ?? source.liveAt();
    const part = (selector: string) => ref.current?.querySelector(selector) ?? null;
    setChanged(part('rect'), 'width', Math.max(0, layout.x(end) - x).toFixed(1));
    const hasRoom = layout.x(Math.min(end, coveredAt)) - x >= needed;
    setChanged(part('.band-words'), 'visibility', hasRoom ? 'visible' : 'hidden');
  });
  return (
    <g ref={ref}>
      <Band {...band} />
    </g>
  );
}

export const AxisTicks = ({ layout, y }: { layout: TimelineLayout; y: number }): ReactNode => (
  <g className="axis">
    {layout.ticks.map(({ x, label }) => (
      <g key={label}>
        <path d={`M${x} ${y}v5`} />
        <text x={Math.max(18, Math.min(x, layout.right + layout.rightMargin - 18))} y={y + 18}>
          {label}
        </text>
      </g>
    ))}
  </g>
);
