// Dragging a key onto another key, or a replica onto another store, with a mouse or a finger.

import { useEffect, useRef, useState, type PointerEvent as ReactPointerEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { Dragged, Drop } from '../../actions/drops.ts';
import { targetOf } from '../../actions/thing-element.ts';
import { lengthOf, type Point } from '../../drawing/geometry.ts';
import { watchKeys } from '../../navigation/keys.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { showAnswer, useViewer } from '../../state/selection/viewer-store.ts';
import type { Drag } from './parts/drag-line.tsx';
import { toolsNow } from './use-tools.ts';

/** A pointer that moves less than this is clicking. */
const STILL_PX = 6;

export const isStill = (from: Point, to: Point): boolean => lengthOf({ from, to }) <= STILL_PX;

type Pointed = Pick<MouseEvent, 'clientX' | 'clientY'>;

/** The pointer's place in the picture's own units. */
export function pointIn(picture: Element, { clientX, clientY }: Pointed): Point {
  const { left, top, width } = picture.getBoundingClientRect();
  const scale = width / picture.clientWidth;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** A tile fills most of its card, so dragging it moves the replica wherever it does not mean money. */
function draggedAt(element: EventTarget): Dragged[] {
  const [thing, found] = targetOf(element) ?? [];
  // Only the workbench has the form that asks for the amount.
  const canPay = isOnBench(routeNow());
  if (thing?.type === 'key' && found?.parentElement)
    return [...(canPay ? [thing] : []), ...draggedAt(found.parentElement)];
  return thing?.type === 'node' && thing.region !== undefined
    ? [{ type: 'replica', store: thing.node, region: thing.region }]
    : [];
}

function dropAt({ source }: Live, dragged: readonly Dragged[], at: Pointed): Drop | undefined {
  const under = document.elementsFromPoint(at.clientX, at.clientY);
  const things = under.flatMap((element) => targetOf(element)?.[0] ?? []);
  return dragged.flatMap((it) =>
    things.flatMap((onto) => toolsNow()?.dropOf(source.world, it, onto) ?? []),
  )[0];
}

export function useDrag(): [Drag | null, (down: ReactPointerEvent) => void] {
  const live = useLive();
  const [drag, setDrag] = useState<Drag | null>(null);
  const gesture = useRef<AbortController>(null);
  useEffect(() => () => gesture.current?.abort(), []);
  const begin = (down: ReactPointerEvent): void => {
    gesture.current?.abort();
    const dragged = draggedAt(down.target);
    if (dragged.length === 0 || down.button !== 0 || useViewer.getState().tool !== null) return;
    const picture = down.currentTarget;
    const from = pointIn(picture, down);
    const hint =
      dragged.length > 1 ? t('Drop it on another key or store') : t('Drop it on another store');
    const stop = new AbortController();
    const { signal } = stop;
    gesture.current = stop;
    let hasMoved = false;
    const onMove = (event: PointerEvent): void => {
      const to = pointIn(picture, event);
      hasMoved ||= !isStill(from, to);
      if (!hasMoved) return;
      const drop = dropAt(live, dragged, event);
      const tone = drop === undefined ? 'plain' : drop.run === null ? 'fault' : 'replication';
      setDrag({ from, to, words: drop?.words ?? hint, tone });
      // The click that ends a drag then goes to the picture, and selects nothing.
      picture.setPointerCapture(event.pointerId);
    };
    const onUp = (event: PointerEvent): void => {
      const drop = hasMoved ? dropAt(live, dragged, event) : undefined;
      stop.abort();
      if (drop?.run === null) showAnswer(drop.words, true);
      else drop?.run(live);
    };
    signal.addEventListener('abort', () => setDrag(null));
    addEventListener('pointermove', onMove, { signal });
    addEventListener('pointerup', onUp, { signal });
    addEventListener('pointercancel', () => stop.abort(), { signal });
    watchKeys(({ key }) => key === 'Escape' && stop.abort(), signal);
  };
  return [drag, begin];
}
