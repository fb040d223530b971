// Holds the user's position and back history in the manual. It outlives the dialog, so on the same screen Help reopens
// where it was closed.

import { create } from 'zustand';

export interface ManualPosition {
  /** A page and an optional anchor, such as `why.md#ask-about-anything-else`. Empty until Help first opens. */
  readonly place: string;
  /** The scroll position when the user left the page, or null to scroll to the anchor. */
  readonly scrollTop: number | null;
  /** The search that was open when the user left. Back returns to its results. */
  readonly query: string;
  /** The search query that led to this page. */
  readonly foundBy?: string;
}

interface Reader {
  readonly visit: ManualPosition;
  readonly earlier: readonly ManualPosition[];
  readonly query: string;
  /** A query that was typed while the manual was still loading. */
  readonly earlyQuery: string | null;
  /** Whether the table of contents is open. On a narrow screen, it replaces the page. */
  readonly contentsOpen: boolean;
}

const HISTORY_MAX = 100;

export const useReader = create<Reader>()(() => ({
  visit: { place: '', scrollTop: null, query: '' },
  earlier: [],
  earlyQuery: null,
  query: '',
  contentsOpen: false,
}));

let scrollTop: number | null = null;

/** The scroll position is kept outside the store, so that scrolling causes no renders. */
export const noteScroll = (top: number): void => void (scrollTop = top);

/** The default manual location for the screen on which Help was last opened. */
let lastScreenDefault = '';

/** Opens `urlPlace`. If it is empty, Help resumes where it was closed, or at `screenDefault` if the screen changed. */
export function enterManual(urlPlace: string, screenDefault: string): void {
  const { visit, query } = useReader.getState();
  const isResumed =
    urlPlace === '' ? screenDefault === lastScreenDefault : urlPlace === visit.place;
  lastScreenDefault = screenDefault;
  if (isResumed && query === '') return useReader.setState({ visit: { ...visit, scrollTop } });
  // Clear a query that came from outside Help. Its match is still highlighted, but Back will not lead to search results.
  useReader.setState({ query: '' });
  return goTo(urlPlace === '' ? screenDefault : urlPlace, query);
}

export const goTo = (place: string, foundBy = useReader.getState().query): void =>
  useReader.setState(({ visit, earlier, query }) => ({
    visit: { place, scrollTop: null, query: '', foundBy },
    earlier:
      visit.place === '' ? [] : [...earlier, { ...visit, scrollTop, query }].slice(-HISTORY_MAX),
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
