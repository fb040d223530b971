// In the picture: an outline around the thing that an action is aimed at, and the action's cost beside it.

import { useEffect, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { elementOf, targetOf } from '../../actions/thing-element.ts';
import { commandsOf, costOf } from '../../actions/tool-work.ts';
import { wantsEnd } from '../../actions/touch.ts';
import type { Box } from '../../kit/geometry.ts';
import { aimAt, useAim, type Aim } from '../../viewer/aim-store.ts';
import { isSameThing } from '../../viewer/things.ts';
import { useViewer, type Target } from '../../viewer/viewer-store.ts';
import { useLive } from '../../world/live.ts';
import { boxIn, thingBox, useMeasuring } from './measure.ts';
import { useCost } from './use-actions.ts';

export function AimMark({ frame }: { readonly frame: Element }) {
  const aim = useAim((state) => (state.isMarked ? state.aim : null));
  useToolAim();
  return aim?.thing === undefined ? null : <Mark frame={frame} aim={aim} thing={aim.thing} />;
}

/** While a tool is in hand, it is aimed at whatever has the pointer or the focus. */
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
        aimAt({ thing, tool, cost: () => costOf(source.world, tool, thing) });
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

interface Placed {
  readonly box: Box | null;
  readonly isAbove: boolean;
  readonly isRight: boolean;
}

/** The sentence needs this much room on its side of the thing. */
const LINE_ROOM = 44;

function Mark({ frame, aim, thing }: MarkProps) {
  const cost = useCost(aim);
  const hasTool = useViewer(({ tool }) => tool !== null);
  const asksFirst = useAim((state) => state.asksFirst);
  const [placed, setPlaced] = useState<Placed | null>(null);
  useMeasuring(frame, () => {
    const box = thingBox(frame, elementOf(thing, frame));
    const stage = boxIn(frame, frame.querySelector('.stage') ?? frame);
    const next = {
      box,
      isAbove: box !== null && box.y + box.height + LINE_ROOM > stage.y + stage.height,
      isRight: box !== null && box.x + box.width / 2 > stage.width * 0.6,
    };
    if (!equalPlain(placed, next)) setPlaced(next);
  });
  if (placed === null) return null;
  const { box, isAbove, isRight } = placed;
  return (
    <div
      className="aim-mark"
      data-found={box !== null}
      data-harmful={cost?.isHarmful}
      data-above={isAbove}
      data-right={isRight}
      style={
        box === null ? undefined : { left: box.x, top: box.y, width: box.width, height: box.height }
      }
    >
      {cost !== null && (
        <div className="action-note" role="status">
          <p data-harmful={cost.isHarmful}>{cost.sentence}</p>
          {hasTool && asksFirst && <p className="action-confirm">{t('Tap again to confirm.')}</p>}
        </div>
      )}
    </div>
  );
}
