// The frame around every slide: a title, and a body that fills the remaining height.

import type { ReactNode } from 'react';
import { useShrinking } from '../../components/use-fitting-scale.ts';
import { useSize } from '../../components/use-size.ts';

interface Props {
  readonly title: ReactNode;
  /** The body is a flex column. Use `--unit` for sizes; a slide is at least 1280 by 720 units. */
  readonly children?: ReactNode;
}

export const SlideFrame = ({ title, children }: Props): ReactNode => (
  <section className="slide">
    <h1 className="slide-title">{title}</h1>
    <div className="slide-body">{children}</div>
  </section>
);

/** Fills the free space and shrinks its font until the content fits, because a projected slide cannot be scrolled. */
export function ShrinkToFit({ children }: { readonly children: ReactNode }): ReactNode {
  const [ref, size] = useSize<HTMLDivElement>();
  const factor = useShrinking(ref, size, '');
  return (
    <div className="slide-fitted" ref={ref}>
      <div style={{ fontSize: `${factor}em` }}>{children}</div>
    </div>
  );
}

/** A block of headings and paragraphs on a review slide. */
export const FittedText = ({ children }: { readonly children: ReactNode }): ReactNode => (
  <ShrinkToFit>
    <div className="review-words">{children}</div>
  </ShrinkToFit>
);

export const NumberedSteps = ({ steps }: { readonly steps: readonly string[] }): ReactNode => (
  <ShrinkToFit>
    <ol className="slide-list">
      {steps.map((step, i) => (
        <li key={step}>
          <b>{i + 1}</b>
          <p>{step}</p>
        </li>
      ))}
    </ol>
  </ShrinkToFit>
);

export const Statement = ({ children }: { readonly children: string }): ReactNode => (
  <ShrinkToFit>
    <p className="slide-statement">{children}</p>
  </ShrinkToFit>
);
