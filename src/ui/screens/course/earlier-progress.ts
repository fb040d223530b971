// Migrates the course progress that earlier releases stored. It needs the answer keys, which the first screen lacks.

import { answerKeysOf } from '../../../lessons/answer-keys.ts';
import type { CourseProgress } from '../../state/library/progress.ts';

/** Earlier releases counted a lesson as done once all the questions that it had then were answered, right or wrong. */
export function migrateAnsweredLessons(progress: CourseProgress): CourseProgress {
  const lessons = Object.entries(progress.lessons).map(([id, { answered, done }]) => {
    const wasDone = answerKeysOf(id).some((key) => key.every((each) => answered.includes(each.id)));
    return [id, { answered, done: done || wasDone }] as const;
  });
  return { ...progress, lessons: Object.fromEntries(lessons) };
}
