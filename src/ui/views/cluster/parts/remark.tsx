// Renders a short status label for a store or Region.

import type { ReactNode } from 'react';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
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
