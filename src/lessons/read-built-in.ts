// Parses the built-in scenes (lessons and challenges) into their playable form.

import type { Scene, SceneSource } from '../scenes/scene-format.ts';
import { readScene } from '../scenes/scene-reader.ts';
import { BUILT_IN } from './catalogue.ts';

export const readBuiltIn = (sources: readonly SceneSource[] = BUILT_IN): Scene[] =>
  sources.map((source) => readScene(source)).flatMap((result) => (result.ok ? [result.scene] : []));
