// The menu of a store, a link or a message. One for the whole page, at the point where it was asked for.

import { DropdownMenu } from 'radix-ui';
import { Fragment } from 'react';
import { Menu, MenuItem, MenuLine, SubMenu } from '../../kit/menu.tsx';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { useLive, useModel } from '../../world/live.ts';
import {
  select,
  setViewer,
  useViewer,
  type Opened,
  type Target,
} from '../../viewer/viewer-store.ts';
import type { MenuEntry, MenuModel } from '../../actions/menu-entry.ts';
import { menuOf } from './menu-model.ts';
import { giveFocusBack, openAt } from './open-menu.ts';
import { showSnapshot } from '../../viewer/chronicle-store.ts';
import { chooseMessage, give } from './touch.ts';

export function TargetMenu() {
  const opened = useViewer((viewer) => viewer.opened);
  return opened?.what === 'menu' ? <OpenMenu opened={opened} /> : null;
}

function OpenMenu({ opened }: { opened: Opened }) {
  const { target, x, y } = opened;
  const model = useModel((world, _now, region) => menuOf(world, region, target), [target]);
  return (
    <Menu
      root={{
        open: true,
        modal: false,
        onOpenChange: (open) => !open && setViewer({ opened: null }),
      }}
      opener={<span className="menu-anchor" style={{ left: x, top: y }} aria-hidden="true" />}
      aria-label={model?.title ?? 'Gone'}
      onCloseAutoFocus={(event) => {
        event.preventDefault();
        if (useViewer.getState().opened === null) giveFocusBack();
      }}
    >
      <DropdownMenu.Label className="menu-label">
        {model?.title ?? 'It has arrived or was lost.'}
      </DropdownMenu.Label>
      {model !== null && <MenuEntries model={model} target={target} />}
    </Menu>
  );
}

/** The entries alone, for menus that have a button of their own. */
export function MenuEntries({ model, target }: { model: MenuModel; target: Target }) {
  const live = useLive();
  const choose = ({ opens, shows, whatIf, commands }: MenuEntry) => {
    if (whatIf !== undefined) return openWhatIf(live.session, whatIf);
    if (shows !== undefined) return setViewer(shows);
    if (opens === undefined) return give(live, commands);
    if (opens === 'link') {
      const { opened } = useViewer.getState();
      const at = { x: opened?.x ?? innerWidth / 2, y: opened?.y ?? innerHeight / 3 };
      return setTimeout(() => openAt(live, { what: 'link', target }, at));
    }
    if (target.type === 'message') return chooseMessage(live, target.id);
    if (target.type === 'transaction')
      return opens === 'chronicle' ? showSnapshot(target.startTs) : select(target);
    if (target.type !== 'node') return undefined;
    const { node, region } = target;
    if (region !== undefined) setViewer({ region });
    return select({ type: 'node', node });
  };
  const item = (entry: MenuEntry) =>
    entry.more === undefined ? (
      <MenuItem
        key={entry.word}
        icon={entry.icon}
        aside={entry.key}
        disabled={(entry.why ?? null) !== null}
        title={entry.why ?? undefined}
        onSelect={() => choose(entry)}
      >
        {entry.word}
      </MenuItem>
    ) : (
      <SubMenu key={entry.word} icon={entry.icon} word={entry.word}>
        {entry.more.map(item)}
      </SubMenu>
    );
  return model.groups.map((group, i) => (
    <Fragment key={group[0]?.word}>
      {i > 0 && <MenuLine />}
      {group.map(item)}
    </Fragment>
  ));
}
