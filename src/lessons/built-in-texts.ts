// Collects the English texts of the built-in lessons, experiments and puzzles, for the translation files' `texts` section.

import { textsOfExperiment } from '../experiments/experiment-file.ts';
import { mainText, type LocalizedText } from '../language/authored.ts';
import { textsOfScene } from '../scenes/scene-texts.ts';
import { PUZZLES, textsOfPuzzle } from '../puzzles/built-in.ts';
import { EXPERIMENT_SOURCES } from './experiments/sources.ts';
import { LIBRARY } from './library.ts';

/** Checks whether a text needs translating. Names such as `S2`, bare placeholders and URLs do not. */
const hasWords = (text: string): boolean =>
  /[a-z]/.test(text.replaceAll(/\{\{.*?\}\}/g, '')) && !/^https?:/.test(text);

const toTranslate = (texts: readonly LocalizedText[]): string[] => [
  ...new Set(texts.map(mainText).filter(hasWords)),
];

/**
 * Returns the distinct texts of each `scene:ID`, `experiment:ID` and `puzzle:ID`, in reading order. Earlier revisions of
 * a challenge are appended, because the gradebook still shows them.
 */
export function builtInTexts(): Record<string, string[]> {
  const scenes = LIBRARY.sceneIds.map((id) => [
    `scene:${id}`,
    toTranslate(LIBRARY.revisions(id).toReversed().flatMap(textsOfScene)),
  ]);
  const experiments = EXPERIMENT_SOURCES.map((file) => [
    `experiment:${file.id}`,
    toTranslate(textsOfExperiment({ file })),
  ]);
  const puzzles = PUZZLES.map((puzzle) => [
    `puzzle:${puzzle.id}`,
    toTranslate(textsOfPuzzle(puzzle)),
  ]);
  return Object.fromEntries([...scenes, ...experiments, ...puzzles]) as Record<string, string[]>;
}
