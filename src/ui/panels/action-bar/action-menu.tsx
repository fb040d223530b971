// A menu whose entries come from the table of actions.

import { DropdownMenu, Portal } from 'radix-ui';
import { Popper } from 'radix-ui/internal';
import { useId, useRef, type ReactElement, type ReactNode } from 'react';
import type { Action, MenuName } from '../../actions/table/action.ts';
import { menuActions } from '../../actions/table/table.ts';
import { Icon } from '../../components/icon.tsx';
import { Menu, MenuLine } from '../../components/menu.tsx';
import { useScreenKind } from '../../components/use-size.ts';
import { withCommandKey } from '../../navigation/keys.ts';
import { ActionNote } from './action-note.tsx';
import { useActions } from './use-actions.ts';
import { useAsking, type Asking } from './use-asking.ts';
import { t } from '../../../language/translate.ts';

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

export const ActionItems = ({ menu }: { readonly menu: MenuName }) => (
  <ActionList actions={useActions((live) => menuActions(live, menu))} />
);

function sectionsOf(actions: readonly Action[]): Action[][] {
  const sections: Action[][] = [];
  for (const action of actions) {
    const last = sections.at(-1);
    if (last?.[0]?.section === action.section) last.push(action);
    else sections.push([action]);
  }
  return sections;
}

/** A longer menu stands in two columns, so that it needs neither submenus nor scrolling. */
const ONE_COLUMN = 16;

/** The entries alone, for any `Menu`. */
export function ActionList({ actions }: { readonly actions: readonly Action[] }) {
  const asking = useAsking(actions);
  const sections = sectionsOf(actions);
  const isAllChoices = (section: readonly Action[] = []) =>
    section.length > 0 && section.every(({ isOn }) => isOn !== undefined);
  return (
    <div className="action-list" role="none" data-long={actions.length > ONE_COLUMN || undefined}>
      {sections.map((section, i) => {
        const { id, heading, place } = section[0] ?? {};
        const label = place === 'page' ? undefined : heading;
        // A heading is border enough, except between two lists of check marks.
        const hasLine = i > 0 && (label === undefined || isAllChoices(sections[i - 1]));
        return (
          <DropdownMenu.Group key={id} aria-label={label}>
            {hasLine && <MenuLine />}
            {label !== undefined && (
              <DropdownMenu.Label className="menu-label" aria-hidden="true">
                {label}
              </DropdownMenu.Label>
            )}
            {section.map((action) => (
              <Entry key={action.id} action={action} asking={asking} />
            ))}
          </DropdownMenu.Group>
        );
      })}
    </div>
  );
}

function Entry({ action, asking }: { readonly action: Action; readonly asking: Asking }) {
  const { phone } = useScreenKind();
  const noteId = useId();
  const item = useRef<HTMLDivElement>(null);
  const anchor = useRef({ getBoundingClientRect: () => rowAcrossMenu(item.current) });
  const { label, icon, shortcut, unavailable, staysOpen, place } = action;
  const isOn = place === 'page' ? undefined : action.isOn;
  const isPointed = asking.pointed === action;
  const role = place === 'views' ? 'menuitemradio' : 'menuitemcheckbox';
  return (
    <Popper.Root>
      <DropdownMenu.Item
        ref={item}
        className="menu-item action-item"
        role={isOn === undefined ? 'menuitem' : role}
        aria-checked={isOn}
        // It can still be reached, so that it can say why it cannot be done.
        aria-disabled={unavailable !== undefined || undefined}
        aria-describedby={isPointed ? noteId : undefined}
        {...asking.pointing(action)}
        onSelect={(event) => {
          if (!asking.press(action) || staysOpen === true) event.preventDefault();
        }}
      >
        <Icon name={isOn === undefined ? icon : 'check'} />
        <span>
          {isPointed && asking.isAsked ? t('Tap again: {action}', { action: label }) : label}
        </span>
        {shortcut !== undefined && <KeyCap shortcut={shortcut} />}
      </DropdownMenu.Item>
      {isPointed && <Popper.Anchor virtualRef={anchor} />}
      {isPointed && (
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
            <ActionNote action={action} isAsked={asking.isAsked} hasRoom />
          </Popper.Content>
        </Portal.Root>
      )}
    </Popper.Root>
  );
}

/** The entry's row over the whole width of its menu, so that a note beside it covers no other column. */
function rowAcrossMenu(item: Element | null): DOMRect {
  const row = item?.getBoundingClientRect();
  const menu = item?.closest('[role="menu"]')?.getBoundingClientRect();
  return new DOMRect(menu?.x, row?.y, menu?.width, row?.height);
}

// Untranslated: these are keys.
const KeyCap = ({ shortcut }: { readonly shortcut: string }) => (
  <kbd className="key">
    {shortcut.startsWith('Ctrl ') ? withCommandKey(shortcut.slice('Ctrl '.length)) : shortcut}
  </kbd>
);
