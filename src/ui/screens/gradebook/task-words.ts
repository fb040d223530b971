// Labels for the tasks in teachers' lists, and the search filter for those lists.

import type { Task } from '../../../grading/assignment.ts';
import { nameWords } from '../../../grading/files/people.ts';
import { taskTitle } from '../../../grading/custom-rule.ts';
import { t } from '../../../language/translate.ts';
import { keywordsOf } from '../../../lessons/keywords.ts';
import { placeLabel } from '../../../lessons/road.ts';
import { placeOfTask, taskMinutes, totalMinutes } from '../../../lessons/tasks.ts';

const kindName = ({ kind }: Task): string => placeLabel({ kind, stop: null });

/** A task's label and duration. A null `place` omits the lesson number, which could be mistaken for the task number. */
export function taskNote(
  task: Task,
  place = placeOfTask(task),
  minutes = taskMinutes(task),
): string {
  const label = place === null ? kindName(task) : placeLabel(place);
  return t('{label} · {minutes} min', { label, minutes });
}

export const totalWords = (tasks: readonly Task[]): string =>
  t(
    '{count, plural, =0 {No tasks yet} one {# task, about {minutes} min} other {# tasks, about {minutes} min}}',
    { count: tasks.length, minutes: totalMinutes(tasks) },
  );

export function chapterOf(task: Task): string {
  const place = placeOfTask(task);
  return place === null ? t('Your own tasks') : (place.chapter?.title() ?? t('For operators'));
}

export function isFoundBy(filter: string, task: Task): boolean {
  const place = placeOfTask(task);
  const texts = [taskTitle(task), task.id, kindName(task), chapterOf(task)];
  if (place !== null) texts.push(placeLabel(place), keywordsOf(place));
  const known = texts.flatMap(nameWords).join(' ');
  return nameWords(filter).every((word) => known.includes(word));
}
