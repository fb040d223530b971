// Computes the text that a presentation shows at each point of a lesson, one idea at a time: first what happened, then
// the question, then its answer.

import { inLine } from '../../../lab/script-runs/in-line.ts';
import type { SceneQuestion } from '../../../scenes/scene-format.ts';
import type { StepDone } from '../../../scenes/scene-run.ts';
import {
  markedText,
  sceneTextRenderer,
  sceneText,
  sceneTitle,
  stepWords,
} from '../../../scenes/scene-words.ts';
import { answerFeedbackOf } from '../../state/lesson/answer-feedback.ts';
import type { SceneState } from '../../state/lesson/scene-store.ts';
import { t } from '../../../language/translate.ts';
import { inLanguage, type LocalizedText } from '../../../language/authored.ts';
import type { SlideText } from './present-layout.ts';

const storeNumber = (id: string): string | undefined => /^s(\d)$/.exec(id)?.[1];

/**
 * Returns each option's keyboard shortcut: a store's number, or 0 for the option that is not a store. If several are not
 * stores, all options are numbered in order.
 */
export function optionKeys({ options }: Pick<SceneQuestion, 'options'>): string[] {
  const isNumberedInOrder = options.filter(({ id }) => storeNumber(id) === undefined).length > 1;
  return options.map(({ id }, i) => (isNumberedInOrder ? `${i + 1}` : (storeNumber(id) ?? '0')));
}

/** Formats each option as a line that begins with its key. */
export function optionLines(
  { options }: Pick<SceneQuestion, 'options'>,
  render: (text: LocalizedText) => string = inLanguage,
): string[] {
  const keys = optionKeys({ options });
  return options.map(({ text }, i) => `[${keys[i]}] ${render(text)}`);
}

/** Whether the slide shows the question, which it does once the text leading up to it has been read. */
export const isQuestionShown = (state: SceneState): boolean => {
  const { asking, predicted, phase, scene, steps, questionShownAt } = state;
  const next = scene?.script[steps.length];
  if (!next?.ask || (!asking && phase !== 'running')) return false;
  return (
    phase === 'running' ||
    predicted ||
    hasNothingToRead(steps.at(-1)) ||
    questionShownAt === steps.length
  );
};

const hasNothingToRead = (step: StepDone | undefined): boolean =>
  step === undefined || step.answer !== null;

export function slideTextOf(state: SceneState, chosen: string | null, live: SlideText): SlideText {
  const { scene, steps, failure, touched, world, answers } = state;
  const step = steps.at(-1);
  if (scene === null) return live;
  if (failure !== null)
    return {
      head: t('This lesson cannot go on.'),
      lines: [
        failure.line === undefined
          ? t('Page Up goes back to the last step.')
          : inLine(
              failure.line,
              t('{line} — {reason}', { line: failure.text, reason: failure.reason }),
            ),
      ],
    };
  if (touched)
    return { head: t('You are exploring.'), lines: [t('Page Down goes back to the lesson.')] };
  if (world !== null) {
    if (world.step === null) return { head: t('What if?'), lines: [] };
    const words = stepWords(scene, world.step);
    return { head: words.title, lines: [words.say] };
  }
  if (step === undefined) return { head: sceneTitle(scene), lines: [] };
  const render = sceneTextRenderer(scene, step.bound);
  const next = scene.script[steps.length];
  // The note that the teacher added to a class link.
  const notes = state.note !== null && steps.length <= state.note.until ? [state.note.text] : [];
  if (next?.ask && isQuestionShown(state)) {
    const slide = questionOf(next.ask, render, markedOf(state, chosen));
    return { ...slide, lines: [...slide.lines, ...notes] };
  }
  const current = scene.script[steps.length - 1];
  const picked = current?.ask?.options.find(({ id }) => id === answers[step.id]);
  const isWrong = picked !== undefined && picked.id !== step.answer && picked.why !== null;
  const text = isWrong ? picked.why : step.texts.say;
  const stretches = markedText(sceneText(scene, text), step.bound);
  const feedback = answerFeedbackOf(state);
  return { head: stepWords(scene, step).title, feedback, lines: [render(text)], stretches };
}

/** Returns the option to highlight. The class's choice stays highlighted while the answer is revealed. */
export const markedOf = (
  { asking, predicted, answers, scene, steps }: SceneState,
  chosen: string | null,
): string | null =>
  asking && !predicted ? chosen : (answers[scene?.script[steps.length]?.id ?? ''] ?? null);

function questionOf(
  ask: SceneQuestion,
  render: (text: LocalizedText) => string,
  chosen: string | null,
): SlideText {
  const options = ask.options.map(({ id }) => ({ id, isChosen: id === chosen }));
  return { head: render(ask.question), lines: optionLines(ask, render), options };
}
