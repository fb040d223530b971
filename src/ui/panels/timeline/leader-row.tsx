// The Leader row: who led when, the time without a leader, and the campaigns that did not win.

import { useRef } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { textWidth } from '../../../language/text-width.ts';
import { useFrameAndLayout, useLive } from '../../state/cluster/live.ts';
import { setChanged } from './set-changed.ts';
import type { Band, PartProps } from './timeline-model.ts';

interface RowProps extends PartProps {
  /** Of its type. */
  readonly size: number;
}

export const LeaderRow = ({ model, layout, rows, size }: RowProps) => (
  <>
    {model.bands.map((band) => (
      <BandBox key={band.key} band={band} layout={layout} rows={rows} size={size} />
    ))}
    {model.campaigns.map(({ key, at }) => (
      <path
        key={key}
        data-mark="campaign"
        className="campaign"
        d={`M${layout.x(at)} ${rows.band - 4}l4 4-4 4-4-4z`}
      />
    ))}
  </>
);

/** A band that goes on ends at the present, so its width is set once a frame. */
function BandBox(props: Omit<RowProps, 'model'> & { readonly band: Band }) {
  const { band, layout, rows } = props;
  const { source } = useLive();
  const box = useRef<SVGRectElement>(null);
  const words = useRef<SVGGElement>(null);
  const from = layout.x(band.from);
  const widthTo = (at: Micros): number => Math.max(0, layout.x(at) - from);
  const isLed = band.kind === 'led';
  const sizeOf = (text: string): number => textWidth(text, props.size, isLed) * 0.96;
  const width = widthTo(band.to ?? source.liveAt());
  const room = band.to === null ? layout.right - from : width;
  const text = band.texts.find((each) => sizeOf(each) + 16 < room) ?? '';
  const size = sizeOf(text);
  const inset = isLed ? 11 : Math.min(21, (room - size) / 2);
  const visibility = (grown: number): string => (grown > inset + size + 6 ? 'visible' : 'hidden');
  useFrameAndLayout(() => {
    const grown = band.to === null ? widthTo(source.liveAt()) : width;
    setChanged(box.current, 'width', grown.toFixed(1));
    setChanged(words.current, 'visibility', visibility(grown));
  });
  const middle = rows.band + rows.bandHeight / 2;
  return (
    <g className={`band band-${band.kind}`}>
      <rect ref={box} className="band-box" x={from} y={rows.band} height={rows.bandHeight} rx={2} />
      {isLed && band.from >= layout.window.from && (
        <path
          data-mark="elected"
          className="band-elected"
          d={`M${from} ${rows.band}v${rows.bandHeight}`}
        />
      )}
      {text !== '' && (
        <g ref={words}>
          {!isLed && (
            <rect
              className="band-plate"
              x={from + inset - 6}
              y={middle - 9}
              width={size + 10}
              height={18}
              rx={2}
            />
          )}
          <text x={from + inset} y={middle + 4.5}>
            {text}
          </text>
        </g>
      )}
    </g>
  );
}
