// Builds the summary of a class meeting from the existing texts of its chapters and lessons.

import type { Task } from '../grading/assignment.ts';
import type { LocalizedText } from '../language/authored.ts';
import { sceneTextRenderer } from '../scenes/scene-words.ts';
import { chapterSceneId, CHAPTERS, type Chapter } from './road.ts';
import type { Slot } from './schedule.ts';
import { placeOfTask } from './tasks.ts';

export interface ChapterSummary {
  readonly chapter: Chapter;
  readonly points: readonly string[];
}

/** A slide has room for the takeaways of three chapters. With more, each chapter gets a single sentence. */
export const isBrief = (chapters: number): boolean => chapters > 3;

/**
 * A stop contributes the takeaways of its questions. A closing has no questions, but one that runs a schedule ends with a
 * general conclusion.
 */
function pointsOfTask(task: Task): string[] {
  if (task.kind !== 'lesson') return [];
  const { script } = task.scene;
  const principles = script.flatMap<LocalizedText>(({ ask }) => ask?.rule ?? []);
  const last = script.at(-1);
  const conclusion = last?.schedule && last.title ? [last.title] : [];
  return (principles.length > 0 ? principles : conclusion).map(sceneTextRenderer(task.scene));
}

/** Homework is left out, because its takeaways would answer questions that the class has not seen yet. */
export function summarizeMeeting(schedule: readonly Slot[]): ChapterSummary[] {
  const shown = schedule.filter(({ kind }) => kind !== 'homework').flatMap(({ tasks }) => tasks);
  const among = (ids: readonly string[]): Task[] =>
    ids.flatMap((id) => shown.find((task) => placeOfTask(task)?.id === id) ?? []);
  const covered = CHAPTERS.filter(({ stops }) => among(stops).length > 0);
  return covered.map((chapter) => ({
    chapter,
    points: isBrief(covered.length)
      ? [chapter.about()]
      : among([...chapter.stops, chapterSceneId(chapter, 'closing')]).flatMap(pointsOfTask),
  }));
}
