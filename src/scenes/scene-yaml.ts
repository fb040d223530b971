// Parses a scene (a lesson or challenge) from YAML, JSON or a script, and writes it back. Errors include a line and column.

import type { Scene } from './scene-format.ts';
import { isScriptText } from '../lab/files/is-script.ts';
import { normalizeLines } from '../lab/files/line-ends.ts';
import type { FieldProblem } from '../lab/syntax/field-path.ts';
import { readData } from './file-format.ts';
import { statedMeanings } from './scene-dialect.ts';
import { writeFields } from './scene-layout.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readStory } from './story-reader.ts';
import { lineAt, sourceLinesOf } from './story-source.ts';
import {
  offsetOf,
  parseYaml,
  readYaml,
  withPlainSpaces,
  YAML_LENGTH_MAX,
  type YamlLineProblem,
  type YamlRead,
} from './yaml-text.ts';

export type SceneTextRead = YamlRead<{ readonly scene: Scene }>;

/**
 * Parses a scene's text, and never throws on invalid input. Unlike `readText`, it does not explain a refusal by the
 * file's kind, because the editor needs the mistake's line, and an embed should not download that code.
 */
export const readSceneText = (text: string): SceneTextRead =>
  text.length <= YAML_LENGTH_MAX && isScriptText(text)
    ? readStory(text)
    : readYaml(text, SCENE_FILE.yaml, (data) => readData(SCENE_FILE, data));

/** Adds line numbers to the problems of a scene that was parsed from `text`. */
export function onLines(problems: readonly FieldProblem[], text: string): YamlLineProblem[] {
  if (problems.length === 0) return [];
  const story = isScriptText(text) ? readStory(text) : null;
  if (story?.ok === true) {
    const source = sourceLinesOf(story.scene);
    return problems.map(({ path, message }) => ({ line: lineAt(source, path) ?? 1, message }));
  }
  const { document, lines } = parseYaml(withPlainSpaces(normalizeLines(text)), SCENE_FILE.yaml);
  return problems.map(({ path, message }) => ({
    line: lines.linePos(offsetOf(document, path) ?? 0).line,
    message,
  }));
}

/** Serializes a scene in the style of a handwritten file. `readSceneText` parses it back to the same scene. */
export const writeSceneText = (scene: Scene): string =>
  // A script leaves its kind of keys to its lines, and those change once an author extends the lesson.
  writeFields('', { ...scene, ...(sourceLinesOf(scene) && statedMeanings(scene)) });
