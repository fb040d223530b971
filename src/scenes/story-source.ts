// Remembers which line of a script each part of its lesson came from, so that errors can name that line.

import { inLine } from '../lab/script-runs/in-line.ts';
import { problemWords, type FieldPath, type FieldProblem } from '../lab/syntax/field-path.ts';
import type { Scene } from './scene-format.ts';

/** A symbol survives copying a scene, but is left out of every file and link. */
const SOURCE_LINES = Symbol('source');

/** Maps a field's path, joined with dots, to its line number. */
export type SourceLines = ReadonlyMap<string, number>;

type FromScript = Scene & { readonly [SOURCE_LINES]?: SourceLines };

export const withSourceLines = (scene: Scene, lines: SourceLines): FromScript => ({
  ...scene,
  [SOURCE_LINES]: lines,
});

export const sourceLinesOf = (scene: FromScript): SourceLines | undefined => scene[SOURCE_LINES];

/** Returns the line of this field, or of the nearest one that contains it. Null if there is none. */
export function lineAt(lines: SourceLines | undefined, path: FieldPath): number | null {
  for (let length = path.length; length > 0; length--) {
    const line = lines?.get(path.slice(0, length).join('.'));
    if (line !== undefined) return line;
  }
  return null;
}

/** Words a problem with its place: a script's line, or else the lesson's field. */
export function placedProblem(scene: Scene, problem: FieldProblem): string {
  const line = lineAt(sourceLinesOf(scene), problem.path);
  return line === null ? problemWords(problem, scene) : inLine(line, problem.message);
}

/** Whether the lesson comes from a script without a `title` line, so that Loom made up its title. */
export const isUntitled = (scene: Scene): boolean => sourceLinesOf(scene)?.has('title') === false;
