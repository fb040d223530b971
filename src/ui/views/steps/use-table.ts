// Computes the table of transaction steps for the displayed time.

import { missingAccounts } from '../../../projections/explanations/actions/step-offer.ts';
import {
  stepsTable,
  type StepsTable,
  type StepsTableOptions,
} from '../../../projections/pictures/steps/steps-table.ts';
import { shownParts } from '../../../scenes/scene-picture.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import {
  isPremisePlaying,
  isQuestionOpen,
  stepShown,
  useScene,
  type SceneState,
} from '../../state/lesson/scene-store.ts';
import { perspectiveAt } from '../../state/lesson/scene-perspective.ts';

/** Whether to hide the verdict and its marks, which could give away the answer to a lesson's question. */
export const hidesVerdict = (scene: SceneState): boolean =>
  isQuestionOpen(scene) || isPremisePlaying(scene) || isAtPremise(scene);

/** Checks whether the current step introduces a question that comes next. Presentations and embeds pause there. */
const isAtPremise = ({ scene, steps, touched }: SceneState): boolean =>
  !touched && Boolean(scene?.script[steps.length]?.ask) && !scene?.script[steps.length - 1]?.ask;

const showsNewestOnly = (state: SceneState): boolean =>
  state.scene !== null &&
  !state.touched &&
  shownParts(state.scene, stepShown(state)).includes('newest');

/** Whether a step can be given by hand, which writes two accounts first if there are no keys. A saved lesson repeats such steps. */
const takesStepsByHand = ({ scene }: SceneState): boolean =>
  scene?.script.some((step) => step.do.some((line) => /\btry step\b/.test(line))) ?? true;

/** `options` must have a stable identity across renders. */
export function useTable(options: StepsTableOptions): StepsTable {
  const scene = useScene();
  return useStageModel(
    (world, now) =>
      stepsTable(world, now, {
        ...options,
        keys: [...(takesStepsByHand(scene) ? missingAccounts(world) : []), ...(options.keys ?? [])],
        isNewestOnly: showsNewestOnly(scene),
        ...(hidesVerdict(scene) && { verdict: null }),
        perspectiveAt: (at, command) => perspectiveAt(scene, at, command),
      }),
    [options, scene],
  );
}
