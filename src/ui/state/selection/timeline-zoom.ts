// The timeline's zoom state. While the past is shown, the window is frozen so that nothing moves under the pointer.

import { create } from 'zustand';
import type { Micros } from '../../../tikv/ids.ts';
import { timelineWindow, zoomed, type TimelineWindow } from './timeline-window.ts';

interface TimelineZoom {
  /** Null until the user zooms. */
  readonly span: Micros | null;
  /** The span that is drawn. */
  readonly shown: Micros;
  /** The frozen window, or null if the timeline follows the present. */
  readonly frozen: TimelineWindow | null;
}

export const useTimelineZoom = create<TimelineZoom>()(() => ({
  span: null,
  shown: 12_000_000,
  frozen: null,
}));

export const setTimelineZoom = useTimelineZoom.setState;

/** Zooms in (1) or out (−1). */
export function zoomBy(direction: 1 | -1, liveAt: Micros): void {
  const { span: chosen, shown, frozen } = useTimelineZoom.getState();
  const span = zoomed(chosen ?? shown, direction, liveAt);
  if (frozen === null) return setTimelineZoom({ span });
  // When zooming out, extend the frozen range into the past too. Otherwise it would gain only empty future time.
  const from =
    direction > 0 ? frozen.from : Math.min(frozen.from, timelineWindow(liveAt, span).from);
  return setTimelineZoom({ span, frozen: { from, to: from + span } });
}
