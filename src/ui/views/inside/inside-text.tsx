// The text form of a replica's inside, as a handout prints it.

import type { ReactNode } from 'react';
import { TextBoxes } from '../../drawing/text-boxes.tsx';
import type { TextProps } from '../../drawing/view-props.ts';

export const InsideText = ({ question }: TextProps): ReactNode => (
  <TextBoxes boxes={question.inside ?? []} />
);
