// The sentence that repeats the chosen answer and says whether it was right, in a lesson and in a talk.

import { t } from '../../../language/translate.ts';
import { sceneTextRenderer } from '../../../scenes/scene-words.ts';
import type { SceneState } from './scene-store.ts';

export interface AnswerFeedback {
  readonly text: string;
  readonly isRight: boolean;
}

/** Returns null unless the last completed step revealed a question's answer, and an option was chosen. */
export function answerFeedbackOf({ scene, steps, answers }: SceneState): AnswerFeedback | null {
  const step = steps.at(-1);
  if (scene === null || step === undefined || step.answer === null) return null;
  const picked = scene.script[steps.length - 1]?.ask?.options.find(
    ({ id }) => id === answers[step.id],
  );
  if (picked === undefined) return null;
  const render = sceneTextRenderer(scene, step.bound);
  const answer = render(picked.text);
  if (picked.id === step.answer)
    return { text: t('Right. You said: {answer}.', { answer }), isRight: true };
  const text = picked.note
    ? t('Not quite. You said: {answer} ({note}).', { answer, note: render(picked.note) })
    : t('Not quite. You said: {answer}.', { answer });
  return { text, isRight: false };
}
