// The frame around explanatory figures and key diagrams. Each is drawn in its own units and scaled as a whole.

import type { ComponentProps, ReactNode } from 'react';
import type { ViewProps } from './view-props.ts';

interface FrameProps extends ComponentProps<'figure'> {
  readonly view: ViewProps;
  readonly className: string;
}

export const PictureFrame = ({ view, className, style, ...rest }: FrameProps): ReactNode => (
  <figure
    className={`picture-frame ${className}`}
    data-view={view.name}
    style={{ ...style, width: view.width, height: view.height, scale: `${view.scale}` }}
    {...rest}
  />
);

/** The scrollable part of a picture. It is focusable so that the keyboard can scroll it too. */
export const ScrollArea = ({ className = '', ...rest }: ComponentProps<'div'>): ReactNode => (
  <div className={`picture-scroll ${className}`} role="group" tabIndex={0} {...rest} />
);
