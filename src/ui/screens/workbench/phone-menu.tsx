// The ⋯ menu on a phone. There is no room for submenus, so the cluster and Share menus open in its place.

import { useState } from 'react';
import { t } from '../../../language/translate.ts';
import { ActionItems } from '../../panels/action-bar/action-menu.tsx';
import { Button } from '../../components/button.tsx';
import { Icon, type IconName } from '../../components/icon.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { useClusterName } from '../../panels/clusters/cluster-menu.tsx';

type Part = 'page' | 'cluster' | 'share';

export function PhoneMenu() {
  const name = useClusterName();
  const [part, setPart] = useState<Part>('page');
  const entry = (to: Part, icon: IconName, words: string) => (
    <MenuItem
      icon={icon}
      onSelect={(event) => {
        event.preventDefault();
        setPart(to);
      }}
    >
      {words}
      {to !== 'page' && (
        <span className="menu-aside">
          <Icon name="right" />
        </span>
      )}
    </MenuItem>
  );
  return (
    <Menu
      align="end"
      root={{ onOpenChange: (isOpen) => isOpen && setPart('page') }}
      opener={<Button look="bare" icon="more" aria-label={t('Menu')} />}
    >
      {/* Reuse one element for the first entry of every submenu, so that it keeps focus. */}
      {part === 'page' ? entry('cluster', 'disk', name) : entry('page', 'left', t('Back'))}
      {part === 'page' && entry('share', 'link', t('Share'))}
      <MenuLine />
      <ActionItems key={part} menu={part} />
    </Menu>
  );
}
