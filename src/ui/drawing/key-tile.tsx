// Renders a key as a rounded tile with its name and value. A lock turns it amber and adds a padlock.

import type { HTMLAttributes, ReactNode } from 'react';
import type { KeyState } from '../../projections/pictures/cluster/parts.ts';
import { Icon } from '../components/icon.tsx';

interface PadlockProps {
  readonly isPrimary?: boolean | undefined;
  /** Whether the lock is in the Raft log but not yet applied. */
  readonly isLogged?: boolean | undefined;
  /** The lock's transaction is decided, so it no longer blocks anyone. */
  readonly isOpen?: boolean | undefined;
}

/** A padlock icon at the top right corner of the nearest positioned ancestor. */
export const Padlock = ({ isPrimary, isLogged, isOpen }: PadlockProps): ReactNode => (
  <span
    className="padlock"
    data-primary={isPrimary || undefined}
    data-logged={isLogged || undefined}
  >
    <Icon name={isOpen ? 'unlock' : 'lock'} />
  </span>
);

interface Props extends HTMLAttributes<HTMLElement> {
  /** Without a name, the children provide the tile's content. */
  readonly name?: string;
  readonly value?: ReactNode;
  readonly state?: KeyState;
  readonly lock?: PadlockProps | undefined;
  /** Puts the value beside the name, for use in a list. */
  readonly isRow?: boolean;
  readonly isButton?: boolean;
}

export function KeyTile(props: Props): ReactNode {
  const { name, value, state, lock, isRow, isButton, className, children, ...rest } = props;
  const Tag = isButton ? 'button' : 'div';
  return (
    <Tag
      type={isButton ? 'button' : undefined}
      className={`key-tile ${className ?? ''}`}
      data-state={state ?? (lock ? 'locked' : 'applied')}
      data-row={isRow || undefined}
      {...rest}
    >
      {name !== undefined && <code className="ellipsis">{name}</code>}
      {value !== undefined && <b className="ellipsis">{value}</b>}
      {children}
      {lock && <Padlock {...lock} />}
    </Tag>
  );
}
