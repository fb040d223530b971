// A figure's text form. Its sentences need the whole run, so the handout has written them already.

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
