// Shows the number of active faults in the top bar, with a menu that repairs them individually.

import { DropdownMenu } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import { repairAll } from '../../../projections/topics/network/active-faults.ts';
import type { World } from '../../../projections/state/world.ts';
import { actionById } from '../../actions/table/action-table.ts';
import { actAll } from '../../actions/tools.ts';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { useLive, useLiveModel, useModel } from '../../state/cluster/live.ts';
import { isCaseOpen, useScene } from '../../state/lesson/scene-store.ts';
import { faultsOf, type ListedFault } from './fault-list.ts';
import { useWhyMarks } from '../../state/selection/why-marks.ts';
import { challengeBan } from '../../state/lesson/referee-store.ts';

const canHeal = (world: World): boolean =>
  repairAll(world).length > 0 && challengeBan(world, { commands: repairAll(world) }) === null;

const withoutRepair = (fault: ListedFault): ListedFault => ({ ...fault, mend: [], mending: '' });

export function FaultMenu() {
  const live = useLive();
  const isRuleSecret = useScene(isCaseOpen);
  const shown = useModel(
    (world) =>
      faultsOf(world, isRuleSecret).map((fault) =>
        challengeBan(world, { commands: fault.mend }) === null ? fault : withoutRepair(fault),
      ),
    [isRuleSecret],
  );
  // The steps of a “Why?” explanation may precede the faults, so the menu then lists those of the present. It offers no
  // repair, which would branch off a new history at that step.
  const isExplaining = useWhyMarks(({ marks }) => marks !== null);
  const present = useLiveModel(
    (world) => (isExplaining ? faultsOf(world, isRuleSecret).map(withoutRepair) : null),
    [isExplaining, isRuleSecret],
  );
  const faults = present ?? shown;
  const isHealable = useModel(canHeal) && !isExplaining;
  if (faults.length === 0) return null;
  return (
    <Menu
      align="end"
      opener={
        <button type="button" className="count-button" data-faults>
          <span>
            {t('{count, plural, one {# fault} other {# faults}}', { count: faults.length })}
          </span>
        </button>
      }
    >
      {faults.map(({ key, words, mending, mend }) => (
        <DropdownMenu.Item
          key={key}
          className="menu-item"
          disabled={mend.length === 0}
          onSelect={() => void actAll(live.session, mend)}
        >
          {words}
          <span className="menu-aside">{mending}</span>
        </DropdownMenu.Item>
      ))}
      {isHealable && (
        <>
          <MenuLine />
          <MenuItem icon="heal" onSelect={() => actionById(live, 'heal-all')?.run(live)}>
            {t('Heal everything')}
          </MenuItem>
        </>
      )}
    </Menu>
  );
}
