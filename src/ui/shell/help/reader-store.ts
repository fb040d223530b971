// Where the reader is in the manual, and where they came from. It outlasts the dialog, so Help opens where it was closed.

import { create } from 'zustand';

export interface Visit {
  /** A page and perhaps an anchor: `views.md#keyboard`. */
  readonly place: string;
  /** How far the page was scrolled when the reader left. Null: go to the anchor. */
  readonly scrollTop: number | null;
  /** The search that the reader left from. Back returns to its results. */
  readonly query: string;
  /** The search that led here. */
  readonly sought?: string;
}

interface Reader {
  readonly visit: Visit;
  readonly earlier: readonly Visit[];
  readonly query: string;
  /** On a narrow screen the contents take the place of the page. */
  readonly contentsOpen: boolean;
}

const VISITS_KEPT = 100;

export const useReader = create<Reader>()(() => ({
  visit: { place: 'views.md', scrollTop: null, query: '' },
  earlier: [],
  query: '',
  contentsOpen: false,
}));

let scrollTop: number | null = null;

/** Scrolling is noted outside the store, so that it renders nothing. */
export const noteScroll = (top: number): void => void (scrollTop = top);

/** Restores the scroll position that the page had when Help was closed. */
export const resume = (): void =>
  useReader.setState(({ visit }) => ({ visit: { ...visit, scrollTop } }));

export const goTo = (place: string): void =>
  useReader.setState(({ visit, earlier, query }) => ({
    visit: { place, scrollTop: null, query: '', sought: query },
    earlier: [...earlier, { ...visit, scrollTop, query }].slice(-VISITS_KEPT),
    query: '',
    contentsOpen: false,
  }));

export function goBack(): void {
  const { earlier } = useReader.getState();
  const visit = earlier.at(-1);
  if (visit === undefined) return;
  useReader.setState({
    visit,
    earlier: earlier.slice(0, -1),
    query: visit.query,
    contentsOpen: false,
  });
}
