// Encodes a custom scene (a lesson or challenge) as a link. The fragment holds all of it, so nothing has to be stored.
//
//   #s=1.<the scene as canonical JSON, deflated, base64url>.<checksum>

import { readBody, writeBody } from '../lab/recording/link-body.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { problemWords } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import type { Scene } from './scene-format.ts';
import { forClass, packScene, unpackScene } from './for-students.ts';
import { readScene, writeScene } from './scene-reader.ts';

const PREFIX = '#s=';
/** The maximum length of a link to a scene, because many programs truncate longer URLs. */
export const SCENE_LINK_LENGTH_MAX = 16_000;

/** Returns the URL fragment, without a length limit. Links go to students, so a challenge's solutions are removed. */
export const sceneFragment = (scene: Scene): string =>
  `${PREFIX}${writeBody(writeScene(packScene(forClass(scene))))}`;

export function writeSceneLink(scene: Scene): Read<{ readonly fragment: string }> {
  const fragment = sceneFragment(scene);
  return fragment.length <= SCENE_LINK_LENGTH_MAX
    ? { ok: true, fragment }
    : refuse(
        t(
          'This link would have {length} characters, and many programs cut off links longer than {most}. Put the file beside Loom on your server, and use ?scene=lesson.yaml',
          { length: fragment.length, most: SCENE_LINK_LENGTH_MAX },
        ),
      );
}

export const isSceneLink = (fragment: string): boolean => fragment.startsWith(PREFIX);

/** Whether an address's `scene` is a file's path, as opposed to a lesson's id or a link. */
export const isFileSource = (source: string): boolean =>
  !isSceneLink(source) && /[/.]/.test(source);

/** Decodes a scene from a URL fragment. Returns an error result for bad input instead of throwing. */
export function readSceneLink(fragment: string): Read<{ readonly scene: Scene }> {
  const body = readBody(fragment.slice(PREFIX.length).trim(), 'lesson');
  if (!body.ok) return body;
  const read = readScene(unpackScene(body.content));
  return read.ok ? read : refuse(problemWords(read.problem, body.content));
}

const CARRIED = '&s=';

/** Returns a suffix that embeds a challenge in a run's link, or an empty string if the challenge is too long. */
export function carryScene(scene: Scene): string {
  const link = writeSceneLink(scene);
  return link.ok ? link.fragment.replace(PREFIX, CARRIED) : '';
}

export const carriedScene = (link: string): Read<{ readonly scene: Scene }> =>
  readSceneLink(`${PREFIX}${link.split(CARRIED)[1] ?? ''}`);
