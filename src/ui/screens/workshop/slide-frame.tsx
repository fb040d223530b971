// The frame of every slide: a title, and a body that takes the remaining height.

import type { ReactNode } from 'react';

interface Props {
  readonly title: ReactNode;
  /** The body is a flex column. Give sizes in `--unit`, in which the wall measures at least 1280 by 720. */
  readonly children?: ReactNode;
}

export const SlideFrame = ({ title, children }: Props): ReactNode => (
  <section className="slide">
    <h1 className="slide-title">{title}</h1>
    <div className="slide-body">{children}</div>
  </section>
);
