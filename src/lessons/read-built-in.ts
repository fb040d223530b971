// Parses the built-in scenes (lessons and challenges) into their playable form.

import type { Scene, SceneSource } from '../scenes/scene-format.ts';
import { SCENE_FILE } from '../scenes/scene-reader.ts';
import { readData } from '../scenes/file-format.ts';
import { BUILT_IN } from './catalogue.ts';

export const readBuiltIn = (sources: readonly SceneSource[] = BUILT_IN): Scene[] =>
  sources
    .map((source) => readData(SCENE_FILE, source))
    .flatMap((result) => (result.ok ? [result.scene] : []));
