// Below the words of a lesson about a merge: its three phases, and how far each is.

import type { World } from '../../../projections/state/world.ts';
import { mergePhases } from '../../../projections/pd/merge-words.ts';
import { useModel } from '../../world/live.ts';
import { useScene } from '../../world/scene-store.ts';
import { MergePhases } from '../../views/merge/merge-phases.tsx';

function newestPhases(world: World) {
  const mark = world.timeline.merges.at(-1);
  return mark === undefined ? null : mergePhases(world, mark);
}

export function LessonMerge() {
  const isAboutMerge = useScene(({ scene }) => scene?.picture === 'merge');
  const phases = useModel(newestPhases);
  return isAboutMerge && phases !== null ? <MergePhases phases={phases} /> : null;
}
