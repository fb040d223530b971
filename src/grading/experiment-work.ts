// Grades and formats a student's guess and answer in an experiment. A guess is required, but only the answer is judged.

import { digestOf } from '../base/hash.ts';
import { variedIn, type CurveGuess } from '../experiments/experiment.ts';
import { labeledWords, measureWords } from '../experiments/value-words.ts';
import { reworded } from '../experiments/experiment-file.ts';
import { canonicalJson } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { withPlainSpaces } from '../scenes/yaml-text.ts';
import type { AskingExperiment } from './experiment-task.ts';
import type { TaskProgress } from './score-sheet.ts';
import type { ExperimentWork, TaskWork } from './work.ts';

export type ExperimentVerdict = 'right' | 'wrong' | 'unanswered' | 'no-guess';

/** Grades a response. The student's page and the gradebook both use this function, so they always agree. */
export function verdictOn(
  { ask }: AskingExperiment,
  { guess, answer }: ExperimentWork,
): ExperimentVerdict {
  if (guess.length === 0 || guess.includes(null)) return 'no-guess';
  if (answer === null) return 'unanswered';
  return answer === ask.answer ? 'right' : 'wrong';
}

/** Returns the task's progress. If the right answer is hidden from the page, any answer counts as done. */
export function progressOn(experiment: AskingExperiment, work: ExperimentWork): TaskProgress {
  const verdict = verdictOn(experiment, work);
  const isDone = verdict === 'right' || (verdict === 'wrong' && experiment.ask.answer === null);
  return [Number(isDone), 1];
}

export interface GuessAnswer {
  readonly guess: CurveGuess | null;
  readonly answer: string | null;
}

/** Reads a saved response. Parts that no longer fit an edited experiment become null, so that the student can redo them. */
export function responseIn({ x, ask }: AskingExperiment, work: TaskWork | undefined): GuessAnswer {
  if (work?.kind !== 'experiment') return { guess: null, answer: null };
  return {
    guess: work.guess.length === x.values.length ? work.guess : null,
    answer: ask.options.some(({ id }) => id === work.answer) ? work.answer : null,
  };
}

/**
 * Returns a fingerprint of the runs, the measures and the options, which stored hand-ins depend on. It leaves out the
 * wording, and the answer, which the students' copy lacks.
 */
export function experimentRevisionOf(experiment: AskingExperiment): string {
  const { cluster, script, measures, ask } = experiment;
  const decisive = {
    cluster,
    script,
    varied: variedIn(experiment).map(({ name, values }) => [name, values]),
    measures: measures.map(({ value, summary }) => [value, summary]),
    options: ask.options.map(({ id }) => id).toSorted(),
  };
  return digestOf(canonicalJson(decisive)).slice(0, 8);
}

/** Merges a new response into the saved one. Only the first guess and answer count, so saved values take precedence. */
export function withResponse(
  experiment: AskingExperiment,
  saved: TaskWork | undefined,
  { guess = null, answer = null }: Partial<GuessAnswer>,
): ExperimentWork {
  const first = responseIn(experiment, saved);
  // An answer that is kept still belongs to the version that it was given for.
  const isKept = saved?.kind === 'experiment' && first.answer !== null;
  const revision = isKept ? saved.revision : experimentRevisionOf(experiment);
  return {
    kind: 'experiment',
    ...(revision && { revision }),
    guess: first.guess ?? guess ?? [],
    answer: first.answer ?? answer,
  };
}

/** Formats a guess, as in `Replicas = 1: 80%; Replicas = 2: 85%`. Omits the labels if the x axis has changed since the guess. */
export function guessWords(experiment: AskingExperiment, guess: CurveGuess): string {
  const { x, measures } = reworded(experiment);
  const parts = guess.map((number, column) => {
    const value = number === null ? '?' : measureWords(measures[0], number);
    if (guess.length !== x.values.length) return value;
    return t('{column}: {value}', { column: labeledWords(x, column), value });
  });
  if (parts.length === 0) return '';
  // Use ordinary spaces, so that searching a table for `5 ms` finds this text.
  return withPlainSpaces(parts.reduce((before, next) => t('{before}; {next}', { before, next })));
}

export const optionWords = (experiment: AskingExperiment, answer: string | null): string =>
  reworded(experiment).ask?.options.find(({ id }) => id === answer)?.text ?? answer ?? '';
