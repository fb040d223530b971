// Compares the questions of two versions of a task, to tell a corrected answer from a different question.

import { equalPlain } from '../../../base/plain.ts';
import type { Task } from '../../../grading/assignment.ts';
import { mainText } from '../../../language/authored.ts';

interface Question {
  /** The question and its options, without their translations. */
  readonly wording: unknown;
  readonly answer: string | null;
}

function questionsIn(task: Task): Map<string, Question> {
  const steps = task.kind === 'lesson' ? task.scene.script : [];
  const asking = task.kind === 'experiment' ? [{ id: task.id, ask: task.experiment.ask }] : steps;
  return new Map(
    asking.flatMap(({ id, ask }) => {
      if (ask === null) return [];
      const options = ask.options.map((option) => [option.id, mainText(option.text)]);
      const wording = [mainText(ask.question), Object.fromEntries(options)];
      return [[id, { wording, answer: ask.answer }] as const];
    }),
  );
}

/** Returns the old and the new version of each question whose `answer` has changed. */
function withNewAnswer(old: Task, current: Task): (readonly [Question, Question])[] {
  const before = questionsIn(old);
  return [...questionsIn(current)].flatMap(([id, question]) => {
    const earlier = before.get(id);
    return earlier === undefined || earlier.answer === question.answer
      ? []
      : [[earlier, question] as const];
  });
}

export const changesAnAnswer = (old: Task, current: Task): boolean =>
  withNewAnswer(old, current).length > 0;

/** New wording with a new answer is another question, which students who answered the old one never saw. */
export const asksAnotherQuestion = (old: Task, current: Task): boolean =>
  withNewAnswer(old, current).some(([a, b]) => !equalPlain(a.wording, b.wording));
