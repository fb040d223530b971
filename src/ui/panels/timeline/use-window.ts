// Chooses the timeline's time window. It moves in steps, and is frozen while the user views the past.

import { useEffect } from 'react';
import { hasCommandSince, slowWrites, storyStart, latestProblemWrite } from './slow-writes.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Interval } from '../../../projections/topics/journal/search.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { setTimelineZoom, useTimelineZoom } from '../../state/selection/timeline-zoom.ts';
import {
  focusWindow,
  windowSpanOf,
  timelineWindow,
  windowAround,
  type TimelineWindow,
} from '../../state/selection/timeline-window.ts';
import { useWhyMarks } from '../../state/selection/why-marks.ts';
import { useIsPast, useLiveModel, useModel } from '../../state/cluster/live.ts';

/** Returns the interval around the latest slow or failed write, which stays in view until the next command. */
function writeEpisode(world: World): Interval | null {
  const { writes } = world.timeline;
  const write = latestProblemWrite(writes, slowWrites(writes));
  if (write === null || hasCommandSince(world, write)) return null;
  return { from: storyStart(world, write), to: write.endedAt };
}

/** Unfreezes the timeline when a new “Why?” explanation opens, so that its steps come into view. */
const releaseOnNewQuestion = (): (() => void) =>
  useWhyMarks.subscribe(({ marks }, before) => {
    if (marks?.steps.join() !== before.marks?.steps.join()) setTimelineZoom({ frozen: null });
  });

/** Returns the time window to show. `showsWrites` is false while the rows show accounts or transactions instead. */
export function useTimelineWindow(
  usualSpan: Micros,
  showsWrites: boolean,
  phone: boolean,
): TimelineWindow {
  const { span, frozen } = useTimelineZoom();
  const firstStep = useWhyMarks(({ marks }) => marks?.steps[0]);
  const lastStep = useWhyMarks(({ marks }) => marks?.steps.at(-1));
  const following = useLiveModel(
    (world, now) => {
      if (firstStep !== undefined && lastStep !== undefined)
        return focusWindow({ from: firstStep, to: lastStep }, now, { chosen: null, phone });
      const episode = showsWrites ? writeEpisode(world) : null;
      return episode === null
        ? timelineWindow(now, span ?? usualSpan)
        : focusWindow(episode, now, { chosen: span, phone });
    },
    [span, usualSpan, showsWrites, phone, firstStep, lastStep],
  );
  const around = useModel((_, now) => windowAround(now, frozen ?? following), [frozen, following]);
  const isPast = useIsPast();
  const window = isPast || frozen !== null ? around : following;
  const shown = windowSpanOf(window);
  useEffect(() => setTimelineZoom({ shown }), [shown]);
  useEffect(() => setTimelineZoom({ frozen: isPast ? around : null }), [isPast, around]);
  useEffect(releaseOnNewQuestion, []);
  return window;
}
