// What the open view says about its own picture. The view knows it, and Now shows it.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';

export interface ViewWords {
  /** Now's headline. Without it, the news of the cluster keep the headline. */
  readonly what?: string | undefined;
  readonly then?: string | null | undefined;
  /** A sentence below the headline and its buttons. */
  readonly note?: string | undefined;
}

const NOTHING: ViewWords = {};

export const useViewWords = create<ViewWords>()(() => NOTHING);

/** Says these words for as long as the caller is on the screen. */
export function useSaying({ what, then, note }: ViewWords): void {
  useLayoutEffect(() => useViewWords.setState({ what, then, note }, true), [what, then, note]);
  useLayoutEffect(() => () => useViewWords.setState(NOTHING, true), []);
}
