// Lets the user scrub through the past by clicking or dragging on the timeline, or by using the playhead as a keyboard
// slider. Dragging near an edge scrolls the timeline, and a label beside the pointer shows the time.

import {
  useEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
} from 'react';
import type { World } from '../../../projections/state/world.ts';
import { t } from '../../../language/translate.ts';
import { duration, shortClock } from '../../../projections/state/format.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { CLICK_THRESHOLD, useDrag, type DragPointer } from '../../components/use-drag.ts';
import { typeScale } from '../../components/use-size.ts';
import { moveByKey } from '../../actions/move-by-key.ts';
import { setTimelineZoom, zoomBy } from '../../state/selection/timeline-zoom.ts';
import { windowSpanOf } from '../../state/selection/timeline-window.ts';
import {
  useFrame,
  useFrameAndLayout,
  useLive,
  useLiveModel,
  usePastView,
} from '../../state/cluster/live.ts';
import { snapped, px, type TimelineLayout } from './timeline-layout.ts';
import { instantsOf, markAt, type TimelineModel } from './timeline-model.ts';

export interface TimelineScrubProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly children?: ReactNode;
}

/** Dragging within this distance of an edge scrolls the timeline. */
const EDGE = 24;
/** The maximum fraction of the window to scroll per frame. */
const SCROLL_PER_FRAME = 0.02;
const TENTH: Micros = 100_000;

/** The slider moves in tenths of a second. */
const tenths = (at: Micros): number => Math.round(at / TENTH) / 10;
const liveTenths = (_: World, now: Micros): number => tenths(now);

/** Prevents touch flings. Chromium starts one after a quick swipe even where nothing scrolls, and it swallows the next tap. */
function preventFlings(timeline: HTMLElement | null): void {
  // Use a native listener, because React's touch listeners are passive.
  timeline?.addEventListener('touchmove', (event) => event.preventDefault(), { passive: false });
}

/** How far `x` is inside a scrolling zone. It is negative at the left edge, positive at the right and zero elsewhere. */
function edgeOvershoot(x: number, { left, right }: TimelineLayout): number {
  if (x < left + EDGE) return x - left - EDGE;
  return x > right - EDGE ? x - right + EDGE : 0;
}

export function TimelineScrub({ model, layout, children }: TimelineScrubProps) {
  const { window } = layout;
  const { source } = useLive();
  const { lookBack } = source;
  const [hoveredAt, setHoveredAt] = useState<Micros | null>(null);
  /** Where the pointer is pressed, in the drawing's own units. */
  const dragX = useRef<number | null>(null);
  const area = useRef<HTMLDivElement>(null);
  useEffect(() => preventFlings(area.current), []);
  const xOf = ({ clientX }: { clientX: number }) =>
    (clientX - (area.current?.getBoundingClientRect().left ?? 0)) / typeScale();
  const instantAt = (x: number) => snapped(layout, x, instantsOf(model));

  const scrubTo = (x: number): void => {
    if (dragX.current === null) setTimelineZoom({ frozen: window });
    dragX.current = x;
    lookBack.to(instantAt(x));
  };
  const onMove = (pointer: DragPointer): void => scrubTo(xOf(pointer));
  const onEnd = (): void => {
    dragX.current = null;
    if (source.looking === null) setTimelineZoom({ frozen: null });
  };
  const scrub = useDrag({ onStart: (event) => scrubTo(xOf(event)), onMove, onEnd });
  // On the traffic charts, scrub only after a drag begins, because a click selects a second.
  const scrubCurves = useDrag({ threshold: CLICK_THRESHOLD, axis: 'x', onMove, onEnd });
  const press = (event: PointerEvent): void => {
    if (event.target instanceof Element && event.target.matches('.curve-picker'))
      scrubCurves(event);
    // Ignore presses on the row labels and values at the left, which are not part of the time axis.
    else if (xOf(event) >= layout.left - EDGE) scrub(event);
  };
  // While the user drags near an edge, scroll the window, which a drag freezes so that it stops following the present.
  useFrame(() => {
    const x = dragX.current;
    if (x === null) return;
    const overshoot = edgeOvershoot(x, layout);
    if (overshoot === 0 || (overshoot > 0 && source.liveAt() <= window.to)) return;
    const span = windowSpanOf(window);
    const speed = Math.max(-1, Math.min(1, overshoot / (2 * EDGE)));
    const shift = Math.round(span * SCROLL_PER_FRAME * speed);
    const earliest = Math.min(window.from, Math.max(0, lookBack.begins() - span / 8));
    const from = Math.min(
      Math.max(window.from + shift, earliest),
      Math.max(earliest, source.liveAt() - span / 2),
    );
    if (from === window.from) return;
    setTimelineZoom({ frozen: { from, to: from + span } });
    lookBack.to(layout.at(x));
  });
  return (
    <div
      ref={area}
      className="timeline-scrub"
      data-testid="timeline"
      onPointerDown={press}
      onPointerMove={(event) => setHoveredAt(instantAt(xOf(event)))}
      onPointerOut={() => setHoveredAt(null)}
      onWheel={({ deltaY }) => zoomBy(deltaY < 0 ? 1 : -1, source.liveAt())}
    >
      {children}
      <HoverLabel at={hoveredAt} model={model} layout={layout} />
      <Handle layout={layout} />
    </div>
  );
}

/** Shows the time under the pointer, and what happened then. */
function HoverLabel({ at, model, layout }: TimelineScrubProps & { readonly at: Micros | null }) {
  const { source } = useLive();
  if (at === null || at > source.liveAt()) return null;
  const x = layout.x(at);
  const mark = markAt(model, layout, at);
  const time = shortClock(at);
  const isLeft = x > (layout.left + layout.right) / 2;
  return (
    <div className="timeline-pointed" style={{ left: px(x) }} aria-hidden="true">
      <span className={isLeft ? 'timeline-pointed-words is-left' : 'timeline-pointed-words'}>
        {mark === '' ? t('{time}\u00a0s', { time }) : t('{time}\u00a0s: {mark}', { time, mark })}
      </span>
    </div>
  );
}

/** The playhead as an accessible slider. */
function Handle({ layout }: { layout: TimelineLayout }) {
  const { source } = useLive();
  const { lookBack } = source;
  const ref = useRef<HTMLDivElement>(null);
  const past = usePastView();
  const liveSeconds = useLiveModel(liveTenths);
  useFrameAndLayout((now) => {
    const left = px(layout.x(now));
    // Skip the write if nothing changed, because reading a style is cheaper than having the browser parse it again.
    if (ref.current !== null && ref.current.style.left !== left) ref.current.style.left = left;
  });
  const onKeyDown = (event: KeyboardEvent) => {
    if (!moveByKey(source, event.key, event.shiftKey)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const shown = past === null ? liveSeconds : tenths(past.at);
  const ago = past === null ? 0 : source.liveAt() - past.at;
  return (
    <div
      ref={ref}
      className="timeline-handle"
      role="slider"
      tabIndex={0}
      aria-label={t('Playhead')}
      aria-valuemin={tenths(lookBack.begins())}
      aria-valuemax={liveSeconds}
      aria-valuenow={shown}
      aria-valuetext={
        past === null
          ? t('{time} seconds, now', { time: liveSeconds })
          : t('{time} seconds, {ago} ago', { time: shortClock(past.at), ago: duration(ago) })
      }
      onKeyDown={onKeyDown}
    />
  );
}
