// The menu of a zone, or of the way between two zones.

import type { ReactElement, ReactNode } from 'react';
import { distanceActions } from '../../../actions/table/zone-actions.ts';
import { Menu, MenuItem } from '../../../components/menu.tsx';
import { useLive } from '../../../state/cluster/live.ts';

interface Ends {
  readonly a: string;
  readonly b: string;
  readonly onlyCuts: boolean;
}

export const ZoneMenu = ({
  opener,
  ...ends
}: Ends & { readonly opener: ReactElement }): ReactNode => (
  <Menu opener={opener}>
    <Items {...ends} />
  </Menu>
);

function Items({ a, b, onlyCuts }: Ends): ReactNode {
  const live = useLive();
  return distanceActions(live.source.world, a, b)
    .filter(({ section }) => !onlyCuts || section === 'cut')
    .map(({ id, icon, label, isOn, run }) => (
      <MenuItem key={id} icon={isOn ? 'check' : icon} onSelect={() => run(live)}>
        {label}
      </MenuItem>
    ));
}
