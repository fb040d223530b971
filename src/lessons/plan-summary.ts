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

/** Whether each chapter gets only one sentence. A slide has room for the full takeaways of only three chapters. */
export const isBrief = (chapters: number): boolean => chapters > 3;

/**
 * Returns a lesson's takeaways, which come from its questions. A lesson without any, such as a chapter's closing, uses
 * the title of its last step if that step runs a transaction schedule.
 */
function pointsOfTask(task: Task): string[] {
  if (task.kind !== 'lesson') return [];
  const { script } = task.scene;
  const principles = script.flatMap<LocalizedText>(({ ask }) => ask?.rule ?? []);
  const last = script.at(-1);
  const conclusion = last?.schedule && last.title ? [last.title] : [];
  return (principles.length > 0 ? principles : conclusion).map(sceneTextRenderer(task.scene));
}

/** Summarizes the meeting by chapter. Homework is excluded, because its takeaways would give away the answers. */
export function summarizeMeeting(schedule: readonly Slot[]): ChapterSummary[] {
  const shown = schedule.filter(({ kind }) => kind !== 'homework').flatMap(({ tasks }) => tasks);
  const tasksFor = (ids: readonly string[]): Task[] =>
    ids.flatMap((id) => shown.find((task) => placeOfTask(task)?.id === id) ?? []);
  const covered = CHAPTERS.filter(({ stops }) => tasksFor(stops).length > 0);
  return covered.map((chapter) => ({
    chapter,
    points: isBrief(covered.length)
      ? [chapter.about()]
      : tasksFor([...chapter.stops, chapterSceneId(chapter, 'closing')]).flatMap(pointsOfTask),
  }));
}
