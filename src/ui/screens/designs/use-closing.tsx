// Decides when a chapter's last lesson swaps its picture for a comparison of TiKV with a simplified design. The
// comparison's code and runs are prepared from the lesson's first step on, and the picture stays until they are ready.

import { useEffect, useLayoutEffect, useMemo, type ReactNode } from 'react';
import { placeOf } from '../../../lessons/road.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { afterFirstScreen } from '../../components/lazy-component.ts';
import { Loading, tryAgain } from '../../components/loading.tsx';
import { PartFailed } from '../../components/part-failed.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import { sourceIn } from '../../navigation/route.ts';
import { useIsPast } from '../../state/cluster/live.ts';
import {
  isRestoring,
  useIsCompared,
  useScene,
  type SceneState,
} from '../../state/lesson/scene-store.ts';
import { preparedRuns } from '../../state/view/prepared-runs.ts';
import type { FindScene } from './endings.ts';

/** An embed supplies both functions, because it has no lesson library and cannot navigate. */
interface Host {
  /** Whether the lesson's own picture must stay, even at the end. */
  readonly needsPicture?: boolean;
  /** Looks up the chapter's opening scene. */
  readonly find?: FindScene;
  /** Plays the opening again. */
  readonly onReplay?: (opening: Scene) => void;
}

const { prepare, usePrepared } = preparedRuns(
  async ({ closing, find }: { closing: Scene; find: FindScene | undefined }, ahead) => {
    const { BothDesigns, playBoth } = await afterFirstScreen(() => import('./both-designs.tsx'));
    return { BothDesigns, endings: await playBoth(closing, ahead, find) };
  },
);

/** Returns the open scene if it ends in a comparison, once its first step is on screen. */
function closingIn({ scene, steps }: SceneState, source: string | undefined): Scene | null {
  // A file or draft can reuse a built-in scene's id, but only a built-in scene has that id as the route's `source`.
  if (scene === null || scene.id !== source || placeOf(scene.id)?.kind !== 'closing') return null;
  // Skip scenes that end with a transaction schedule, because its grid of outcomes is already a comparison.
  return steps.length > 0 && scene.script.at(-1)?.schedule === undefined ? scene : null;
}

/** Whether the scene has finished playing, and the user has neither acted nor highlighted anything since. */
const hasEnded = ({ scene, steps, phase, touched, pointed }: SceneState): boolean =>
  phase === 'standing' && steps.length === scene?.script.length && !touched && pointed.length === 0;

interface Closing {
  /** What to show in place of the lesson's picture, or null to keep that picture. */
  readonly comparison: ReactNode;
  /** Whether the picture on screen is about to be replaced by the comparison. */
  readonly isWaiting: boolean;
}

export function useClosing({ needsPicture = false, find, onReplay }: Host = {}): Closing {
  const source = useRoute(sourceIn);
  const closing = useScene((state) => closingIn(state, source));
  const isPast = useIsPast();
  // The comparison stays while an earlier step is restored, because the lesson's cluster is then in mid-replay.
  const wasCompared = useIsCompared();
  const isKept = useScene(isRestoring) && wasCompared;
  const isDue = ((useScene(hasEnded) && !isPast) || isKept) && closing !== null && !needsPicture;
  const request = useMemo(() => closing && { closing, find }, [closing, find]);
  const prepared = usePrepared(request);
  useEffect(() => {
    if (request !== null) prepare(isDue ? request : null, [request]);
  }, [request, isDue]);
  useEffect(() => (request === null ? undefined : () => prepare(null)), [request]);
  const isCompared = isDue && prepared.state === 'ready';
  useLayoutEffect(() => {
    useIsCompared.setState(isCompared);
    return () => useIsCompared.setState(false);
  }, [isCompared]);
  if (!isDue || prepared.state === 'waiting') return { comparison: null, isWaiting: isDue };
  if (prepared.state === 'failed') {
    const retry = (): void => {
      tryAgain();
      prepare(request);
    };
    return { comparison: <PartFailed error={prepared.error} retry={retry} />, isWaiting: false };
  }
  const { BothDesigns, endings } = prepared.result;
  const comparison = (
    <Loading>
      <BothDesigns endings={endings} onReplay={onReplay} />
    </Loading>
  );
  return { comparison, isWaiting: false };
}
