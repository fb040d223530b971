// What a meeting has shown, in the words of its chapters and lessons, so that a summary has no sentences of its own.

import type { Task } from '../grading/assignment.ts';
import { sayerOf } from '../scenes/scene-words.ts';
import { CHAPTERS, type Chapter } from './road.ts';
import type { Slot } from './schedule.ts';
import { placeOfTask } from './tasks.ts';

export interface ChapterSummary {
  readonly chapter: Chapter;
  readonly points: readonly string[];
}

/** A slide has room for the principles of three chapters. With more, each chapter gets its one sentence. */
export const isBrief = (chapters: number): boolean => chapters > 3;

const principlesOf = (task: Task): string[] =>
  task.kind === 'lesson'
    ? task.scene.script.flatMap(({ ask }) => (ask?.rule ? [sayerOf(task.scene)(ask.rule)] : []))
    : [];

/** Homework is left out, because its principles answer questions that the class has yet to meet. */
export function summaryOf(schedule: readonly Slot[]): ChapterSummary[] {
  const shown = schedule.filter(({ kind }) => kind !== 'homework').flatMap(({ tasks }) => tasks);
  const covered = CHAPTERS.map((chapter) => ({
    chapter,
    stops: chapter.stops.flatMap((id) => shown.find((task) => placeOfTask(task)?.id === id) ?? []),
  })).filter(({ stops }) => stops.length > 0);
  return covered.map(({ chapter, stops }) => ({
    chapter,
    points: isBrief(covered.length) ? [chapter.about()] : stops.flatMap(principlesOf),
  }));
}
