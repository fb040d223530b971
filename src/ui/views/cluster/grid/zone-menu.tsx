// The menu for a zone, or for the link between two zones.

import { DropdownMenu } from 'radix-ui';
import type { ReactNode } from 'react';
import { distanceActions } from '../../../actions/table/zone-actions.ts';
import { Menu, MenuItem } from '../../../components/menu.tsx';
import { useLive } from '../../../state/cluster/live.ts';
import { t } from '../../../../language/translate.ts';
import { zonePair } from '../../../../projections/topics/cluster/zone-words.ts';
import { challengeBan } from '../../../state/lesson/referee-store.ts';
import type { ZoneMenuProps } from '../parts/picture-shape.ts';

export const ZoneMenu = ({ opener, ...ends }: ZoneMenuProps): ReactNode => (
  <Menu opener={opener}>
    <DropdownMenu.Label className="small-heading menu-label">
      {t('Links {zones}', { zones: zonePair(ends.a, ends.b) })}
    </DropdownMenu.Label>
    <Items {...ends} />
  </Menu>
);

function Items({ a, b, onlyCuts }: Omit<ZoneMenuProps, 'opener'>): ReactNode {
  const live = useLive();
  return distanceActions(live.source.world, a, b)
    .filter(({ section }) => !onlyCuts || section === 'cut')
    .filter((action) => challengeBan(live.source.world, action) === null)
    .map(({ id, icon, label, isOn, run }) => (
      <MenuItem key={id} icon={isOn ? 'check' : icon} onSelect={() => run(live)}>
        {label}
      </MenuItem>
    ));
}
