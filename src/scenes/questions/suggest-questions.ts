// Suggests questions that a lesson's own run can answer. Each is tried in the lesson first: it must pass validation, and
// its options must not make guessing easier.

import { clipped } from '../../base/printable.ts';
import { paragraph } from '../../language/translate.ts';
import { guessingProblems } from '../guessing.ts';
import { literalText } from '../literal-text.ts';
import type { Scene, SceneStep } from '../scene-format.ts';
import { readData } from '../file-format.ts';
import { SCENE_FILE, LONGEST_QUESTION, LONGEST_SAY } from '../scene-reader.ts';
import type { SceneStepResult } from '../scene-run.ts';
import { sceneText, stepWords } from '../scene-words.ts';
import { PRIORITY, premisesOf, type DraftQuestion, type QuestionChoice } from './candidate.ts';
import { clusterQuestions } from './cluster-questions.ts';
import { commitQuestions } from './commit-questions.ts';
import { dataQuestions } from './data-questions.ts';
import { readQuestions } from './read-questions.ts';
import { explainedWording, neutralWordings, type Rewording } from './spoilers.ts';
import { watchSteps, type StepFacts } from './step-facts.ts';

export interface QuestionSuggestion {
  /** The fields to add to the step. */
  readonly fields: {
    readonly ask: {
      readonly question: string;
      readonly options: readonly {
        readonly id: string;
        readonly text: string;
        readonly why?: string;
      }[];
      readonly answer: string;
      readonly rule?: string;
      readonly decidedBy?: string;
    };
    readonly title?: string;
    readonly say?: string;
  };
  /** Replacement texts for earlier steps whose generated text could give away the answer. */
  readonly earlier?: readonly Rewording[];
  /** The id of the correct option in this run. */
  readonly right: string;
  /** How instructive the question is, on the scale of `PRIORITY`. */
  readonly interest: number;
}

export interface StepSuggestions {
  /** The step's title and text, as students see them. */
  readonly words: string;
  /** Questions about a transaction's reads and commits come first, and the rest are sorted by priority. */
  readonly questions: readonly QuestionSuggestion[];
}

const PER_STEP = 4;

/** A question about the step's own statement ranks above one about a statement that the step unblocks. */
const rankOf = ({ needsNoPremise, interest }: DraftQuestion): number =>
  needsNoPremise ? interest + PRIORITY.isolation : interest;

/** Returns an entry for each step that was played, which is all of them unless one fails or the time runs out. */
export async function suggestQuestions(
  scene: Scene,
  isOutOfTime: () => boolean = () => false,
): Promise<StepSuggestions[]> {
  const found = new Map<number, QuestionSuggestion[]>();
  const collect = (facts: StepFacts): void => {
    if (facts.step.ask !== null) return;
    const hasLoad = facts.before.hasLoad || facts.after.hasLoad;
    const all = [
      hasLoad ? [] : [...readQuestions(facts), ...commitQuestions(facts)],
      [...clusterQuestions(facts), ...dataQuestions(facts)],
    ].flatMap((group) => group.toSorted((a, b) => rankOf(b) - rankOf(a)));
    // Drop questions with identical wording, because students could not tell which request is meant.
    const unambiguous = all.filter((one) =>
      all.every((other) => other === one || other.question !== one.question),
    );
    const suggestions = unambiguous.flatMap((candidate) => worded(scene, facts, candidate));
    found.set(facts.index, suggestions);
  };
  const played = await watchSteps(scene, collect, isOutOfTime);
  return played
    .filter((step) => step.ok)
    .map((step, index) => {
      const { title, say } = stepWords(scene, step);
      const questions = (found.get(index) ?? [])
        .slice(0, PER_STEP)
        .flatMap((suggestion) => inFairOrder(scene, played, index, suggestion));
      return { words: paragraph([title, say]), questions };
    });
}

function worded(scene: Scene, facts: StepFacts, candidate: DraftQuestion): QuestionSuggestion[] {
  const { choices, answer, interest } = candidate;
  const value = facts.evaluate(answer);
  const right = choices.find(({ id }) => typeof value !== 'object' && id === String(value));
  const question = premisesOf(facts, candidate)
    .map((premise) => literalText(paragraph([premise, candidate.question])))
    .find(({ length }) => length <= LONGEST_QUESTION);
  const areDistinct = new Set(choices.map(({ text }) => text.trim())).size === choices.length;
  if (right === undefined || question === undefined || !areDistinct) return [];
  // Put the answer in the step's title or, if the author already wrote one, in each wrong option's `why`.
  const verdict = literalText(right.verdict);
  const hasTitle = facts.step.title !== null;
  const options = choices.map(({ id, text }) => ({
    id,
    text: literalText(text),
    ...(hasTitle && id !== right.id && { why: correction(scene, facts.step, verdict) }),
  }));
  const fields = { ask: { question, options, answer }, ...(!hasTitle && { title: verdict }) };
  const plain = { fields, right: right.id, interest };
  const { explanation } = candidate;
  return [explanation ? explained(scene, facts, plain, { ...explanation, choices, right }) : plain];
}

type ExplainedChoices = Required<DraftQuestion>['explanation'] & {
  readonly choices: readonly QuestionChoice[];
  readonly right: QuestionChoice;
};

/** Adds a reason to each wrong option, adds the takeaway, and keeps earlier steps from giving away the answer. */
function explained(
  scene: Scene,
  { index, step, remarks, world }: StepFacts,
  plain: QuestionSuggestion,
  { reason, principle, unit, choices, right }: ExplainedChoices,
): QuestionSuggestion {
  const { ask, title = sceneText(scene, step.title ?? '') } = plain.fields;
  const verdict = title === right.verdict ? null : right.verdict;
  // If any engine rule is switched off, omit the reason and the takeaway, because they may no longer be true.
  const isSound = world.broken.length === 0;
  const options = choices.map(({ id, text, flaw = null }) => {
    const fullText = paragraph([verdict, reason, flaw]);
    const why = clipped(literalText(isSound ? fullText : right.verdict), LONGEST_SAY - 1);
    return { id, text: literalText(text), ...(id !== right.id && why !== '' && { why }) };
  });
  const takeaway = isSound && principle !== null && { ...principle, rule: principle.rule() };
  const earlier = neutralWordings(scene.script.slice(0, index), remarks, world, unit);
  return {
    ...plain,
    fields: {
      ...plain.fields,
      // Rotate the options, because most commits succeed and the answer would otherwise always be first.
      ask: { ...ask, options: rotated(options, index % options.length), ...takeaway },
      ...explainedWording(step, remarks[index] ?? null),
    },
    earlier,
  };
}

const rotated = <Item>(list: readonly Item[], shift: number): Item[] => [
  ...list.slice(-shift),
  ...list.slice(0, -shift),
];

/** Builds a wrong option's `why`. It replaces the step's text, so it repeats that text after the answer if both fit. */
function correction(scene: Scene, { say }: SceneStep, verdict: string): string {
  const fullText = paragraph([verdict, sceneText(scene, say ?? '')]);
  return fullText.length <= LONGEST_SAY ? fullText : verdict;
}

/** Rotates the options until they trigger no new guessability warning. Drops the suggestion if no rotation works. */
function inFairOrder(
  scene: Scene,
  played: readonly SceneStepResult[],
  index: number,
  suggestion: QuestionSuggestion,
): QuestionSuggestion[] {
  const known = guessingProblems(scene, played).length;
  const answered = played.map((step, i) =>
    i === index ? { ...step, answer: suggestion.right } : step,
  );
  const { ask } = suggestion.fields;
  for (const shift of ask.options.keys()) {
    const options = rotated(ask.options, shift);
    const fields = { ...suggestion.fields, ask: { ...ask, options } };
    const script = scene.script.map((step, i) => (i === index ? { ...step, ...fields } : step));
    const read = readData(SCENE_FILE, { ...scene, script });
    if (!read.ok) return [];
    if (guessingProblems(read.scene, answered).length <= known) return [{ ...suggestion, fields }];
  }
  return [];
}
