// The bar of actions on the selected thing, in every view of the workbench. A client opens its form instead.

import { useEffect, useMemo, useRef, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { versionsOfKey } from '../../../projections/topics/transactions/key-home.ts';
import { elementOf, touched } from '../../actions/thing-element.ts';
import { clientToAsk } from '../../actions/key-requests.ts';
import { openForm } from '../../actions/touch.ts';
import type { Box } from '../../drawing/geometry.ts';
import { typeScale, useScreenKind, type Size } from '../../components/use-size.ts';
import { usePalette } from '../../state/selection/palette-store.ts';
import { keyThing, thingId, thingOf } from '../../state/selection/things.ts';
import { select, useViewer, type Target } from '../../state/selection/viewer-store.ts';
import { useModel, useLive } from '../../state/cluster/live.ts';
import { AimMark } from './aim-mark.tsx';
import { isFree, placeBar, placeInHead, type BarPlace, type Surroundings } from './bar-place.ts';
import { boxIn, takenIn, thingBox, useMeasuring } from './measure.ts';
import { OpenClient } from './open-client.tsx';
import { ThingButtons } from './thing-buttons.tsx';
import { useBarFocus } from './use-bar-focus.ts';
import { usePictureGestures } from './use-picture-gestures.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** It measures and listens in the element that it is put into. */
export function ThingBar() {
  const [frame, setFrame] = useState<Element | null>(null);
  return frame === null ? (
    <span hidden ref={(marker) => void (marker && setFrame(marker.parentElement))} />
  ) : (
    <OnPicture frame={frame} />
  );
}

function OnPicture({ frame }: { readonly frame: Element }) {
  const selection = useViewer((viewer) => viewer.selection);
  const hasTool = useViewer(({ tool }) => tool !== null);
  const isTyping = usePalette(({ opened }) => opened !== null);
  const thing = useMemo(() => thingOf(selection), [selection]);
  usePictureGestures(frame);
  useDraftOpensForm();
  useSampleStaysSelected(thing);
  const isShown = thing !== null && !hasTool && !isTyping;
  const isClient = thing?.type === 'node' && thing.node.startsWith('c');
  return (
    <>
      {isShown &&
        (isClient ? (
          <OpenClient key={thing.node} frame={frame} thing={thing} />
        ) : (
          <Bar key={thingId(thing)} frame={frame} thing={thing} />
        ))}
      <AimMark frame={frame} />
    </>
  );
}

/** A selected sample stays selected when it changes its kind, in either direction of time. */
function useSampleStaysSelected(thing: Target | null): void {
  const moved = useModel(
    (world) => {
      if (thing?.type !== 'key') return null;
      const { key, space } = thing;
      const { raw, converted } = world.samples;
      if (converted.includes(key)) return space === 'raw' ? keyThing(key) : null;
      const isOnlyRaw = raw.includes(key) && versionsOfKey(world, key) === null;
      return isOnlyRaw && space !== 'raw' ? keyThing(key, 'raw') : null;
    },
    [thing],
  );
  useEffect(() => {
    if (moved !== null) select(moved);
  }, [moved]);
}

/** Dragging one account onto another asks for the amount in a client's form. */
function useDraftOpensForm(): void {
  const { source } = useLive();
  useEffect(
    () =>
      useViewer.subscribe(({ draft }, before) => {
        const client =
          draft !== before.draft && draft?.asks ? clientToAsk(source.world) : undefined;
        if (client !== undefined) openForm(client);
      }),
    [source],
  );
}

interface BarProps {
  readonly frame: Element;
  readonly thing: Target;
}

/**
 * The places, from best to worst: at the thing, in the row above the picture, in the place of that row's title, at the foot of
 * the picture, and docked below the picture, which then gets smaller.
 */
interface Placed extends BarPlace {
  readonly where: 'thing' | 'head' | 'title' | 'foot' | 'docked';
  /** The note about an action covers no data beside the bar. */
  readonly hasNoteRoom: boolean;
  /** The middle of the thing, from the bar's start. */
  readonly tip: number;
  readonly isRight: boolean;
}

const COLUMN = { width: 148, button: 34, padding: 21 };
/** Text can appear under a bar that stands still, so its place is checked at this interval too. */
const CHECK_MS = 1000;

function Bar({ frame, thing }: BarProps) {
  const { phone } = useScreenKind();
  const bar = useRef<HTMLDivElement>(null);
  const element = useRef<Element | null>(null);
  const last = useRef<{ seen: unknown; at: number; row: Size } | null>(null);
  const [placed, setPlaced] = useState<Placed | null>(null);
  useBarFocus(bar, element);
  useMeasuring(frame, () => {
    const tools = bar.current?.querySelector<HTMLElement>('.thing-tools');
    if (!tools || placed?.where === 'docked') return;
    element.current = elementOf(thing, frame, touched.current);
    const box = thingBox(frame, element.current);
    const area = areaOf(frame, phone);
    const size = { width: tools.offsetWidth, height: tools.offsetHeight };
    // Cards can glide under a bar whose own thing stays in place.
    const isGliding = frame.querySelector('[data-gliding]') !== null;
    const seen = [box, area, size, isGliding, frame.querySelector('.stage-head')?.textContent];
    const hasMoved = !equalPlain(last.current?.seen, seen);
    const isInUse = tools.matches(':hover, :has([aria-expanded="true"])');
    const now = wallClock.now();
    // In the row above the picture, only that row's own text can get under the bar.
    const isInHead = placed?.where === 'head' || placed?.where === 'title';
    if (!hasMoved && (isInUse || isInHead || now < (last.current?.at ?? 0) + CHECK_MS)) return;
    const isPlainRow = placed === null || (placed.where === 'thing' && !placed.isColumn);
    const row = isPlainRow ? size : (last.current?.row ?? size);
    last.current = { seen, at: now, row };
    const taken = takenIn(frame);
    if (!hasMoved && placed?.where === 'thing' && isFree({ ...placed, ...size }, { area, taken }))
      return;
    const column = phone ? null : columnOf(tools);
    const next = placeOf(frame, { area, thing: box, taken, row, column }, size.width);
    if (!equalPlain(placed, next)) setPlaced(next);
  });
  const style = placed && { left: placed.x, top: placed.y, '--tip': `${placed.tip}px` };
  return (
    <div
      ref={bar}
      className="thing-bar"
      data-where={placed?.where}
      data-column={placed?.isColumn}
      data-above={placed?.isAbove}
      data-right={placed?.isRight}
      style={style ?? undefined}
    >
      <ThingButtons
        thing={thing}
        isColumn={placed?.isColumn === true}
        isNamed={placed !== null && placed.where !== 'thing'}
        noteBelow={phone || placed?.hasNoteRoom === false ? frame : undefined}
      />
    </div>
  );
}

function areaOf(frame: Element, phone: boolean): Box {
  const margin = phone ? 8 : 2;
  return { x: margin, y: 2, width: frame.clientWidth - 2 * margin, height: frame.clientHeight - 4 };
}

function columnOf(tools: Element): Size {
  const scale = typeScale();
  const buttons = tools.querySelectorAll('button').length;
  return {
    width: COLUMN.width * scale,
    height: (buttons * COLUMN.button + COLUMN.padding) * scale,
  };
}

/** `width` is the bar's width as it is drawn now, which includes the thing's name in the row above the picture. */
function placeOf(frame: Element, around: Surroundings, width: number): Placed {
  const { thing, area, row, column } = around;
  const near = placeBar(around);
  if (near !== null) {
    const isRight = near.x + row.width / 2 > area.width * 0.6;
    const size = near.isColumn && column !== null ? column : row;
    return {
      ...near,
      where: 'thing',
      isRight,
      hasNoteRoom: isFree(noteBox(near, size, isRight), around),
      tip: thing === null ? 0 : Math.round(thing.x + thing.width / 2 - near.x),
    };
  }
  const away = { tip: 0, isRight: false, hasNoteRoom: false };
  const head = column === null ? null : frame.querySelector('.stage-head');
  if (head !== null) {
    const named = { ...around, row: { ...row, width: Math.max(width, row.width) } };
    const strip = boxIn(frame, head);
    const beside = placeInHead(strip, named);
    if (beside !== null) return { ...away, ...beside, where: 'head' };
    const instead = placeInHead(strip, { ...named, taken: takenIn(frame, TITLE) });
    if (instead !== null) return { ...away, ...instead, where: 'title' };
  }
  const foot = { x: area.x, y: area.y + area.height - row.height - FOOT_GAP };
  const where = isFree({ ...foot, ...row, width: Math.max(width, row.width) }, around)
    ? 'foot'
    : 'docked';
  const place = where === 'foot' ? foot : { x: 0, y: 0 };
  return { ...away, ...place, isColumn: false, isAbove: false, where };
}

const FOOT_GAP = 6;
const TITLE = '.picture-title, .picture-about';

/** The room that a usual note needs: one long line beside a row, or a few short ones beside a column. */
function noteBox({ x, y, isAbove, isColumn }: BarPlace, bar: Size, isRight: boolean): Box {
  const scale = typeScale();
  const width = (isColumn ? 220 : 420) * scale;
  const height = (isColumn ? 64 : 18) * scale;
  return {
    x: isRight ? x + bar.width - width : x,
    y: isAbove ? y - height : y + bar.height,
    width,
    height,
  };
}
