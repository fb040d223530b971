// Renders a figure as text for a printed handout. The sentences were computed in advance by running the lesson.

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
