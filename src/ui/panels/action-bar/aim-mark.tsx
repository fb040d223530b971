// Outlines the entity that the hovered action would affect, and shows the action's cost below the picture.

import { useEffect, useLayoutEffect, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { elementOf } from '../../actions/find-element.ts';
import { targetOf } from '../../actions/thing-element.ts';
import { commandsOf } from '../../actions/tool-work.ts';
import { wantsEnd } from '../../actions/touch.ts';
import type { Box } from '../../drawing/geometry.ts';
import { useScreenKind } from '../../components/use-size.ts';
import { aimAt, useAim, type Aim } from '../../state/selection/aim-store.ts';
import { isSameThing, thingId } from '../../state/selection/things.ts';
import { useViewer, type Target } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { poll } from '../../clock/timers.ts';
import { useCost } from './use-actions.ts';

export function AimMark({ frame }: { readonly frame: Element }) {
  const aim = useAim((state) => (state.isMarked ? state.aim : null));
  useToolAim();
  return aim?.thing === undefined ? null : (
    <Mark key={thingId(aim.thing)} frame={frame} aim={aim} thing={aim.thing} />
  );
}

/** While a tool is active, previews it on whichever node has the pointer or focus. */
function useToolAim(): void {
  const { source } = useLive();
  const tool = useViewer((viewer) => viewer.tool);
  const end = useViewer((viewer) => viewer.toolEnd);
  useEffect(() => {
    if (tool === null || wantsEnd(tool, end)) return undefined;
    const follow = ({ target }: Event): void => {
      const { aim, asksFirst } = useAim.getState();
      const [thing] = targetOf(target) ?? [];
      if (asksFirst || isSameThing(thing, aim?.thing)) return;
      if (thing?.type === 'node' && commandsOf(source.world, tool, thing) !== null)
        aimAt({ thing, tool });
      else if (aim !== null) aimAt(null);
    };
    const stop = new AbortController();
    for (const type of ['pointerover', 'pointermove', 'focusin'])
      document.addEventListener(type, follow, { signal: stop.signal });
    return () => {
      stop.abort();
      aimAt(null);
    };
  }, [source, tool, end]);
}

interface MarkProps {
  readonly frame: Element;
  readonly aim: Aim;
  readonly thing: Target;
}

/** Returns the entity's box, or null if it is out of view. A link is a line, so only its midpoint is used. */
function boxOf(thing: Target, frame: Element): Box | null {
  const element = elementOf(thing, frame);
  if (element === null) return null;
  // In a ring, a store's button is only the name on its card.
  const store = element.matches('[data-on]') ? element.getAttribute('data-node') : null;
  const whole = (store && frame.querySelector(`[data-menu-of=${store}]`)) || element;
  const { left, top, width, height } = whole.getBoundingClientRect();
  const outer = frame.getBoundingClientRect();
  const box = { x: left - outer.left, y: top - outer.top, width, height };
  const x = box.x + width / 2;
  const y = box.y + height / 2;
  if (x < 0 || y < 0 || x > outer.width || y > outer.height) return null;
  return element.matches('[data-link]') ? { x: x - 8, y: y - 8, width: 16, height: 16 } : box;
}

/** Nothing reports when an entity moves, so its position is polled at this interval. */
const LOOK_MS = 100;

function Mark({ frame, aim, thing }: MarkProps) {
  const cost = useCost(aim);
  const hasTool = useViewer(({ tool }) => tool !== null);
  const asksFirst = useAim((state) => state.asksFirst);
  const [box, setBox] = useState<Box | null>(null);
  const { phone } = useScreenKind();
  useLayoutEffect(() => {
    const look = (): void => {
      const found = boxOf(thing, frame);
      setBox((before) => (equalPlain(before, found) ? before : found));
    };
    look();
    return poll(LOOK_MS, look);
  }, [frame, thing]);
  const place = box && { left: box.x, top: box.y, width: box.width, height: box.height };
  return (
    <>
      {place && <div className="aim-mark" data-harmful={cost?.isHarmful} style={place} />}
      {/* On a phone, the palette's row already shows the cost. */}
      {cost !== null && (hasTool || !phone) && (
        <div className="action-note aim-note" role="status">
          <p data-harmful={cost.isHarmful}>{cost.sentence}</p>
          {hasTool && asksFirst && <p className="action-confirm">{t('Tap again to confirm.')}</p>}
        </div>
      )}
    </>
  );
}
