// A scene as students get it: it plays and is judged like the teacher's, but nothing in it says how to solve it.

import { t } from '../language/translate.ts';
import { WITHHELD, WITHHELD_SAY, type Scene, type Step } from './scene-format.ts';

/** A challenge must have a solution to be read. One without lines gives nothing away. */
const NO_SOLUTION = [[]];

/** `answers`: whether its questions still reveal and explain their answers. */
export function forStudents(scene: Scene, answers: 'shown' | 'hidden'): Scene {
  const { challenge, script } = scene;
  return {
    ...scene,
    script: answers === 'shown' ? script : script.map(withoutAnswer),
    challenge: challenge && { ...challenge, because: [], solution: NO_SOLUTION, wrong: [] },
  };
}

/** In class a lesson is there to explain its answers. A challenge is there to be solved. */
export const forClass = (scene: Scene): Scene =>
  forStudents(scene, scene.challenge === null ? 'shown' : 'hidden');

/** What the step does stays, because the run depends on it. All that it says or checks would name the answer. */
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

/** The scene as data for a link. A student's challenge leaves out the fields that were emptied. */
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
