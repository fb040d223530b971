// The menu that pins and unpins the bank's accounts.

import { t } from '../../../language/translate.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { shown, series } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { isEmptyKey, newestValue } from '../../../projections/state/mvcc.ts';
import { versionsNow } from '../../../projections/topics/transactions/key-lookup.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { PINS_MAX, withoutPin, withPins } from '../../state/view/pins.ts';
import { leaveBankAction } from '../../actions/table/picture-actions.ts';

const KEYS_SHOWN = 16;

const makeKeys = (world: World) =>
  versionsNow(world)
    .filter((versions) => !isEmptyKey(versions))
    .slice(0, KEYS_SHOWN)
    .map((versions) => ({ key: versions.key, value: newestValue(versions) }));

export function AccountsMenu() {
  const pinned = useViewer((viewer) => viewer.pinned);
  const keys = useModel(makeKeys);
  const live = useLive();
  const leave = leaveBankAction();
  const isFull = pinned.length >= PINS_MAX;
  return (
    <div className="accounts-menu">
      <span>{t('Accounts')}</span>
      <Menu
        align="end"
        opener={
          <Button
            look="small"
            aria-label={t('Accounts: {keys}', { keys: series(pinned.map(shown)) })}
          >
            {pinned.map(shown).join(', ')}
            <Icon name="down" />
          </Button>
        }
      >
        <p className="small-heading menu-label">
          {t('Pin up to {count} keys', { count: PINS_MAX })}
        </p>
        {keys.map(({ key, value }) => {
          const isPinned = pinned.includes(key);
          return (
            <MenuItem
              key={key}
              icon={isPinned ? 'check' : 'add'}
              aside={value === null ? null : shown(value)}
              disabled={!isPinned && isFull}
              onSelect={() => setViewer(isPinned ? withoutPin(key) : withPins(key))}
            >
              {shown(key)}
            </MenuItem>
          );
        })}
        <MenuLine />
        <MenuItem icon="close" onSelect={() => leave.run(live)}>
          {leave.label}
        </MenuItem>
      </Menu>
    </div>
  );
}
