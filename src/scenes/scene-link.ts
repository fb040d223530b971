// Encodes a custom scene (a lesson or challenge) as a link, and embeds a challenge in a run's link.

import type { Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import type { Scene } from './scene-format.ts';
import { forClass, packScene, unpackScene } from './for-students.ts';
import { fragmentOf, readFileLink, unlessTooLong } from './format-link.ts';
import { SCENE_FILE, writeScene } from './scene-reader.ts';

/** Returns the URL fragment, without a length limit. Links go to students, so a challenge's solutions are removed. */
export const sceneFragment = (scene: Scene): string =>
  fragmentOf(SCENE_FILE, writeScene(packScene(forClass(scene))));

export const writeSceneLink = (scene: Scene): Read<{ readonly fragment: string }> =>
  unlessTooLong(
    sceneFragment(scene),
    t('Put the file beside Loom on your server, and use ?scene=lesson.yaml'),
  );

export const isSceneLink = (fragment: string): boolean => fragment.startsWith(SCENE_FILE.mark);

/** Whether an address's `scene` is a file's path, as opposed to a lesson's id or a link. */
export const isFileSource = (source: string): boolean =>
  !isSceneLink(source) && /[/.]/.test(source);

/** Decodes a scene from a URL fragment. Returns an error result for bad input instead of throwing. */
export const readSceneLink = (fragment: string): Read<{ readonly scene: Scene }> =>
  readFileLink(SCENE_FILE, fragment, unpackScene);

const CARRIED = '&s=';

/** Returns a suffix that embeds a challenge in a run's link, or an empty string if the challenge is too long. */
export function carryScene(scene: Scene): string {
  const link = writeSceneLink(scene);
  return link.ok ? link.fragment.replace(SCENE_FILE.mark, CARRIED) : '';
}

export const carriedScene = (link: string): Read<{ readonly scene: Scene }> =>
  readSceneLink(`${SCENE_FILE.mark}${link.split(CARRIED)[1] ?? ''}`);
