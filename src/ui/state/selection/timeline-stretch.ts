// The viewer's part in what the timeline shows: the zoom, and the window that is held while you look at the past, so that marks
// stand still under the hand.

import { create } from 'zustand';
import type { Micros } from '../../../tikv/ids.ts';
import { timelineWindow, zoomed, type TimelineWindow } from './timeline-window.ts';

interface Stretch {
  /** It is null until you zoom. */
  readonly span: Micros | null;
  /** The span that is drawn. */
  readonly shown: Micros;
  readonly held: TimelineWindow | null;
}

export const useStretch = create<Stretch>()(() => ({ span: null, shown: 12_000_000, held: null }));

export const setStretch = useStretch.setState;

/** Shows a shorter stretch (1) or a longer one (−1) than now. */
export function zoomBy(by: 1 | -1, liveAt: Micros): void {
  const { span: chosen, shown, held } = useStretch.getState();
  const span = zoomed(chosen ?? shown, by, liveAt);
  if (held === null) return setStretch({ span });
  // A held stretch grows into the past too. Otherwise zooming out would only add empty future.
  const from = by > 0 ? held.from : Math.min(held.from, timelineWindow(liveAt, span).from);
  return setStretch({ span, held: { from, to: from + span } });
}
