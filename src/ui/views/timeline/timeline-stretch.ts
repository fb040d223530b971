// Which stretch of time the timeline shows: the part that you zoomed to. It does not move while you view the past, so that
// marks stand still under the hand; else it follows the newest moment.

import { create } from 'zustand';
import type { Micros } from '../../../tikv/ids.ts';
import { timelineWindow, zoomed } from './timeline-layout.ts';

interface Stretch {
  /** Null: what the width suggests. */
  readonly span: Micros | null;
  /** The span that is drawn. */
  readonly shown: Micros;
  /** Null: it follows the newest moment. */
  readonly from: Micros | null;
}

export const useStretch = create<Stretch>()(() => ({ span: null, shown: 16_000_000, from: null }));

export const setStretch = useStretch.setState;

/** A shorter stretch (1) or a longer one (−1), about what is drawn now. */
export function zoomBy(by: 1 | -1, liveAt: Micros): void {
  const { span, shown, from } = useStretch.getState();
  const next = zoomed(span ?? shown, by, liveAt);
  // A held stretch grows into the past too. Otherwise zooming out would only add empty future.
  const held = from === null || by > 0 ? from : Math.min(from, timelineWindow(liveAt, next).from);
  setStretch({ span: next, from: held });
}
