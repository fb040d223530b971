// Renders a short status label for a store or Region, and the meter that some statuses have.

import type { ReactNode } from 'react';
import type { Remark, Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { Icon, type IconName } from '../../../components/icon.tsx';

const ICONS: Readonly<Record<string, IconName>> = {
  paused: 'pause',
  disk: 'disk',
  lying: 'disk',
  clock: 'clock',
  'cut-off': 'cut',
  retiring: 'retire',
  evicted: 'retire',
  destroyed: 'trash',
};

export const hasIcon = ({ kind }: Remark): boolean => kind in ICONS;

export function RemarkWords({ remark: { kind, words, tone } }: { remark: Remark }): ReactNode {
  const icon = ICONS[kind];
  return (
    <span className="remark" data-tone={tone} data-kind={kind} title={words}>
      {icon && <Icon name={icon} />}
      <span className="ellipsis">{words}</span>
    </span>
  );
}

interface MeterProps {
  readonly share: number;
  readonly tone: Tone;
  /** Where to draw a tick mark, as a fraction of the meter's length. */
  readonly usual?: number;
}

export const Meter = ({ share, tone, usual }: MeterProps): ReactNode => (
  <span className="remark-meter" data-tone={tone}>
    <i style={{ width: `${100 * share}%` }} />
    {usual !== undefined && <b style={{ left: `${100 * usual}%` }} />}
  </span>
);
