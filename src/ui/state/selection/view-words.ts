// Lets the open view supply the headline text that describes its own picture.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';

export interface ViewWords {
  /** If this is not set, the narrator supplies the headline. */
  readonly what?: string | undefined;
  /** The text below the headline, such as a reason or consequence. */
  readonly then?: string | null | undefined;
}

const NOTHING: ViewWords = {};

export const useViewWords = create<ViewWords>()(() => NOTHING);

/** Shows this text in the headline while the calling component is mounted. */
export function useHeadline({ what, then }: ViewWords): void {
  useLayoutEffect(() => useViewWords.setState({ what, then }, true), [what, then]);
  useLayoutEffect(() => () => useViewWords.setState(NOTHING, true), []);
}
