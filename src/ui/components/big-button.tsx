// The large button for the main choices of a lesson, a challenge or a teacher's page.

import type { ComponentProps, ReactNode } from 'react';
import { Icon, type IconName } from './icon.tsx';

interface Props extends ComponentProps<'button'> {
  readonly isPrimary?: boolean | undefined;
  readonly icon?: IconName | undefined;
  /** Adds an arrow after the label, to show that the button leads to another page or step. */
  readonly hasArrow?: boolean;
}

export function BigButton(props: Props): ReactNode {
  const { isPrimary, icon, hasArrow, className, children, ...rest } = props;
  const classes = ['big-button', isPrimary && 'big-primary', className].filter(Boolean);
  return (
    <button type="button" className={classes.join(' ')} {...rest}>
      {icon !== undefined && <Icon name={icon} />}
      <strong>{children}</strong>
      {hasArrow && <Icon name="right" />}
    </button>
  );
}
