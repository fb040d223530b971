// Saves a lesson as the file that its author would edit.

import type { Scene } from '../../../scenes/scene-format.ts';
import { download } from '../report-and-save.ts';

export const sceneText = async (scene: Scene): Promise<string> =>
  (await import('../../../scenes/scene-yaml.ts')).writeSceneText(scene);

export const saveScene = (scene: Scene): void =>
  void sceneText(scene).then((text) => download(text, `${scene.id}.yaml`));

/** Saves the text as typed. Its id is found without parsing, because a draft may have mistakes. */
export const saveDraft = (text: string): void =>
  download(text, `${/^id: *["']?([\w-]+)/m.exec(text)?.[1] ?? 'lesson'}.yaml`);
