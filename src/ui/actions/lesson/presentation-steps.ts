// Steps a presentation forward and back in response to a presentation clicker.

import { isStalled } from '../../../browser/protocol/downloads.ts';
import { select, useViewer } from '../../state/selection/viewer-store.ts';
import type { DeckDirection } from './deck-turns.ts';
import { lookAtPrevious, runToNext } from '../run-to-event.ts';
import type { Live } from '../../state/cluster/live.ts';
import { setScene, useScene } from '../../state/lesson/scene-store.ts';
import { isQuestionShown } from './slide-text.ts';
import { submitAnswer, backTo, nextStep, previousStep, takeAction } from './scene-player.ts';
import { usePresentation } from './presentation.ts';

/** Checks whether the lesson has failed, so that the clicker can move past it. `live` is null until the lesson has a cluster. */
export const hasFailed = (live: Live | null): boolean =>
  isStalled() ||
  useViewer.getState().failure !== null ||
  live?.session.state().phase.name === 'failed';

/** Handles a clicker press. Presses are ignored while the lesson is replaying toward a step. */
export function step(live: Live, direction: DeckDirection): void {
  const { scene, phase, hasJustEnded } = useScene.getState();
  if (scene !== null && phase === 'coming') return;
  // Clear the selection, which belonged to the step being left.
  if (scene !== null) select(null);
  if (direction === 'prev') return back(live);
  // Ignore a press just after a long step ends. It was meant to fast-forward that step, not to dismiss its text.
  if (!hasJustEnded) forward(live);
}

/**
 * Goes to the end of a step that an embed's playhead has left unfinished, because its text appears only there. Returns
 * whether there was such a step.
 */
export function finishStep({ source: { lookBack } }: Live): boolean {
  const { scene, phase, touched } = useScene.getState();
  if (scene === null || phase !== 'standing' || touched || lookBack.targetAt === null) return false;
  lookBack.backToNow();
  return true;
}

/** Advances through a step's explanation, question and answer. Without a lesson, runs to the next notable event. */
export function forward(live: Live): void {
  const scene = useScene.getState();
  if (scene.scene === null) return void runToNext(live);
  const { chosen } = usePresentation.getState();
  if (!scene.asking || scene.touched || scene.predicted) return nextStep();
  usePresentation.setState({ chosen: null });
  if (!isQuestionShown(scene)) return setScene({ questionShownAt: scene.steps.length });
  submitAnswer(chosen);
  if (useScene.getState().predicted) nextStep();
}

/** Performs the next step's action. In a presentation, the class's choice is first submitted as the answer. */
export function doAction(): void {
  const { chosen } = usePresentation.getState();
  usePresentation.setState({ chosen: null });
  if (chosen !== null) submitAnswer(chosen);
  takeAction();
}

export function back(live: Live): void {
  const scene = useScene.getState();
  if (scene.scene === null) return lookAtPrevious(live);
  usePresentation.setState({ chosen: null });
  // A running step is not in `steps` yet, so return to the last finished step rather than the one before it.
  if (scene.phase === 'running' && !isQuestionShown(scene)) return backTo(scene.steps.length);
  const wasAnswered = (scene.steps.at(-1)?.answer ?? null) !== null;
  if (scene.asking && scene.questionShownAt === scene.steps.length && !wasAnswered)
    return setScene({ questionShownAt: null });
  // Going back from an answer leads to its question.
  if (scene.phase !== 'running') setScene({ questionShownAt: scene.steps.length - 1 });
  previousStep();
}
