// Props that make part of a drawing act as a button that responds to a click, Enter or Space.

import type { KeyboardEvent, MouseEvent } from 'react';

type PressEvent = Pick<MouseEvent, 'currentTarget' | 'shiftKey'>;

export const button = (press: (event: PressEvent) => void) => ({
  role: 'button',
  tabIndex: 0,
  onClick: (event: MouseEvent) => press(event),
  onKeyDown: (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    press(event);
  },
});
