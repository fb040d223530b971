// What the open view says about its own picture. The view knows it, and the headline shows it.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';

export interface ViewWords {
  /** Without it, the narrator keeps the headline. */
  readonly what?: string | undefined;
  readonly then?: string | null | undefined;
}

const NOTHING: ViewWords = {};

export const useViewWords = create<ViewWords>()(() => NOTHING);

/** Says these words for as long as the caller is on the screen. */
export function useSaying({ what, then }: ViewWords): void {
  useLayoutEffect(() => useViewWords.setState({ what, then }, true), [what, then]);
  useLayoutEffect(() => () => useViewWords.setState(NOTHING, true), []);
}
