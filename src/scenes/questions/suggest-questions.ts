// Suggests questions that a lesson's own run can answer. Each is tried in the lesson first: the reader must accept it,
// and its options must give a guesser no new clue.

import { hexOf } from '../../base/bytes.ts';
import { paragraph } from '../../language/translate.ts';
import { guessingProblems } from '../guessing.ts';
import type { Scene, Step } from '../scene-format.ts';
import { LONGEST_QUESTION, LONGEST_SAY, readScene } from '../scene-reader.ts';
import type { StepAnswer } from '../scene-run.ts';
import { sceneText, stepWords } from '../scene-words.ts';
import { premisesOf, type Candidate } from './candidate.ts';
import { clusterQuestions } from './cluster-questions.ts';
import { dataQuestions } from './data-questions.ts';
import { watchSteps, type StepFacts } from './step-facts.ts';

export interface Suggestion {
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
    };
    readonly title?: string;
  };
  /** The id of the option that wins in this run. */
  readonly right: string;
  readonly interest: number;
}

export interface StepSuggestions {
  /** The step's title and text, as the class reads them. */
  readonly words: string;
  /** The most interesting question comes first. */
  readonly questions: readonly Suggestion[];
}

const PER_STEP = 4;

/** Returns an entry for each step that was played, which is all of them unless one fails or the time runs out. */
export async function suggestQuestions(
  scene: Scene,
  isOutOfTime: () => boolean = () => false,
): Promise<StepSuggestions[]> {
  const found = new Map<number, Suggestion[]>();
  const collect = (facts: StepFacts): void => {
    if (facts.step.ask !== null) return;
    const all = [...clusterQuestions(facts), ...dataQuestions(facts)];
    // If two requests are worded alike, a class cannot tell which one is meant.
    const clear = all.filter((one) =>
      all.every((other) => other === one || other.question !== one.question),
    );
    found.set(
      facts.index,
      clear.flatMap((candidate) => worded(scene, facts, candidate)),
    );
  };
  const played = await watchSteps(scene, collect, isOutOfTime);
  return played
    .filter((step) => step.ok)
    .map((step, index) => {
      const { title, say } = stepWords(scene, step);
      const questions = (found.get(index) ?? [])
        .toSorted((a, b) => b.interest - a.interest)
        .slice(0, PER_STEP)
        .flatMap((suggestion) => inFairOrder(scene, played, index, suggestion));
      return { words: paragraph([title, say]), questions };
    });
}

/**
 * A key or a value may look like a placeholder or a mark. A question cannot bind such a word to a name, because it is
 * shown before its step, so one bracket is written as the byte that it is.
 */
const literalText = (text: string): string =>
  text.replace(/\{(?=\{)|\}(?=\})|\](?=\()/g, (bracket) => `\\x${hexOf(bracket)}`);

function worded(scene: Scene, facts: StepFacts, candidate: Candidate): Suggestion[] {
  const { choices, answer, interest } = candidate;
  const value = facts.evaluate(answer);
  const right = choices.find(({ id }) => typeof value !== 'object' && id === String(value));
  const question = premisesOf(facts, candidate)
    .map((premise) => literalText(paragraph([premise, candidate.question])))
    .find(({ length }) => length <= LONGEST_QUESTION);
  const areDistinct = new Set(choices.map(({ text }) => text.trim())).size === choices.length;
  if (right === undefined || question === undefined || !areDistinct) return [];
  // The class must hear the answer. That is the job of the step's title, but the author's own title is never replaced.
  const verdict = literalText(right.verdict);
  const hasTitle = facts.step.title !== null;
  const options = choices.map(({ id, text }) => ({
    id,
    text: literalText(text),
    ...(hasTitle && id !== right.id && { why: correction(scene, facts.step, verdict) }),
  }));
  const fields = { ask: { question, options, answer }, ...(!hasTitle && { title: verdict }) };
  return [{ fields, right: right.id, interest }];
}

/** An option's `why` replaces the step's text, so it repeats that text if there is room. */
function correction(scene: Scene, { say }: Step, verdict: string): string {
  const whole = paragraph([verdict, sceneText(scene, say)]);
  return whole.length <= LONGEST_SAY ? whole : verdict;
}

/** Rotates the options until they add no warning to the lesson. Returns nothing if no order does. */
function inFairOrder(
  scene: Scene,
  played: readonly StepAnswer[],
  index: number,
  suggestion: Suggestion,
): Suggestion[] {
  const known = guessingProblems(scene, played).length;
  const answered = played.map((step, i) =>
    i === index ? { ...step, answer: suggestion.right } : step,
  );
  const { ask } = suggestion.fields;
  for (const turn of ask.options.keys()) {
    const options = [...ask.options.slice(-turn), ...ask.options.slice(0, -turn)];
    const fields = { ...suggestion.fields, ask: { ...ask, options } };
    const script = scene.script.map((step, i) => (i === index ? { ...step, ...fields } : step));
    const read = readScene({ ...scene, script });
    if (!read.ok) return [];
    if (guessingProblems(read.scene, answered).length <= known) return [{ ...suggestion, fields }];
  }
  return [];
}
