// The one primary button after a win.

import type { ReactNode } from 'react';
import type { Way } from '../../actions/lesson/item-list.ts';
import { Icon } from '../../components/icon.tsx';

/** The tools go with the win. If one of them had the focus, the keyboard goes on from here. */
function takeLostFocus(button: HTMLButtonElement | null): void {
  if (document.activeElement === document.body)
    button?.parentElement?.focus({ preventScroll: true });
}

export const OnwardButton = ({ words, go }: Way): ReactNode => (
  <button type="button" className="big-button big-primary" onClick={go} ref={takeLostFocus}>
    <strong>{words}</strong>
    <Icon name="right" />
  </button>
);
