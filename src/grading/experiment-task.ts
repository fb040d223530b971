// Reads an experiment as an assignment task, and creates the students' copy of it.

import * as v from 'valibot';
import { EXPERIMENT_FILE, reworded } from '../experiments/experiment-file.ts';
import { FILE_SCHEMA } from '../experiments/experiment-schema.ts';
import type { ExperimentQuestion, Experiment } from '../experiments/experiment.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { readTaskFile } from '../scenes/format-text.ts';

export type AskingExperiment = Experiment & { readonly ask: ExperimentQuestion };

export interface ExperimentTask {
  readonly kind: 'experiment';
  readonly id: string;
  readonly points?: number;
  readonly block?: number;
  readonly experiment: AskingExperiment;
  /** Whether the experiment is custom. Only custom experiments are embedded in the assignment and can hide their answer. */
  readonly isOwn: boolean;
  readonly answers: 'shown' | 'hidden';
}

type TaskRead = Read<{ readonly task: ExperimentTask }>;

// Untranslated: this is a line of an experiment's file.
const ASK_EXAMPLE =
  'ask: { question: "Does it help?", options: [{ id: a, text: It does }, { id: b, text: It does not }], answer: a }';

export function experimentTask(experiment: Experiment, isOwn: boolean): TaskRead {
  const { id, ask } = experiment;
  if (ask === null)
    return refuse(
      t(
        'The experiment {id} has no `ask`, so it cannot be graded. Add a question such as: {example}',
        { id, example: ASK_EXAMPLE },
      ),
    );
  const answers = isOwn ? 'hidden' : 'shown';
  return {
    ok: true,
    task: { kind: 'experiment', id, experiment: { ...experiment, ask }, isOwn, answers },
  };
}

/** Reads a custom experiment from a file's text or its parsed contents. */
export function readCustomExperiment(given: unknown): TaskRead {
  const read = readTaskFile(EXPERIMENT_FILE, given);
  return read.ok ? experimentTask(read.experiment, true) : read;
}

/** One message covers both a forgotten answer and a students' copy, because the two look the same in the file. */
export const noAnswerWords = ({ id, experiment }: ExperimentTask): string =>
  t(
    'The question of the experiment {id} has no `answer`. Add the id of the right option to `ask`, such as answer: {option}. If this is the students’ copy, use the teacher’s file.',
    { id, option: experiment.ask.options[0]?.id ?? '' },
  );

/**
 * Creates the students' copy, unless the task shows its answers. Conclusions and notes are removed even with
 * `keepsAnswer`, because students would see them before answering the question.
 */
export function experimentForStudents(task: ExperimentTask, keepsAnswer: boolean): ExperimentTask {
  if (task.answers === 'shown') return task;
  const { experiment } = task;
  const { conclusion: _conclusion, note: _note, ...fields } = experiment.file;
  const { ask } = v.parse(FILE_SCHEMA, experiment.file);
  const file = { ...fields, ask: keepsAnswer ? ask : { ...ask, answer: null } };
  return { ...task, experiment: reworded({ file }) as AskingExperiment };
}
