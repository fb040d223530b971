// Outlines the entity that the hovered action would affect, and shows the action's cost below the picture.

import { useEffect, useLayoutEffect, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { elementOf } from '../../actions/find-element.ts';
import { targetOf } from '../../actions/entity-element.ts';
import { commandsOf } from '../../actions/tool-commands.ts';
import { needsLinkEnd } from '../../actions/apply-tool.ts';
import type { Box } from '../../drawing/geometry.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { setPreview, usePreview, type PreviewTarget } from '../../state/selection/preview-store.ts';
import { usePalette } from '../../state/selection/palette-store.ts';
import { isSameEntity, entityId } from '../../state/selection/entities.ts';
import { useViewer, type Entity } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { poll } from '../../clock/timers.ts';
import { useCost } from './use-actions.ts';

export function TargetOutline({ frame }: { readonly frame: Element }) {
  const aim = usePreview((state) => (state.isMarked ? state.aim : null));
  useToolPreview();
  return aim?.entity === undefined ? null : (
    <Outline key={entityId(aim.entity)} frame={frame} aim={aim} entity={aim.entity} />
  );
}

/** While a tool is active, previews it on whichever node has the pointer or focus. */
function useToolPreview(): void {
  const { source } = useLive();
  const tool = useViewer((viewer) => viewer.tool);
  const end = useViewer((viewer) => viewer.toolEnd);
  useEffect(() => {
    if (tool === null || needsLinkEnd(tool, end)) return undefined;
    const follow = ({ target }: Event): void => {
      const { aim, asksFirst } = usePreview.getState();
      const [entity] = targetOf(target) ?? [];
      if (asksFirst || isSameEntity(entity, aim?.entity)) return;
      if (entity?.type === 'node' && commandsOf(source.world, tool, entity) !== null)
        setPreview({ entity, tool });
      else if (aim !== null) setPreview(null);
    };
    const stop = new AbortController();
    for (const type of ['pointerover', 'pointermove', 'focusin'])
      document.addEventListener(type, follow, { signal: stop.signal });
    return () => {
      stop.abort();
      setPreview(null);
    };
  }, [source, tool, end]);
}

interface OutlineProps {
  readonly frame: Element;
  /** The hovered action or tool that is being previewed. */
  readonly aim: PreviewTarget;
  readonly entity: Entity;
}

/** Returns the entity's box, or null if it is out of view. A link is a line, so only its midpoint is used. */
function boxOf(entity: Entity, frame: Element): Box | null {
  const element = elementOf(entity, frame);
  if (element === null) return null;
  // In the ring layout, a store's button covers only its name, so outline its whole card instead.
  const store = element.matches('[data-on]') ? element.getAttribute('data-node') : null;
  const outlined = (store && frame.querySelector(`[data-menu-of=${store}]`)) || element;
  const { left, top, width, height } = outlined.getBoundingClientRect();
  const outer = frame.getBoundingClientRect();
  const box = { x: left - outer.left, y: top - outer.top, width, height };
  const x = box.x + width / 2;
  const y = box.y + height / 2;
  if (x < 0 || y < 0 || x > outer.width || y > outer.height) return null;
  return element.matches('[data-link]') ? { x: x - 8, y: y - 8, width: 16, height: 16 } : box;
}

/** How often to measure the entity's position, because no event fires when it moves. */
const POLL_MS = 100;

function Outline({ frame, aim, entity }: OutlineProps) {
  const cost = useCost(aim);
  const hasTool = useViewer(({ tool }) => tool !== null);
  const asksFirst = usePreview((state) => state.asksFirst);
  const isPaletteOpen = usePalette(({ opened }) => opened !== null);
  const [box, setBox] = useState<Box | null>(null);
  const { phone } = useScreenKind();
  useLayoutEffect(() => {
    const measure = (): void => {
      const found = boxOf(entity, frame);
      setBox((before) => (equalPlain(before, found) ? before : found));
    };
    measure();
    return poll(POLL_MS, measure);
  }, [frame, entity]);
  const style = box && { left: box.x, top: box.y, width: box.width, height: box.height };
  return (
    <>
      {style && <div className="aim-mark" data-harmful={cost?.isHarmful} style={style} />}
      {/* The palette's row already shows the cost, and the note would cover buttons for as long as that row is chosen. */}
      {cost !== null && (hasTool || !(phone || isPaletteOpen)) && (
        <div className="action-note aim-note" role="status">
          <p data-harmful={cost.isHarmful}>{cost.sentence}</p>
          {hasTool && asksFirst && <p className="action-confirm">{t('Tap again to confirm.')}</p>}
        </div>
      )}
    </>
  );
}
