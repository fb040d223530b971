// Says which answer counts when a lesson asks a question again, because only the first one does.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import type { SceneStep } from '../../../scenes/scene-format.ts';
import { sceneTextRenderer } from '../../../scenes/scene-words.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useOpenTask } from '../../state/lesson/task-store.ts';
import { useFirstAnswers } from './follow-runs.ts';

/** Renders nothing before the first answer to the step's question, or while that answer is the one on screen. */
export function CountedAnswer({ step }: { readonly step: SceneStep | undefined }): ReactNode {
  const { scene, steps, answers, asking, predicted } = useScene();
  const inRun = useFirstAnswers();
  // Homework keeps its first answers even if the lesson is started over.
  const first = useOpenTask()?.answers ?? inRun;
  if (scene === null || step === undefined || !Object.hasOwn(first, step.id)) return null;
  const counted = first[step.id];
  const isOnScreen = !Object.hasOwn(answers, step.id) || answers[step.id] === counted;
  if (isOnScreen && (!asking || predicted)) return null;
  const option = step.ask?.options.find(({ id }) => id === counted);
  if (option === undefined && counted !== null) return null;
  const render = sceneTextRenderer(scene, steps.at(-1)?.bound);
  return (
    <p className="lesson-counted">
      {option === undefined
        ? t('You skipped this question, so a later answer does not count.')
        : t('Only your first answer counts: {answer}.', { answer: render(option.text) })}
    </p>
  );
}
