// Saves a lesson as the file that its author would edit.

import type { Scene } from '../../../scenes/scene-format.ts';
import { offerFile } from '../say-done.ts';

export const sceneText = async (scene: Scene): Promise<string> =>
  (await import('../../../scenes/scene-text.ts')).writeSceneText(scene);

export const saveScene = (scene: Scene): void =>
  void sceneText(scene).then((text) => offerFile(text, `${scene.id}.yaml`));
