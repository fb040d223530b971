// A scene as students get it: it plays and is judged like the teacher's, but nothing in it says how to solve it.

import { t } from '../language/translate.ts';
import { WITHHELD, WITHHELD_SAY, type Scene, type Step } from './scene-format.ts';

/** `readScene` requires every challenge to have a solution. An empty one satisfies it and gives nothing away. */
const NO_SOLUTION = [[]];

/** Removes the challenge's solutions. If `answers` is `hidden`, also removes the answers to the questions. */
export function forStudents(scene: Scene, answers: 'shown' | 'hidden'): Scene {
  const { challenge, script } = scene;
  return {
    ...scene,
    script: answers === 'shown' ? script : script.map(withoutAnswer),
    challenge: challenge && { ...challenge, because: [], solution: NO_SOLUTION, wrong: [] },
  };
}

/**
 * Returns the copy for use in class. A lesson keeps its answers in order to explain them, but a challenge hides them.
 */
export const forClass = (scene: Scene): Scene =>
  forStudents(scene, scene.challenge === null ? 'shown' : 'hidden');

/**
 * Removes a question's answer, and the texts, highlights and checks that could reveal it. The step keeps its commands,
 * because the rest of the run depends on them.
 */
function withoutAnswer(step: Step): Step {
  if (step.ask === null) return step;
  const options = step.ask.options.map((option) => ({ ...option, why: null, world: null }));
  const { try: _try, ...played } = step;
  const { decidedBy: _decidedBy, ...ask } = step.ask;
  return {
    ...played,
    ask: { ...ask, options, answer: WITHHELD, rule: null, tag: null },
    expect: [],
    highlight: [],
    title: null,
    say: WITHHELD_SAY,
  };
}

export const hidesAnswers = ({ script }: Scene): boolean =>
  script.some(({ ask }) => ask?.answer === WITHHELD);

export const lacksSolution = ({ challenge }: Scene): boolean =>
  challenge !== null && challenge.solution.every((lines) => lines.length === 0);

/** Prepares a scene for a link. In a student's copy, it omits the challenge's fields that `forStudents` has emptied. */
export function packScene(scene: Scene): Scene {
  if (scene.challenge === null || !lacksSolution(scene)) return scene;
  const { solution: _solution, wrong: _wrong, because: _because, ...rest } = scene.challenge;
  return { ...scene, challenge: rest as Scene['challenge'] };
}

/** Undoes `packScene`, for data of any shape. */
export function unpackScene(data: unknown): unknown {
  const challenge = (data as { readonly challenge?: unknown } | null)?.challenge;
  if (typeof challenge !== 'object' || challenge === null) return data;
  return { ...(data as object), challenge: { solution: NO_SOLUTION, ...challenge } };
}

export const studentsCopyWords = (): string =>
  t('This is a copy for students: its solutions or answers are missing. Use the teacher’s file.');
