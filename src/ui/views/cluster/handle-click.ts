// Decides what a click on the cluster picture does. A lesson has the first say, and the active tool the second.
// Untranslated file: its strings are selectors.

import type { MouseEvent } from 'react';
import { entityAt } from '../../actions/entity-element.ts';
import type { Live } from '../../state/cluster/live.ts';
import { select, setViewer } from '../../state/selection/viewer-store.ts';
import { boxIn, idOf } from './layout/layout.ts';
import type { ShapeProps } from './parts/picture-shape.ts';
import { pointIn } from './use-drag-and-drop.ts';
import { toolsNow, withTools } from './use-tools.ts';

type Picture = Pick<ShapeProps, 'layout' | 'opening' | 'options'>;

/** `live` is null for a picture that is detached from the live cluster, which a click never changes. */
export function handleClick(live: Live | null, picture: Picture, event: MouseEvent): void {
  const { target, shiftKey } = event;
  if (!(target instanceof Element)) return;
  const [entity, element] = entityAt(target) ?? [];
  // A lesson or a fault tool takes a click on a key as a click on its store.
  const [clicked] = entityAt(element?.closest('.replica-card') ?? target) ?? [];
  if (clicked?.type === 'node' && picture.options.onNode?.(clicked.node)) return;
  const isSwitch = target.closest('.store-power') !== null;
  if (live && clicked && !isSwitch && toolsNow()?.applyTool(live, clicked, shiftKey)) return;
  if (togglesColumn(picture, target, event) || live === null) return;
  const index = target.closest<HTMLElement>('button.log-entry')?.dataset['index'];
  if (target.closest('[data-more-keys]')) setViewer({ view: 'map' });
  else if (entity?.type === 'node' && isSwitch)
    withTools(({ switchPower }) => switchPower(live, entity.node));
  else if (entity?.type === 'node' && index !== undefined) {
    setViewer({ region: entity.region ?? null });
    select({ type: 'entry', index: Number(index) });
  } else if (entity !== undefined)
    withTools(({ clickEntity }) => clickEntity(live, entity, shiftKey));
}

/** Opens or closes the column whose range was clicked. A stripe opens wherever it is clicked. */
function togglesColumn({ layout, opening }: Picture, target: Element, event: MouseEvent): boolean {
  const { plan, boxes, ranges } = layout;
  const named = target.closest<HTMLElement>('[data-range]')?.dataset['range'];
  const { x } = pointIn(event.currentTarget, event);
  const isStripeAt = (startKey: string): boolean => {
    const box = boxIn(boxes, idOf.column(startKey));
    return x >= box.x && x < box.x + box.width && !ranges.some((it) => it.startKey === startKey);
  };
  const isBackground = target.matches('.store-frame, .cluster-ground');
  const range = plan.ranges.find(({ startKey }) =>
    isBackground ? isStripeAt(startKey) : startKey === named,
  );
  if (range === undefined) return false;
  opening.openColumn(opening.open.includes(range.startKey) ? null : range.region);
  return true;
}
