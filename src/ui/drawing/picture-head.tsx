// Renders the header row above a picture, with its title and the view's own controls.

import { createContext, useContext, type ReactNode } from 'react';
import { createPortal } from 'react-dom';

/** The header row's element, provided by the main picture area. Views shown elsewhere have no header row. */
export const PictureHeadSlot = createContext<HTMLElement | null>(null);

interface Props {
  readonly title?: ReactNode;
  /** A short, muted description after the title. */
  readonly about?: string | undefined;
  /** Puts the title in the diagram's empty top left corner instead of in its own row. */
  readonly isInCorner?: boolean;
  readonly children?: ReactNode;
}

export function PictureHead({ title, about, isInCorner, children }: Props) {
  const slot = useContext(PictureHeadSlot);
  if (slot === null) return null;
  return createPortal(
    <>
      {title !== undefined && (
        <h2 className="picture-title" data-corner={isInCorner || undefined}>
          {title}
        </h2>
      )}
      {about !== undefined && <p className="picture-about ellipsis">{about}</p>}
      {children !== undefined && <div className="picture-controls">{children}</div>}
    </>,
    slot,
  );
}
