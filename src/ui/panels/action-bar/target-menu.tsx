// Renders an entity's context menu, which combines its action bar and “More” menu. One instance serves the whole page.

import { DropdownMenu } from 'radix-ui';
import { t } from '../../../language/translate.ts';
import { actionsOn } from '../../actions/table/action-table.ts';
import { entityName } from '../../actions/table/entity-name.ts';
import { Menu } from '../../components/menu.tsx';
import { setViewer, useViewer, type OpenPopup } from '../../state/selection/viewer-store.ts';
import { useModel } from '../../state/cluster/live.ts';
import { ActionList } from './action-menu.tsx';
import { useActions } from './use-actions.ts';
import { restoreFocus, pointOf } from './open-menu.ts';
import { inOneMenu } from '../../actions/table/menu-level.ts';

export function TargetMenu() {
  const opened = useViewer((viewer) => viewer.opened);
  return opened?.what === 'menu' ? <OpenMenu opened={opened} /> : null;
}

function OpenMenu({ opened }: { readonly opened: OpenPopup }) {
  const { target } = opened;
  const name = useModel((world) => entityName(world, target), [target]);
  const actions = useActions((live) => actionsOn(live, target));
  const title = t('Actions for {name}', { name });
  return (
    <Menu
      root={{
        open: true,
        modal: false,
        onOpenChange: (open) => !open && setViewer({ opened: null }),
      }}
      opener={<span className="menu-anchor" style={pointOf(opened)} aria-hidden="true" />}
      isBeside
      aria-label={title}
      aria-labelledby={undefined}
      onCloseAutoFocus={(event) => {
        event.preventDefault();
        if (useViewer.getState().opened === null) restoreFocus();
      }}
    >
      <DropdownMenu.Label className="small-heading menu-label">
        {actions.length === 0 ? t('It does not exist at this moment.') : title}
      </DropdownMenu.Label>
      <ActionList actions={inOneMenu(actions)} />
    </Menu>
  );
}
