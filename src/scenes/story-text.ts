// Lets the lesson editor work with a script's text, as `draft-steps.ts` does with a lesson's YAML.

import { isScriptText } from '../lab/files/is-script.ts';
import { writeSceneText } from './scene-yaml.ts';
import { readStory } from './story-reader.ts';
import { lineAt, sourceLinesOf } from './story-source.ts';

export const extensionFor = (text: string): string => (isScriptText(text) ? 'loom' : 'yaml');

/** Returns the 1-based number of the step that has this line, or null unless the text is a script without mistakes. */
export function storyStepAt(text: string, line: number): number | null {
  const read = isScriptText(text) ? readStory(text) : null;
  if (!read?.ok) return null;
  const lines = sourceLinesOf(read.scene);
  return read.scene.script.filter((_, i) => (lineAt(lines, ['script', i]) ?? 0) <= line).length;
}

/** Returns a script's lesson as YAML, or null unless the text is a script without mistakes. */
export function yamlOfStory(text: string): string | null {
  const read = isScriptText(text) ? readStory(text) : null;
  return read?.ok ? writeSceneText(read.scene) : null;
}
