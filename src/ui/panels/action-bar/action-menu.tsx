// Renders a drop-down menu whose entries come from the action table.

import { DropdownMenu, Portal } from 'radix-ui';
import { Popper } from 'radix-ui/internal';
import {
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
} from 'react';
import type { Action, MenuName } from '../../actions/table/action.ts';
import { menuActions } from '../../actions/table/action-table.ts';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuItem, MenuLine } from '../../components/menu.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { withCommandKey } from '../../navigation/keys.ts';
import { ActionNote } from './action-note.tsx';
import { useActions } from './use-actions.ts';
import { useActionHover, type ActionHover } from './use-action-hover.ts';
import { t } from '../../../language/translate.ts';
import { menuLevel, type MenuEntry } from '../../actions/table/menu-level.ts';

interface Props {
  readonly menu: MenuName;
  readonly opener: ReactElement;
  readonly align?: 'start' | 'end';
}

export const ActionMenu = ({ menu, opener, align = 'start' }: Props) => (
  <Menu opener={opener} align={align}>
    <ActionItems menu={menu} />
  </Menu>
);

export const ActionItems = ({ menu }: { readonly menu: MenuName }) => (
  <ActionList actions={useActions((live) => menuActions(live, menu))} />
);

/** Renders a menu's entries. A submenu replaces them in place, so it needs neither hover nor extra space. */
export function ActionList({ actions }: { readonly actions: readonly Action[] }) {
  const hover = useActionHover(actions);
  const list = useRef<HTMLDivElement>(null);
  // The open submenu's path. After going back, `left` names the submenu that was closed, whose entry gets the focus.
  const [level, setLevel] = useState<{ path: readonly string[]; left?: string } | null>(null);
  const path = level?.path ?? [];
  const title = path.at(-1);
  const groups = menuLevel(actions, path);
  useLayoutEffect(() => {
    if (level === null) return;
    const items = [...(list.current?.querySelectorAll<HTMLElement>('.menu-item') ?? [])];
    (items.find(({ dataset }) => dataset.submenu === level.left) ?? items[0])?.focus();
  }, [level]);
  const goBack = (event: Event | KeyboardEvent): void => {
    if (title === undefined) return;
    event.preventDefault();
    setLevel({ path: path.slice(0, -1), left: title });
  };
  const entryOf = ({ action, submenu }: MenuEntry): ReactNode => {
    if (submenu === undefined) return <Entry key={action.id} action={action} hover={hover} />;
    const open = (event: Event | KeyboardEvent): void => {
      event.preventDefault();
      setLevel({ path: [...path, submenu] });
    };
    return (
      <MenuItem
        key={submenu}
        icon={isMoreMenu({ action, submenu }) ? 'more' : (action.underIcon ?? action.icon)}
        aria-haspopup="menu"
        data-submenu={submenu}
        onSelect={open}
        onKeyDown={(event) => event.key === 'ArrowRight' && open(event)}
      >
        {submenu}…
        <Icon name="right" />
      </MenuItem>
    );
  };
  return (
    <div
      ref={list}
      className="action-list"
      role="none"
      onKeyDown={(event) => event.key === 'ArrowLeft' && goBack(event)}
      // Ignore the second click of a double click, which would land on an entry of the submenu that just opened.
      onClickCapture={(event) =>
        level !== null && event.detail > 1 && !hover.isConfirming && event.stopPropagation()
      }
    >
      {title !== undefined && (
        <MenuItem
          icon="left"
          data-back
          aria-label={t('Back from {menu}', { menu: title })}
          onSelect={goBack}
        >
          <strong>{title}</strong>
        </MenuItem>
      )}
      {groups.map((group, i) => {
        const { id, heading, place } = group[0]?.action ?? {};
        const showsHeading =
          place !== 'page' && !group.some(isMoreMenu) && (title === undefined || groups.length > 1);
        const label = showsHeading ? heading : undefined;
        // A heading is enough of a separator, except between two lists of check marks.
        const hasSeparator =
          i > 0 &&
          (label === undefined || groups[i - 1]?.every(({ action }) => action.isOn !== undefined));
        return (
          <DropdownMenu.Group key={id} aria-label={label}>
            {hasSeparator && <MenuLine />}
            {label !== undefined && (
              <DropdownMenu.Label className="small-heading menu-label" aria-hidden="true">
                {label}
              </DropdownMenu.Label>
            )}
            {group.map(entryOf)}
          </DropdownMenu.Group>
        );
      })}
    </div>
  );
}

/** Checks for the “More” submenu. It mixes several groups, so it does not take its first action's heading or icon. */
const isMoreMenu = ({ submenu }: MenuEntry): boolean => submenu === t('More');

function Entry({ action, hover }: { readonly action: Action; readonly hover: ActionHover }) {
  const { phone } = useScreenKind();
  const noteId = useId();
  const item = useRef<HTMLDivElement>(null);
  const anchor = useRef({ getBoundingClientRect: () => rowAcrossMenu(item.current) });
  const { label, icon, shortcut, unavailable, staysOpen, place } = action;
  const isOn = place === 'page' ? undefined : action.isOn;
  const isHovered = hover.hovered === action;
  const role = place === 'views' ? 'menuitemradio' : 'menuitemcheckbox';
  return (
    <Popper.Root>
      <DropdownMenu.Item
        ref={item}
        className="menu-item action-item"
        role={isOn === undefined ? 'menuitem' : role}
        aria-checked={isOn}
        // An unavailable entry stays focusable, so that it can show the reason.
        aria-disabled={unavailable !== undefined || undefined}
        aria-describedby={isHovered ? noteId : undefined}
        {...hover.hoverProps(action)}
        onSelect={(event) => {
          if (!hover.press(action) || staysOpen === true) event.preventDefault();
        }}
      >
        <Icon name={isOn === undefined ? icon : 'check'} />
        <span>
          {isHovered && hover.isConfirming ? t('Tap again: {action}', { action: label }) : label}
        </span>
        {shortcut !== undefined && <kbd className="key">{shortcutLabel(shortcut)}</kbd>}
      </DropdownMenu.Item>
      {isHovered && <Popper.Anchor virtualRef={anchor} />}
      {isHovered && (
        <Portal.Root asChild>
          <Popper.Content
            id={noteId}
            role="tooltip"
            className="action-aside"
            side={phone ? 'bottom' : 'right'}
            align="start"
            sideOffset={phone ? 0 : 6}
            collisionPadding={8}
          >
            <ActionNote action={action} isConfirming={hover.isConfirming} hasRoom />
          </Popper.Content>
        </Portal.Root>
      )}
    </Popper.Root>
  );
}

/** The entry's row extended to the menu's full width, so that a note beside it does not overlap the menu. */
function rowAcrossMenu(item: Element | null): DOMRect {
  const row = item?.getBoundingClientRect();
  const menu = item?.closest('[role="menu"]')?.getBoundingClientRect();
  return new DOMRect(menu?.x, row?.y, menu?.width, row?.height);
}

// Untranslated: these are key names.
const shortcutLabel = (shortcut: string): string =>
  shortcut.startsWith('Ctrl ') ? withCommandKey(shortcut.slice('Ctrl '.length)) : shortcut;
