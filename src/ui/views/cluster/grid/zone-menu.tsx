// The menu for a zone, or for the link between two zones.

import { DropdownMenu } from 'radix-ui';
import type { ReactNode } from 'react';
import type { Action } from '../../../actions/table/action.ts';
import { distanceActions, zoneFaultActions } from '../../../actions/table/zone-actions.ts';
import { Menu, MenuItem } from '../../../components/menu.tsx';
import { useLive } from '../../../state/cluster/live.ts';
import { t } from '../../../../language/translate.ts';
import { nodeNames } from '../../../../projections/state/format.ts';
import { serversIn } from '../../../../lab/commands/zone-fault.ts';
import { zonePair } from '../../../../projections/topics/cluster/zone-words.ts';
import { challengeBan } from '../../../state/lesson/referee-store.ts';
import type { ZoneMenuProps } from '../parts/picture-shape.ts';

export const ZoneMenu = ({ opener, ...ends }: ZoneMenuProps): ReactNode => (
  <Menu opener={opener}>
    <Items {...ends} />
  </Menu>
);

function Items({ a, b, onlyFaults }: Omit<ZoneMenuProps, 'opener'>): ReactNode {
  const live = useLive();
  const { world } = live.source;
  const itemsOf = (actions: readonly Action[]): ReactNode[] =>
    actions
      .filter((action) => challengeBan(world, action) === null)
      .map(({ id, icon, label, isOn, run }) => (
        <MenuItem key={id} icon={isOn ? 'check' : icon} onSelect={() => run(live)}>
          {label}
        </MenuItem>
      ));
  const faults = a === b ? itemsOf(zoneFaultActions(world, a)) : [];
  const links = itemsOf(
    distanceActions(world, a, b).filter(({ section }) => !onlyFaults || section === 'cut'),
  );
  return (
    <>
      {faults.length > 0 && <Heading>{nodeNames(serversIn(world, a))}</Heading>}
      {faults}
      {(a !== b || links.length > 0) && (
        <Heading>{t('Links {zones}', { zones: zonePair(a, b) })}</Heading>
      )}
      {links}
    </>
  );
}

const Heading = ({ children }: { readonly children: string }): ReactNode => (
  <DropdownMenu.Label className="small-heading menu-label">{children}</DropdownMenu.Label>
);
