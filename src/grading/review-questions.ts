// Prepares the questions for the in-class review: how the class answered each one, and the text that recaps it.

import { must } from '../base/assert.ts';
import { compareBytes } from '../base/bytes.ts';
import { reworded } from '../experiments/experiment-file.ts';
import { paragraph } from '../language/translate.ts';
import { authoredTexts, sceneTextRenderer, stepWords } from '../scenes/scene-words.ts';
import type { Task } from './assignment.ts';
import type { GradeRow } from './gradebook.ts';
import {
  questionOf,
  wordedQuestions,
  type PlayedQuestion,
  type WordedQuestion,
} from './work-grader.ts';
import { answersTo, tallyLines, type ChosenOption, type TallyLine } from './tally.ts';

export interface ReviewedQuestion {
  readonly task: Task;
  /** The question as recorded by playing its lesson. Null if the question belongs to an experiment instead. */
  readonly played: PlayedQuestion | null;
  /** Sorted, because roster order would reveal who gave which answer. */
  readonly answers: readonly ChosenOption[];
  /** The number of incorrect answers, including “Show me the answer” and wrong predictions that still earned credit. */
  readonly missed: number;
}

function questionIn(task: Task, played: PlayedQuestion | null): WordedQuestion | undefined {
  if (task.kind === 'experiment') return questionOf(task);
  return task.kind === 'lesson' && played ? wordedQuestions(task.scene, [played])[0] : undefined;
}

/** Returns the task's questions that have at least one response and a known correct answer. */
export function answeredQuestions(
  rows: readonly GradeRow[],
  task: Task,
  lessonQuestions: readonly PlayedQuestion[] = [],
): ReviewedQuestion[] {
  return (task.kind === 'lesson' ? lessonQuestions : [null]).flatMap((played) => {
    const question = questionIn(task, played);
    if (question === undefined || question.right === null) return [];
    const given = answersTo(rows, task, question);
    const answers = given.toSorted((a, b) => compareBytes(a ?? '', b ?? ''));
    const missed = answers.filter((answer) => answer !== question.right).length;
    return answers.length === 0 ? [] : [{ task, played, answers, missed }];
  });
}

export interface QuestionWords {
  /** The text that came just before the question. */
  readonly context: string;
  readonly text: string;
  readonly lines: readonly TallyLine[];
  /** The lesson's explanation, shown after the cluster has revealed the answer. */
  readonly explanation: string | null;
  readonly principle: string | null;
}

export function questionWords({ task, played, answers }: ReviewedQuestion): QuestionWords {
  const question = must(questionIn(task, played), 'a question');
  const tally = { text: question.text, lines: tallyLines(task, question, answers) };
  if (task.kind !== 'lesson' || played === null) {
    const context = task.kind === 'experiment' ? reworded(task.experiment).question : '';
    return { ...tally, context, explanation: null, principle: null };
  }
  const { scene } = task;
  const index = scene.script.findIndex(({ id }) => id === played.id);
  const step = must(scene.script[index], 'the step that asks');
  const before = scene.script[index - 1];
  const wording = before && stepWords(scene, { texts: authoredTexts(before), bound: played.bound });
  const render = sceneTextRenderer(scene, played.boundAfter);
  const { title, say } = authoredTexts(step);
  const lines = tally.lines.map((line, i) => {
    const note = step.ask?.options[i]?.note;
    return note ? { ...line, note: sceneTextRenderer(scene, played.bound)(note) } : line;
  });
  return {
    ...tally,
    lines,
    context: wording ? paragraph([wording.title, wording.say]) : '',
    explanation: paragraph([title && render(title), render(say)]),
    principle: step.ask?.rule ? render(step.ask.rule) : null,
  };
}
