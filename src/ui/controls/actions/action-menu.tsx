// A menu whose entries come from the table of actions.

import type { ReactElement, ReactNode } from 'react';
import type { MenuName } from '../../actions/table/action.ts';
import { menuActions } from '../../actions/table/table.ts';
import { Menu, MenuItem } from '../../kit/menu.tsx';
import { useLive } from '../../world/live.ts';

interface Props {
  readonly menu: MenuName;
  readonly opener: ReactElement;
  readonly align?: 'start' | 'end';
  /** What stands above the entries. */
  readonly children?: ReactNode;
}

export const ActionMenu = ({ menu, opener, align = 'start', children }: Props) => (
  <Menu opener={opener} align={align}>
    {children}
    <ActionItems menu={menu} />
  </Menu>
);

export function ActionItems({ menu }: { readonly menu: MenuName }) {
  const live = useLive();
  return menuActions(live, menu).map(({ id, icon, label, shortcut, run }) => (
    <MenuItem key={id} icon={icon} aside={shortcut} onSelect={() => run(live)}>
      {label}
    </MenuItem>
  ));
}
