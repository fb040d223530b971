// What a meeting has shown, in the words of its chapters and lessons, so that a summary has no sentences of its own.

import type { Task } from '../grading/assignment.ts';
import type { Text } from '../language/authored.ts';
import { sayerOf } from '../scenes/scene-words.ts';
import { bookendId, CHAPTERS, type Chapter } from './road.ts';
import type { Slot } from './schedule.ts';
import { placeOfTask } from './tasks.ts';

export interface ChapterSummary {
  readonly chapter: Chapter;
  readonly points: readonly string[];
}

/** A slide has room for the principles of three chapters. With more, each chapter gets its one sentence. */
export const isBrief = (chapters: number): boolean => chapters > 3;

/** A stop has its questions' principles. A closing asks nothing, but one that runs a schedule ends in a general conclusion. */
function pointsOfTask(task: Task): string[] {
  if (task.kind !== 'lesson') return [];
  const { script } = task.scene;
  const principles = script.flatMap<Text>(({ ask }) => ask?.rule ?? []);
  const last = script.at(-1);
  const conclusion = last?.schedule && last.title ? [last.title] : [];
  return (principles.length > 0 ? principles : conclusion).map(sayerOf(task.scene));
}

/** Homework is left out, because its principles answer questions that the class has yet to meet. */
export function summaryOf(schedule: readonly Slot[]): ChapterSummary[] {
  const shown = schedule.filter(({ kind }) => kind !== 'homework').flatMap(({ tasks }) => tasks);
  const among = (ids: readonly string[]): Task[] =>
    ids.flatMap((id) => shown.find((task) => placeOfTask(task)?.id === id) ?? []);
  const covered = CHAPTERS.filter(({ stops }) => among(stops).length > 0);
  return covered.map((chapter) => ({
    chapter,
    points: isBrief(covered.length)
      ? [chapter.about()]
      : among([...chapter.stops, bookendId(chapter, 'closing')]).flatMap(pointsOfTask),
  }));
}
