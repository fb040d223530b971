// The text version of the Inside view (a replica's memory and disk), for printed handouts.

import type { ReactNode } from 'react';
import { TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export const InsideText = ({ question }: TextProps): ReactNode => (
  <TextBoxes boxes={question.inside ?? []} />
);
