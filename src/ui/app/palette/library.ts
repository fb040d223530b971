// Builds the palette's search indexes for the lessons and the manual. Their texts are large, so they load after the
// palette.

import { onLanguageChange } from '../../../language/translate.ts';
import { storedExercises } from '../../state/library/own-exercises.ts';
import { useOwnScenes } from '../../state/library/own-scenes.ts';
import { manualIndex, searchManual } from '../help/search.ts';
import { TextIndex } from '../search/text-search.ts';
import { exerciseIn } from '../../../exercises/exercise-file.ts';
import { builtInLessons, classicCases, ownLessons } from './lesson-search.ts';
import type { Library } from './rows.ts';
import { inNextTask } from '../../clock/timers.ts';

let kept: Promise<Library> | null = null;

const forget = (): void => void (kept = null);
onLanguageChange(forget);
useOwnScenes.subscribe(forget);
storedExercises.use.subscribe(forget);

async function build(): Promise<Library> {
  const exercises = storedExercises.use
    .getState()
    .entries.map(({ value }) => exerciseIn(value.file));
  const lessons = [
    ...builtInLessons(),
    ...classicCases(),
    ...ownLessons(useOwnScenes.getState().scenes, exercises),
  ];
  const index = new TextIndex(lessons);
  await index.prepare();
  return { lessons, searchLessons: (query) => index.search(query), searchManual: null };
}

/** `onLessons` is called as soon as the lessons are indexed. */
export async function openLibrary(onLessons?: (library: Library) => void): Promise<Library> {
  kept ??= build();
  const library = await kept;
  onLessons?.(library);
  // Let the lessons render before parsing the manual.
  await new Promise<void>(inNextTask);
  await manualIndex().prepare();
  return { ...library, searchManual };
}
