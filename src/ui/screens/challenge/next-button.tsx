// The primary button that leads to the next item after a challenge is solved.

import type { ReactNode } from 'react';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { BigButton } from '../../components/big-button.tsx';

export const NextButton = ({ words, go }: NavLink): ReactNode => (
  <BigButton isPrimary hasArrow onClick={go}>
    {words}
  </BigButton>
);
