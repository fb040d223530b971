// Menus: a button that opens one, and its entries.

import { DropdownMenu } from 'radix-ui';
import type { ComponentProps, ReactElement } from 'react';
import { Icon, type IconName } from './icon.tsx';
import { useScreenKind } from './use-size.ts';

interface MenuProps extends ComponentProps<typeof DropdownMenu.Content> {
  /** The button that opens it. */
  readonly opener: ReactElement;
  /** For a menu that something else opens too. */
  readonly root?: ComponentProps<typeof DropdownMenu.Root>;
  /** Beside its button, a menu can use the window's whole height. A phone has no room there. */
  readonly isBeside?: boolean;
}

export function Menu({ opener, root, isBeside = false, ...content }: MenuProps) {
  const { phone } = useScreenKind();
  return (
    <DropdownMenu.Root {...root}>
      <DropdownMenu.Trigger asChild>{opener}</DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className="menu floating"
          side={isBeside && !phone ? 'right' : 'bottom'}
          align="start"
          sideOffset={6}
          collisionPadding={8}
          {...content}
          onCloseAutoFocus={(event) => {
            // An entry may have opened a field, such as the palette's, which has to keep the focus.
            if (document.activeElement instanceof HTMLInputElement) event.preventDefault();
            else content.onCloseAutoFocus?.(event);
          }}
        />
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

interface MenuItemProps extends ComponentProps<typeof DropdownMenu.Item> {
  readonly icon: IconName;
  /** At its end: the key that does the same, or a remark. */
  readonly aside?: string | null | undefined;
}

export const MenuItem = ({ icon, aside, children, ...item }: MenuItemProps) => (
  <DropdownMenu.Item className="menu-item" {...item}>
    <Icon name={icon} />
    {children}
    {aside && <span className="menu-aside">{aside}</span>}
  </DropdownMenu.Item>
);

export const MenuLine = () => <DropdownMenu.Separator className="menu-line" />;
