// Decides what to remember of a lesson that is left midway, and where it resumes. The lesson may have changed in between,
// so a bookmark names steps and options by id.

import { isRecord } from '../../../base/plain.ts';
import type { Scene, SceneStep } from '../../../scenes/scene-format.ts';
import type { SceneAnchor } from '../../navigation/route.ts';

export interface Bookmark {
  /** The ids of the completed steps. */
  readonly steps: readonly string[];
  /** Whether the next step's question was open. */
  readonly asking: boolean;
  /** Whether that question was answered, but its step had yet to reveal the right answer. */
  readonly predicted?: boolean;
  /** The ids of the steps whose action the student performed. */
  readonly acted?: readonly string[] | undefined;
  /** The latest answers, which the lesson shows. */
  readonly answers: Readonly<Record<string, string | null>>;
  /** The first answers, which earn the credit (see `LessonRun`). */
  readonly first: Readonly<Record<string, string | null | false>>;
}

export interface Resumption extends Pick<Bookmark, 'answers' | 'first' | 'acted' | 'predicted'> {
  readonly place: SceneAnchor;
}

const isAnswer = (data: unknown): boolean => data === null || typeof data === 'string';

export const isIdList = (data: unknown): boolean =>
  Array.isArray(data) && data.every((id) => typeof id === 'string');

export const isBookmark = (data: unknown): data is Bookmark =>
  isRecord(data) &&
  isIdList(data['steps']) &&
  isIdList(data['acted'] ?? []) &&
  typeof data['asking'] === 'boolean' &&
  isRecord(data['answers']) &&
  Object.values(data['answers']).every(isAnswer) &&
  isRecord(data['first']) &&
  Object.values(data['first']).every((answer) => answer === false || isAnswer(answer));

/** Whether there is nothing to resume, because the reader has neither left the first step nor answered. */
export const isAtStart = ({ steps, first }: Pick<Bookmark, 'steps' | 'first'>): boolean =>
  steps.length <= 1 && Object.keys(first).length === 0;

/**
 * Returns where the lesson resumes, or null if it starts from its beginning. It resumes before the first step that the
 * reader has not been through, so that a changed lesson never skips a question, and never on its last step, which would
 * count as finishing it. An answer is dropped unless `counts` accepts its step.
 */
export function resumptionOf(
  { script }: Scene,
  bookmark: Bookmark,
  counts: (step: string) => boolean = () => true,
): Resumption | null {
  const stillValid = <Answer>(answers: Readonly<Record<string, Answer>>): Record<string, Answer> =>
    Object.fromEntries(
      Object.entries(answers).filter(([step, answer]) => {
        const options = script.find(({ id }) => id === step)?.ask?.options;
        const isOffered = typeof answer !== 'string' || options?.some(({ id }) => id === answer);
        return options !== undefined && isOffered && counts(step);
      }),
    );
  const first = stillValid(bookmark.first);
  const isPassed = ({ id, ask }: SceneStep): boolean =>
    bookmark.steps.includes(id) && (ask === null || Object.hasOwn(first, id));
  const unseen = script.findIndex((step, i) => i === script.length - 1 || !isPassed(step));
  const done = script.slice(0, Math.max(1, unseen));
  if (isAtStart({ steps: done.map(({ id }) => id), first })) return null;
  const isAsking = bookmark.asking && (script[done.length]?.ask ?? null) !== null;
  const place = isAsking
    ? { question: done.filter(({ ask }) => ask !== null).length + 1 }
    : { step: done.length };
  const answers = stillValid(bookmark.answers);
  // The choice already counts, so asking again could praise an answer that earns nothing.
  const isChosen =
    isAsking &&
    bookmark.predicted === true &&
    done.at(-1)?.id === bookmark.steps.at(-1) &&
    Object.hasOwn(answers, script[done.length]?.id ?? '');
  return { place, first, answers, acted: bookmark.acted, ...(isChosen && { predicted: true }) };
}
