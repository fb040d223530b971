// The primary button that leads on after a challenge is solved.

import type { ReactNode } from 'react';
import type { Way } from '../../actions/lesson/item-list.ts';
import { BigButton } from '../../components/big-button.tsx';

export const OnwardButton = ({ words, go }: Way): ReactNode => (
  <BigButton isPrimary hasArrow onClick={go}>
    {words}
  </BigButton>
);
