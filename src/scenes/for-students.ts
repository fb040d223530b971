// Makes the student copy of a scene (a lesson or challenge) by removing its solutions. The copy runs and is graded
// exactly like the teacher's.

import { t } from '../language/translate.ts';
import { statedMeanings } from './scene-dialect.ts';
import {
  UNEXPLAINED_SAY,
  WITHHELD,
  WITHHELD_SAY,
  type Scene,
  type SceneStep,
} from './scene-format.ts';
import { actingLinesOf } from './step-lines.ts';

/** An empty placeholder for a stripped solution. It is needed because `readData` rejects a challenge without one. */
const NO_SOLUTION = [[]];

/** Removes the challenge's solutions. If `answers` is `hidden`, also removes the answers to the questions. */
export function forStudents(scene: Scene, answers: 'shown' | 'hidden'): Scene {
  const { challenge, script } = scene;
  return {
    ...scene,
    ...statedMeanings(scene),
    script: answers === 'shown' ? script : script.map(withoutAnswer),
    challenge: challenge && { ...challenge, because: [], solution: NO_SOLUTION, wrong: [] },
  };
}

/** Returns the student copy for use in class. Only a challenge hides its answers, since a lesson explains them. */
export const forClass = (scene: Scene): Scene =>
  forStudents(scene, scene.challenge === null ? 'shown' : 'hidden');

/**
 * Removes a question's answer, and the texts, highlights and checks that could reveal it. The step keeps its commands,
 * because the rest of the run depends on them.
 */
function withoutAnswer(step: SceneStep): SceneStep {
  if (step.ask === null) return step;
  const options = step.ask.options.map((option) => ({ ...option, why: null, world: null }));
  const { try: _try, ...played } = step;
  const { decidedBy: _decidedBy, ...ask } = step.ask;
  return {
    ...played,
    ask: { ...ask, options, answer: WITHHELD, rule: null, tag: null },
    do: actingLinesOf(step),
    expect: [],
    highlight: [],
    title: null,
    say: WITHHELD_SAY,
  };
}

/** Removes all that `forStudents` hides of a lesson's questions, except for the bare answers, which a score needs. */
export function withoutExplanations(scene: Scene): Scene {
  const script = scene.script.map((step): SceneStep => {
    const hidden = withoutAnswer(step);
    if (step.ask === null || hidden.ask === null) return step;
    return { ...hidden, ask: { ...hidden.ask, answer: step.ask.answer }, say: UNEXPLAINED_SAY };
  });
  return { ...scene, ...statedMeanings(scene), script };
}

export const hidesAnswers = ({ script }: Scene): boolean =>
  script.some(({ ask }) => ask?.answer === WITHHELD);

export const lacksSolution = ({ challenge }: Scene): boolean =>
  challenge !== null && challenge.solution.every((lines) => lines.length === 0);

/** Shrinks the students' copy of a scene for a link, by omitting the challenge fields that `forStudents` emptied. */
export function packScene(scene: Scene): Scene {
  if (scene.challenge === null || !lacksSolution(scene)) return scene;
  const { solution: _solution, wrong: _wrong, because: _because, ...rest } = scene.challenge;
  return { ...scene, challenge: rest as Scene['challenge'] };
}

/** Restores the placeholder solution that `packScene` omitted. `data` is unvalidated, so it may have any shape. */
export function unpackScene(data: unknown): unknown {
  const challenge = (data as { readonly challenge?: unknown } | null)?.challenge;
  if (typeof challenge !== 'object' || challenge === null) return data;
  return { ...(data as object), challenge: { solution: NO_SOLUTION, ...challenge } };
}

export const studentsCopyWords = (): string =>
  t('This is a copy for students: its solutions or answers are missing. Use the teacher’s file.');
