// The English texts of the built-in lessons, experiments and puzzles, which a language's file translates under `texts`.

import { textsOfExperiment } from '../experiments/experiment-file.ts';
import { mainText, type LocalizedText } from '../language/authored.ts';
import { textsOfScene } from '../scenes/scene-texts.ts';
import { PUZZLES, textsOfPuzzle } from '../puzzles/built-in.ts';
import { EXPERIMENT_SOURCES } from './experiments/sources.ts';
import { LIBRARY } from './library.ts';

/** A name such as `S2`, a lone placeholder and an address are the same in every language. */
const hasWords = (text: string): boolean =>
  /[a-z]/.test(text.replaceAll(/\{\{.*?\}\}/g, '')) && !/^https?:/.test(text);

const toTranslate = (texts: readonly LocalizedText[]): string[] => [
  ...new Set(texts.map(mainText).filter(hasWords)),
];

/**
 * The texts of each `scene:ID`, `experiment:ID` and `puzzle:ID`, once each and in the order of reading. A challenge's earlier revisions
 * come last, because the gradebook still shows them.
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
