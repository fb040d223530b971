// Lets the open view supply the headline text that describes its own picture.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';

export interface ViewWords {
  /** If this is not set, the narrator supplies the headline. */
  readonly what?: string | undefined;
  /** The text below the headline, such as a reason or consequence. */
  readonly then?: string | null | undefined;
  /** Set if `what` is still the narrator's headline, which then keeps its “Why?”. */
  readonly isNarrated?: boolean | undefined;
}

const NOTHING: ViewWords = {};

export const useViewWords = create<ViewWords>()(() => NOTHING);

/** Shows this text in the headline while the calling component is mounted. */
export function useHeadline({ what, then, isNarrated }: ViewWords): void {
  useLayoutEffect(
    () => useViewWords.setState({ what, then, isNarrated }, true),
    [what, then, isNarrated],
  );
  useLayoutEffect(() => () => useViewWords.setState(NOTHING, true), []);
}
