// Renders the timeline, which shows leaders, writes and commands over time, with the playhead at the moment on screen.

import { memo, useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import { Patterns } from '../../drawing/patterns.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { defaultSpan } from '../../state/selection/timeline-window.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useLiveModel } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { usePinned, useCoversAllRegions } from '../../state/view/use-view.ts';
import { histogramPath } from './histogram.ts';
import { LeaderRow } from './leader-row.tsx';
import { PINNED_SPAN, pinnedTimeline } from './pinned-bands.ts';
import { PinnedBands } from './pinned-timeline.tsx';
import { DiscardedPast, NowMark, Playhead, StepLeads, useMarkers, WhySteps } from './playhead.tsx';
import { crossingsOf, Labels, Ticks, type TimelineLabel } from './timeline-commands.tsx';
import { layoutTimeline, timelineRowsOf } from './timeline-layout.ts';
import {
  timelineModel,
  timelineDescription,
  type PartProps,
  type TimelineFrame,
} from './timeline-model.ts';
import { TimelineScrub } from './timeline-scrub.tsx';
import { AxisTicks } from './time-band.tsx';
import { TxnRows } from './timeline-txn-rows.tsx';
import { timelineTxns } from './timeline-txns.ts';
import { useTimelineWindow } from './use-window.ts';
import { writesModel } from './writes-model.ts';
import { WritesRow } from './writes-row.tsx';
import { nameWord } from '../../../projections/topics/transactions/txn-words.ts';

export interface TimelineViewProps {
  readonly width: number;
  readonly height: number;
  /** Whether to use the compact layout for phones, which leaves out row labels such as “Leader” and “Writes”. */
  readonly phone: boolean;
}

/** The space on each side of the time axis. `leftOfNames` applies when the rows are named after keys or transactions. */
const MARGINS = {
  phone: { left: 16, leftOfNames: 54, right: 16 },
  desktop: { left: 100, leftOfNames: 124, right: 32 },
};

export const TimelineView = memo(function TimelineView(props: TimelineViewProps) {
  const { width, height, phone } = props;
  const pins = usePinned();
  const selectedTs = useViewer(({ selection }) =>
    selection?.type === 'transaction' && pins.length === 0 ? selection.startTs : null,
  );
  const txns = useLiveModel((world, now) => timelineTxns(world, now, selectedTs), [selectedTs]);
  // The rows show the pinned keys (bank accounts) if there are any, or else `txns`, or else the leaders and writes.
  const showsWrites = pins.length === 0 && txns === null;
  const margins = phone ? MARGINS.phone : MARGINS.desktop;
  const left = showsWrites ? margins.left : margins.leftOfNames;
  const rightMargin = margins.right;
  const watchedSpan = useScene(({ watched }) => watched?.span ?? Infinity);
  const usualSpan = txns?.span ?? Math.min(watchedSpan, defaultSpan(width - left - rightMargin));
  const window = useTimelineWindow(pins.length === 0 ? usualSpan : PINNED_SPAN, showsWrites, phone);
  const layout = useMemo(
    () => layoutTimeline(window, { width, left, rightMargin }),
    [window, width, left, rightMargin],
  );
  const rows = timelineRowsOf(height);
  const isAllRegions = useCoversAllRegions();
  // Lessons leave out the terms, because their readers may not know that word yet.
  const showsTerms = useRoute(isOnBench);
  const model = useLiveModel(
    (world, _now, region) =>
      timelineModel(world, layout, { region: isAllRegions ? null : region, showsTerms }),
    [layout, isAllRegions, showsTerms],
  );
  const frame = { layout, rows };
  const markers = useMarkers(frame, phone);
  const explainedOp = markers.marks?.op ?? null;
  const writes = useLiveModel(
    (world, now) => (showsWrites ? writesModel(world, now, layout, explainedOp) : null),
    [showsWrites, layout, explainedOp],
  );
  const pinnedRows = useLiveModel(
    (world, now) => (pins.length === 0 ? null : pinnedTimeline(world, pins, window, now)),
    [pins, window],
  );
  const selectedTxn = txns?.txns.find(({ startTs }) => startTs === selectedTs);
  const extraLabels = pinnedRows?.words ?? commitWords(selectedTxn);
  const part = { model, ...frame };
  return (
    <>
      <svg
        className="timeline-drawing"
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={timelineDescription(model)}
      >
        <Patterns prefix="timeline" />
        {pinnedRows !== null && (
          <PinnedBands
            timeline={pinnedRows}
            layout={layout}
            top={rows.band}
            height={rows.foot - rows.band}
            crossings={crossingsOf(part)}
          />
        )}
        {writes !== null && <RegionRows {...part} counts={writes.counts} phone={phone} />}
        <Ticks {...part} />
        <Axis {...frame} />
        <DiscardedPast {...frame} />
        <StepLeads {...markers} />
        {markers.now !== null && <NowMark x={markers.now} {...markers} />}
      </svg>
      <TimelineScrub model={model} layout={layout} />
      <Labels {...part} more={extraLabels} obstacles={markers.obstacles} size={phone ? 12 : 13} />
      {writes !== null && (
        <WritesRow model={writes} explained={explainedOp} phone={phone} {...frame} />
      )}
      {txns !== null && <TxnRows txns={txns.txns} {...frame} />}
      <svg className="timeline-above" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
        {selectedTxn !== undefined && selectedTxn.committedAt !== null && (
          <path
            className="commit-instant"
            d={`M${layout.x(selectedTxn.committedAt)} ${rows.marks}V${rows.foot}`}
          />
        )}
        <Playhead {...markers} />
      </svg>
      <WhySteps {...markers} />
    </>
  );
});

function commitWords(txn?: { name: string; committedAt: number | null }): TimelineLabel[] {
  if (txn === undefined || txn.committedAt === null) return [];
  const text = t('{txn}’s commit point', { txn: nameWord(txn.name) });
  return [{ key: 'commit', at: txn.committedAt, text, kind: 'commit' }];
}

interface RegionRowsProps extends PartProps {
  readonly counts: readonly number[] | null;
  readonly phone: boolean;
}

function RegionRows({ counts, phone, ...part }: RegionRowsProps) {
  const { model, layout, rows } = part;
  const { elections } = model;
  const foot = rows.band + rows.bandHeight;
  return (
    <>
      {!phone && (
        <g className="timeline-label">
          <text x="32" y={rows.band + rows.bandHeight / 2 + 4.5}>
            {elections === null ? t('Leader') : t('Elections')}
          </text>
          <text x="32" y={rows.writes + 4.5}>
            {t('Writes')}
          </text>
        </g>
      )}
      <LeaderRow {...part} size={phone ? 12 : 13} />
      {elections !== null && (
        <>
          <path className="timeline-base" d={`M${layout.left} ${foot + 0.5}H${layout.right}`} />
          <path
            data-mark="elections"
            className="bars-elections"
            d={histogramPath(layout, elections, { foot, height: rows.bandHeight })}
          />
        </>
      )}
      {counts !== null && (
        <path
          data-mark="writes"
          className="bars-writes"
          d={histogramPath(layout, counts, { foot: rows.foot, height: 24 })}
        />
      )}
    </>
  );
}

/** Draws the time axis. If part of it is compressed, two slashes mark where that part begins. */
function Axis({ layout, rows }: TimelineFrame) {
  const { axis, band, bandHeight } = rows;
  const { squeezedFrom } = layout.window;
  const x = squeezedFrom === undefined ? null : layout.x(squeezedFrom);
  const slash = (at: number): string => `M${at + 3} ${band - 3}l-6 ${bandHeight + 6}`;
  return (
    <g className="axis">
      {axis !== null && <AxisTicks layout={layout} y={axis} />}
      {x !== null && (
        <g data-mark="squeezed">
          <path className="axis-gap" d={slash(x)} />
          <path d={`${slash(x - 3)}${slash(x + 3)}`} />
        </g>
      )}
    </g>
  );
}
