// Renders the timeline's Leader row: who led when, the leaderless periods, and the campaigns that did not win.

import { GrowingBand } from './time-band.tsx';
import { crossingsOf } from './timeline-commands.tsx';
import type { PartProps } from './timeline-model.ts';

/** `size` is the font size. */
export const LeaderRow = ({ model, layout, rows, size }: PartProps & { readonly size: number }) => (
  <>
    {model.bands.map(({ key, ...band }) => (
      <g key={key}>
        <GrowingBand
          {...band}
          layout={layout}
          y={rows.band}
          height={rows.bandHeight}
          size={size}
          crossings={crossingsOf({ model, layout, rows })}
        />
        {band.kind === 'led' && band.from >= layout.window.from && (
          <path
            data-mark="elected"
            className="band-elected"
            d={`M${layout.x(band.from)} ${rows.band}v${rows.bandHeight}`}
          />
        )}
      </g>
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
