// The one primary button after a win.

import type { ReactNode } from 'react';
import type { Way } from '../../actions/lesson/item-list.ts';
import { Icon } from '../../components/icon.tsx';

export const OnwardButton = ({ words, go }: Way): ReactNode => (
  <button type="button" className="big-button big-primary" onClick={go}>
    <strong>{words}</strong>
    <Icon name="right" />
  </button>
);
