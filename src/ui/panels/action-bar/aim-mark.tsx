// In the picture: an outline around the thing that an action is aimed at, and the action's cost beside it.

import { useEffect, useState } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { elementOf, targetOf } from '../../actions/thing-element.ts';
import { commandsOf } from '../../actions/tool-work.ts';
import { wantsEnd } from '../../actions/touch.ts';
import type { Box } from '../../drawing/geometry.ts';
import { typeScale, useScreenKind } from '../../components/use-size.ts';
import { aimAt, useAim, type Aim } from '../../state/selection/aim-store.ts';
import { isSameThing, thingId } from '../../state/selection/things.ts';
import { useViewer, type Target } from '../../state/selection/viewer-store.ts';
import { useLive } from '../../state/cluster/live.ts';
import { isFree } from './bar-place.ts';
import { takenIn, thingBox, useMeasuring } from './measure.ts';
import { useCost } from './use-actions.ts';

export function AimMark({ frame }: { readonly frame: Element }) {
  const aim = useAim((state) => (state.isMarked ? state.aim : null));
  useToolAim();
  return aim?.thing === undefined ? null : (
    <Mark key={thingId(aim.thing)} frame={frame} aim={aim} thing={aim.thing} />
  );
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

interface Placed {
  readonly box: Box | null;
  readonly isAbove: boolean;
  readonly isRight: boolean;
  /** The sentence covers no data beside the thing. Otherwise it covers the status line. */
  readonly hasRoom: boolean;
}

/** The room that a usual sentence needs. */
const LINE = { width: 440, height: 32 };

function placeOf(frame: Element, box: Box | null, phone: boolean): Placed {
  const nowhere = { box, isAbove: false, isRight: false, hasRoom: false };
  if (box === null || phone) return nowhere;
  const area = { x: 0, y: 0, width: frame.clientWidth, height: frame.clientHeight };
  const around = { area, taken: takenIn(frame) };
  const width = LINE.width * typeScale();
  const height = LINE.height * typeScale();
  const isRight = box.x + box.width / 2 > area.width * 0.6;
  const x = isRight ? box.x + box.width - width : box.x;
  const below = isFree({ x, y: box.y + box.height + 2, width, height }, around);
  const above = isFree({ x, y: box.y - height - 2, width, height }, around);
  return { box, isRight, isAbove: !below, hasRoom: below || above };
}

function Mark({ frame, aim, thing }: MarkProps) {
  const cost = useCost(aim);
  const hasTool = useViewer(({ tool }) => tool !== null);
  const asksFirst = useAim((state) => state.asksFirst);
  const [placed, setPlaced] = useState<Placed | null>(null);
  const { phone } = useScreenKind();
  useMeasuring(frame, () => {
    const box = thingBox(frame, elementOf(thing, frame));
    if (placed === null || !equalPlain(placed.box, box)) setPlaced(placeOf(frame, box, phone));
  });
  if (placed === null) return null;
  const { box, isAbove, isRight, hasRoom } = placed;
  const note = cost !== null && (
    <div className="action-note" role="status">
      <p data-harmful={cost.isHarmful}>{cost.sentence}</p>
      {hasTool && asksFirst && <p className="action-confirm">{t('Tap again to confirm.')}</p>}
    </div>
  );
  const place = box && { left: box.x, top: box.y, width: box.width, height: box.height };
  return (
    <>
      <div
        className="aim-mark"
        data-found={box !== null}
        data-harmful={cost?.isHarmful}
        data-above={isAbove}
        data-right={isRight}
        style={place ?? undefined}
      >
        {hasRoom && note}
      </div>
      {/* On a phone, the palette's row already says the cost. */}
      {!hasRoom && (hasTool || !phone) && <div className="thing-note">{note}</div>}
    </>
  );
}
