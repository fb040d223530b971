// Plays the glide (animated transition) from one plan of the cluster picture to the next, driven by the frame loop.

import { useLayoutEffect, useMemo, useState } from 'react';
import { useReducedMotion } from '../../components/use-size.ts';
import { keepSmooth } from '../../state/cluster/frame-loop.ts';
import { useFrame, useSession } from '../../state/cluster/live.ts';
import { useMessageVisibility } from '../../state/cluster/message-visibility.ts';
import { canGlide, GLIDE_MS, haveSameBoxes, planAt } from './layout/glide.ts';
import type { PicturePlan } from './layout/layout.ts';

interface Motion {
  /** Where the glide began, or null at rest. */
  readonly from: PicturePlan | null;
  readonly to: PicturePlan;
  /** When this changes, as on a window resize, the picture jumps to the new plan instead of gliding. */
  readonly setting: string;
  readonly startedAt: number | null;
  /** The glide's progress, from 0 to 1. */
  readonly progress: number;
}

const AT_REST = { from: null, startedAt: null, progress: 1 } as const;

/** Returns the current frame of the animation toward the plan `to`. */
export function useGlide(to: PicturePlan, setting: string): PicturePlan {
  const isReduced = useReducedMotion();
  const isTooFast = !useMessageVisibility().messages;
  const session = useSession();
  const [stored, setMotion] = useState<Motion>({ to, setting, ...AT_REST });
  let motion = stored;
  if (setting !== stored.setting || !haveSameBoxes(stored.to.boxes, to.boxes)) {
    const from = frameOf(stored);
    const jumps =
      setting !== stored.setting ||
      isReduced ||
      isTooFast ||
      session.rushes() ||
      !canGlide(from, to);
    motion = { ...AT_REST, to, setting, ...(!jumps && { from, progress: 0 }) };
    setMotion(motion);
  }
  useFrame((_now, wallMs) => {
    if (motion.from !== null) setMotion((before) => advance(before, wallMs));
  });
  useLayoutEffect(() => {
    if (motion.from !== null) keepSmooth();
  });
  const { from, progress } = motion;
  return useMemo(() => frameOf({ from, to, progress }), [from, to, progress]);
}

const frameOf = ({ from, to, progress }: Pick<Motion, 'from' | 'to' | 'progress'>): PicturePlan =>
  from === null ? to : planAt(from, to, progress);

function advance(motion: Motion, wallMs: number): Motion {
  // Advance on the first frame too, or the animation would never progress while the plan changes on every frame.
  const startedAt = motion.startedAt ?? wallMs - 16;
  const progress = (wallMs - startedAt) / GLIDE_MS;
  return progress >= 1 ? { ...motion, ...AT_REST } : { ...motion, startedAt, progress };
}
