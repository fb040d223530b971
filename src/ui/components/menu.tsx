// A drop-down menu and its items, built on Radix.

import { DropdownMenu } from 'radix-ui';
import type { ComponentProps, ReactElement } from 'react';
import { Icon, type IconName } from './icon.tsx';
import { useScreenKind } from './use-size.ts';

interface MenuProps extends ComponentProps<typeof DropdownMenu.Content> {
  /** The button that opens the menu. */
  readonly opener: ReactElement;
  /** Props for a menu that can also be opened from elsewhere. */
  readonly root?: ComponentProps<typeof DropdownMenu.Root>;
  /** Opens the menu beside its button, where it can use the window's full height. Ignored on phones. */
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
            // Do not refocus the menu button if the chosen item has focused an input, such as the palette's.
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
  /** A shortcut or remark shown at the end of the item. */
  readonly aside?: string | null | undefined;
}

export const MenuItem = ({ icon, aside, children, ...item }: MenuItemProps) => (
  <DropdownMenu.Item className="menu-item" {...item}>
    <Icon name={icon} />
    {children}
    {aside && <span className="menu-aside">{aside}</span>}
  </DropdownMenu.Item>
);

/** An item with a check mark. Choosing it leaves the menu open. */
export const MenuCheckbox = ({
  children,
  ...item
}: ComponentProps<typeof DropdownMenu.CheckboxItem>) => (
  <DropdownMenu.CheckboxItem
    className="menu-item"
    onSelect={(event) => event.preventDefault()}
    {...item}
  >
    <span className="menu-check">{item.checked && <Icon name="check" />}</span>
    {children}
  </DropdownMenu.CheckboxItem>
);

export const MenuLine = () => <DropdownMenu.Separator className="menu-line" />;
