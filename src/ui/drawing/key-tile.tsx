// A key, in every picture: a rounded tile with its name and value. A lock turns it amber and adds a padlock.

import type { HTMLAttributes, ReactNode } from 'react';
import type { KeyState } from '../../projections/pictures/cluster/parts.ts';
import { Icon } from '../components/icon.tsx';

interface PadlockProps {
  readonly isPrimary?: boolean | undefined;
  /** The lock is only in the log so far. */
  readonly isLogged?: boolean | undefined;
  /** Its transaction is decided, so the lock no longer holds anybody up. */
  readonly isOpen?: boolean | undefined;
}

/** It sits on the upper right corner of the positioned element around it. */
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
  /** A tile without a name has a face of its own, in its children. */
  readonly name?: string;
  readonly value?: ReactNode;
  readonly state?: KeyState;
  readonly lock?: PadlockProps | undefined;
  /** In a list, the value stands beside the name. */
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
