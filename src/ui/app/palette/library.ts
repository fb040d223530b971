// Builds the palette's search indexes for the lessons and the manual. Their texts are large, so they load later.

import { onLanguageChange } from '../../../language/translate.ts';
import { storedExercises } from '../../state/library/custom-exercises.ts';
import { useCustomScenes } from '../../state/library/custom-scenes.ts';
import { prepareManual, searchManual } from '../help/search.ts';
import { TextIndex } from '../search/text-search.ts';
import { exerciseIn } from '../../../exercises/exercise-file.ts';
import { builtInLessons, classicCases, customLessons } from './lesson-search.ts';
import type { SearchLibrary } from './rows.ts';
import { inNextTask } from '../../clock/timers.ts';

let cached: Promise<SearchLibrary> | null = null;

const clearCache = (): void => void (cached = null);
onLanguageChange(clearCache);
useCustomScenes.subscribe(clearCache);
storedExercises.use.subscribe(clearCache);

async function build(): Promise<SearchLibrary> {
  const exercises = storedExercises.use
    .getState()
    .entries.map(({ value }) => exerciseIn(value.file));
  const lessons = [
    ...builtInLessons(),
    ...classicCases(),
    ...customLessons(useCustomScenes.getState().scenes, exercises),
  ];
  const index = new TextIndex(lessons);
  await index.prepare();
  return { lessons, searchLessons: (query) => index.search(query), searchManual: null };
}

/** Indexes the lessons, and then the manual. `onLessons` is called as soon as the lessons are searchable. */
export async function openLibrary(
  onLessons?: (library: SearchLibrary) => void,
): Promise<SearchLibrary> {
  cached ??= build();
  const library = await cached;
  onLessons?.(library);
  // Let the lessons render before parsing the manual.
  await new Promise<void>(inNextTask);
  await prepareManual();
  return { ...library, searchManual };
}
