// Plays the glide (animated transition) from one cluster layout to the next, driven by the page's frame loop.

import { useLayoutEffect, useMemo, useState } from 'react';
import { NONE } from '../../../base/lists.ts';
import { equalPlain } from '../../../base/plain.ts';
import type { CardModel } from '../../../projections/pictures/cluster/cards.ts';
import { useReducedMotion } from '../../components/use-size.ts';
import { keepSmooth } from '../../state/cluster/frame-loop.ts';
import { useFrame, useSession } from '../../state/cluster/live.ts';
import { useMessageVisibility } from '../../state/cluster/message-visibility.ts';
import type { Layout } from './layout/cards-layout.ts';
import {
  boxesAt,
  type Glide,
  GLIDE_MS,
  glideBetween,
  haveSameBoxes,
  type PicturePlacement,
  rescaled,
} from './layout/glide.ts';
import { idOf } from './layout/layout.ts';

interface Motion {
  readonly to: Layout;
  /** When this changes, as on a window resize, the picture jumps to the new layout instead of gliding. */
  readonly setting: string;
  readonly placement: PicturePlacement;
  readonly glide: Glide | null;
  readonly startedAt: number | null;
  /** The glide's progress, from 0 to 1. */
  readonly part: number;
  /** The ids of the cards that are new in this layout. */
  readonly arrived: readonly string[];
}

export interface GlideFrame extends Pick<Motion, 'glide' | 'part'> {
  readonly layout: Layout;
  /** With reduced motion, the cards that have just appeared. */
  readonly outlined: readonly string[];
}

const FIXED: PicturePlacement = { left: 0, scale: 1 };
const AT_REST = { glide: null, startedAt: null, part: 1, arrived: NONE } as const;

/** Returns the current frame of the animation toward the layout `to`. */
export function useGlide(
  to: Layout,
  setting: string,
  isBusy: boolean,
  placement: PicturePlacement = FIXED,
): GlideFrame {
  const isReduced = useReducedMotion();
  const isTooFast = !useMessageVisibility().messages;
  const session = useSession();
  const [stored, setMotion] = useState<Motion>({ to, setting, placement, ...AT_REST });
  let motion = stored;
  if (to !== stored.to) {
    const isResized = setting !== stored.setting && equalPlain(placement, stored.placement);
    // Under heavy load, tiles and leaders would glide constantly, so only new rows and columns are animated.
    const isRoutine = isBusy && !stored.glide && haveSameBoxes(stored.to.plan.boxes, to.plan.boxes);
    const jumps = isResized || isRoutine || isTooFast || session.rushes();
    motion = { ...(jumps ? AT_REST : toward(stored, to, placement)), to, setting, placement };
    setMotion(motion);
  }
  useFrame((_now, wallMs) => {
    if (motion.glide !== null) setMotion((before) => advance(before, wallMs));
  });
  useLayoutEffect(() => {
    if (motion.glide !== null) keepSmooth();
  });
  const { part, arrived } = motion;
  const glide = isReduced ? null : motion.glide;
  const layout = useMemo(
    () => (glide === null ? to : { ...to, boxes: boxesAt(glide, part) }),
    [to, glide, part],
  );
  return { layout, glide, part, outlined: isReduced ? arrived : NONE };
}

function toward(motion: Motion, to: Layout, placement: PicturePlacement): Motion {
  const { to: from, glide, part } = motion;
  if (haveSameBoxes(from.boxes, to.boxes)) return motion;
  const boxes = glide === null ? from.boxes : boxesAt(glide, part);
  const isNew = (card: CardModel): boolean => !from.boxes.has(idOf.card(card));
  return {
    ...motion,
    glide: glideBetween({ ...from, boxes: rescaled(boxes, motion.placement, placement) }, to),
    startedAt: null,
    part: 0,
    arrived: to.cards.filter(isNew).map(idOf.card),
  };
}

function advance(motion: Motion, wallMs: number): Motion {
  // Advance on the first frame too, or the animation would never progress while the layout changes on every frame.
  const startedAt = motion.startedAt ?? wallMs - 16;
  const part = (wallMs - startedAt) / GLIDE_MS;
  return part >= 1 ? { ...motion, ...AT_REST } : { ...motion, startedAt, part };
}
