// Handles dragging a key onto another key, or a replica onto another store, with a mouse or by touch.

import { useState, type PointerEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { DraggedEntity, DropAction } from '../../actions/drops.ts';
import { targetOf } from '../../actions/entity-element.ts';
import { CLICK_THRESHOLD, useDrag } from '../../components/use-drag.ts';
import type { Point } from '../../drawing/geometry.ts';
import { watchKeys } from '../../navigation/keys.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { isOnBench } from '../../navigation/route.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import { showAnswer, useViewer } from '../../state/selection/viewer-store.ts';
import type { Drag } from './parts/drag-line.tsx';
import { toolsNow } from './use-tools.ts';

type ClientPoint = Pick<MouseEvent, 'clientX' | 'clientY'>;

/** The pointer's position in the picture's units. */
export function pointIn(picture: Element, { clientX, clientY }: ClientPoint): Point {
  const { left, top, width } = picture.getBoundingClientRect();
  const scale = width / picture.clientWidth;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** What a drag from this element may move. Key tiles cover most of a card, so dragging a key can also move its replica. */
function draggedAt(element: EventTarget): DraggedEntity[] {
  const [entity, found] = targetOf(element) ?? [];
  // Allow a money transfer between keys only on the workbench, which has the form that asks for the amount.
  const canTransfer = isOnBench(routeNow());
  if (entity?.type === 'key' && found?.parentElement)
    return [...(canTransfer ? [entity] : []), ...draggedAt(found.parentElement)];
  return entity?.type === 'node' && entity.region !== undefined
    ? [{ type: 'replica', store: entity.node, region: entity.region }]
    : [];
}

function dropAt(
  { source }: Live,
  dragged: readonly DraggedEntity[],
  at: ClientPoint,
): DropAction | undefined {
  const under = document.elementsFromPoint(at.clientX, at.clientY);
  const entities = under.flatMap((element) => targetOf(element)?.[0] ?? []);
  return dragged.flatMap((it) =>
    entities.flatMap((onto) => toolsNow()?.dropOf(source.world, it, onto) ?? []),
  )[0];
}

export function useDragAndDrop(): [Drag | null, (down: PointerEvent) => void] {
  const live = useLive();
  const [drag, setDrag] = useState<Drag | null>(null);
  const begin = useDrag({
    threshold: CLICK_THRESHOLD,
    onStart(down, gesture) {
      const dragged = draggedAt(down.target);
      if (dragged.length === 0 || useViewer.getState().tool !== null) return null;
      watchKeys(({ key }) => key === 'Escape' && gesture.abort(), gesture.signal);
      return { dragged, from: pointIn(down.currentTarget, down) };
    },
    onMove(pointer, { dragged, from }) {
      const drop = dropAt(live, dragged, pointer);
      const hint =
        dragged.length > 1 ? t('Drop it on another key or store') : t('Drop it on another store');
      const tone = drop === undefined ? 'plain' : drop.run === null ? 'fault' : 'replication';
      const to = pointIn(pointer.currentTarget, pointer);
      setDrag({ from, to, words: drop?.words ?? hint, tone });
    },
    onRelease(pointer, { dragged }) {
      const drop = pointer.hasMoved ? dropAt(live, dragged, pointer) : undefined;
      if (drop?.run === null) showAnswer(drop.words, true);
      else drop?.run(live);
    },
    onEnd: () => setDrag(null),
  });
  return [drag, begin];
}
