// Renders a figure as text for a printed handout. The sentences need the whole run, so the handout has already computed
// them.

import type { ReactNode } from 'react';
import { paragraph } from '../../../language/translate.ts';
import type { TextProps } from '../../drawing/view-props.ts';

export const FigureText = ({ question }: TextProps): ReactNode => (
  <ul className="paper-picture">
    <li>
      <span>{paragraph(question.figure ?? [])}</span>
    </li>
  </ul>
);
