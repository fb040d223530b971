// Lets a group of similar elements share one tab stop, with the arrow keys moving focus between them.

import type { KeyboardEvent } from 'react';

export const ARROW_STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

/** Returns a key handler for the container of the elements that match `selector`. */
export const focusByArrows =
  (selector: string) =>
  (event: KeyboardEvent<HTMLElement>): void => {
    const step = ARROW_STEPS[event.key];
    if (step === undefined) return;
    const all = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)];
    const index = all.findIndex((each) => each === event.target);
    if (index < 0) return;
    event.preventDefault();
    all[index + step]?.focus();
  };
