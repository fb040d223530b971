// Where the reader is in the manual, and where they came from. It outlasts the dialog, so that on the same screen Help opens
// where it was closed.

import { create } from 'zustand';

export interface Visit {
  /** A page and perhaps an anchor: `why.md#limits`. It is empty until Help first opens. */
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
  /** A search that was begun while the manual was still loading. */
  readonly earlyQuery: string | null;
  /** On a narrow screen the contents take the place of the page. */
  readonly contentsOpen: boolean;
}

const VISITS_KEPT = 100;

export const useReader = create<Reader>()(() => ({
  visit: { place: '', scrollTop: null, query: '' },
  earlier: [],
  earlyQuery: null,
  query: '',
  contentsOpen: false,
}));

let scrollTop: number | null = null;

/** Scrolling is noted outside the store, so that it renders nothing. */
export const noteScroll = (top: number): void => void (scrollTop = top);

/** The place for the screen on which Help was last opened. */
let screenPlace = '';

/** Opens the place that the address names. If it names none, Help goes on where it was closed, unless the screen has changed. */
export function arrive(named: string, forScreen: string): void {
  const { visit, query } = useReader.getState();
  const isResumed = named === '' ? forScreen === screenPlace : named === visit.place;
  screenPlace = forScreen;
  if (isResumed && query === '') return useReader.setState({ visit: { ...visit, scrollTop } });
  // A query that came along only marks its match. It was not typed here, so Back does not return to it.
  useReader.setState({ query: '' });
  return goTo(named === '' ? forScreen : named, query);
}

export const goTo = (place: string, sought = useReader.getState().query): void =>
  useReader.setState(({ visit, earlier, query }) => ({
    visit: { place, scrollTop: null, query: '', sought },
    earlier:
      visit.place === '' ? [] : [...earlier, { ...visit, scrollTop, query }].slice(-VISITS_KEPT),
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
