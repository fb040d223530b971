// The count of faults at the end of the status line. Its menu repairs them one by one.

import { DropdownMenu } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import { mendAll } from '../../../projections/topics/network/broken.ts';
import type { World } from '../../../projections/state/world.ts';
import { actionById } from '../../actions/table/table.ts';
import { actAll } from '../../actions/tools.ts';
import { Button } from '../../components/button.tsx';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { useLive, useModel } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { useView } from '../../state/view/use-view.ts';
import { faultsToCount } from './fault-list.ts';
import { useWhyMarks } from '../../state/selection/why-marks.ts';

const canHeal = (world: World): boolean => mendAll(world).length > 0;

export function FaultMenu() {
  const { session } = useLive();
  const view = useView();
  const isRuleSecret = useScene(isCaseOpen);
  const faults = useModel(
    (world, _now, region) => faultsToCount(world, { view, region, isRuleSecret }),
    [view, isRuleSecret],
  );
  const { phone } = useScreenKind();
  // Why has moved the picture to the past, where a repair would start another history.
  const isExplaining = useWhyMarks(({ marks }) => marks !== null);
  if (faults.length === 0 || isExplaining) return null;
  return (
    <>
      <Menu
        side="top"
        align="end"
        className="menu floating fault-menu"
        opener={
          <button type="button" className="status-count" data-faults>
            <span>
              {t('{count, plural, one {# fault} other {# faults}}', { count: faults.length })}
              <Icon name="down" size={14} />
            </span>
          </button>
        }
      >
        {faults.map(({ key, words, mending, mend }) => (
          <DropdownMenu.Item
            key={key}
            className="menu-item"
            disabled={mend.length === 0}
            onSelect={() => void actAll(session, mend)}
          >
            {words}
            <span className="menu-aside">{mending}</span>
          </DropdownMenu.Item>
        ))}
        {phone && <HealEverything inMenu />}
      </Menu>
      {!phone && <HealEverything inMenu={false} />}
    </>
  );
}

/** A phone has room for it only in the menu. */
function HealEverything({ inMenu }: { readonly inMenu: boolean }) {
  const live = useLive();
  const heal = (): void => actionById(live, 'heal-all')?.run(live);
  if (!useModel(canHeal)) return null;
  return inMenu ? (
    <>
      <MenuLine />
      <MenuItem icon="heal" onSelect={heal}>
        {t('Heal everything')}
      </MenuItem>
    </>
  ) : (
    <Button
      look="plain small"
      icon="heal"
      // Untranslated: these are keys.
      title="Shift H"
      onClick={heal}
    >
      {t('Heal everything')}
    </Button>
  );
}
