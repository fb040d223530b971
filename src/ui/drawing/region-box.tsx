// Renders the box around a Region's keys, in pictures that do not draw its replicas as cards.

import type { ComponentProps, ReactNode } from 'react';

interface Props extends ComponentProps<'div'> {
  /** Whether to color the whole box rather than only its border. */
  readonly isFilled?: boolean;
}

export const RegionBox = ({ isFilled, className, ...rest }: Props): ReactNode => (
  <div className={`region-box ${className ?? ''}`} data-filled={isFilled || undefined} {...rest} />
);
