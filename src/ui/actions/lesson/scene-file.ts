// Saves a lesson as the file that its author would edit.

import type { Scene } from '../../../scenes/scene-format.ts';
import { download } from '../report-and-save.ts';

export const saveScene = (scene: Scene): void =>
  void import('../../../scenes/scene-yaml.ts').then(({ writeSceneText }) =>
    download(writeSceneText(scene), `${scene.id}.yaml`),
  );
