// Opens the scene (a lesson or challenge) that a route refers to, by name, from a file on the same server or from the
// link itself. Also opens runs that students handed in.

import { readHandIn, type HandIn } from '../../../grading/hand-in.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import {
  carriedScene,
  isFileSource,
  isSceneLink,
  readSceneLink,
} from '../../../scenes/scene-link.ts';
import { readSceneText } from '../../../scenes/scene-yaml.ts';
import { isCurrent, type Navigation } from '../../navigation/navigate.ts';
import { refuseAddress } from '../cluster-screen.ts';
import { t } from '../../../language/translate.ts';
import { sceneNamed } from '../../state/library/known-scenes.ts';
import { customLesson, storeLinkedScene, storeScene } from '../../state/library/custom-scenes.ts';
import { readBeside } from '../../platform/read-body.ts';
import { resumeScene } from './resume-lesson.ts';
import { showHandIn } from './scene-player.ts';
import { hasThread } from './scene-threads.ts';

type SceneResult = Read<{ readonly scene: Scene }>;

/** Starts the lesson or student submission for this browser history entry, unless it is already running. */
export async function openAddress({ route, visit, by }: Navigation): Promise<void> {
  const isWanted = (): boolean => isCurrent(visit) && !hasThread(visit);
  if (!isWanted()) return;
  if (route.screen === 'hand-in') {
    const run = readRun(`?${route.query}${route.link}`);
    if (run.ok) await showHandIn(run.scene, run.handIn);
    else refuseAddress(t('this address'), run.reason);
  } else if (route.screen === 'scene') {
    const found = await sceneAt(route.source, by === 'return');
    if (!isWanted()) return;
    if (found.ok) await resumeScene(found.scene, { name: found.scene.id, place: route.place });
    else refuseAddress(t('this address'), found.reason);
  }
}

/** Parses a student's submitted run from its URL or file. */
export function readRun(text: string): Read<{ readonly scene: Scene; readonly handIn: HandIn }> {
  const found = readHandIn(text);
  if (!found.ok) return refuse(found.reason());
  const id = found.handIn.challenge ?? '';
  const known = sceneNamed(id);
  // The student may have altered the challenge in the link, so that copy is only a fallback and is not stored.
  const read = known.ok ? known : carriedScene(text);
  if (read.ok && read.scene.id === id && read.scene.challenge !== null)
    return { ok: true, scene: read.scene, handIn: found.handIn };
  return refuse(
    t(
      'This is a run of the challenge {id}, which this browser does not know. Open the challenge’s own link or file first.',
      { id: id.slice(0, 40) },
    ),
  );
}

/** Parses a scene file and stores it. A single error rejects the whole file. */
export function storeSceneText(text: string, store = storeScene): SceneResult {
  const read = readSceneText(text);
  return read.ok ? { ok: true, scene: store(read.scene, text) } : read;
}

export async function sceneAt(source: string, isReturn: boolean): Promise<SceneResult> {
  if (isSceneLink(source)) return linkedScene(source, isReturn);
  if (!isFileSource(source)) return sceneNamed(source);
  return readBeside(source, 'lesson', async (text) => {
    const read = storeSceneText(text, storeLinkedScene);
    if (read.ok) return read;
    // Only a refusal needs this code, so an embed does not download it otherwise.
    const { explainedByKind, SCENE_KINDS } = await import('../../../lab/files/wrong-kind.ts');
    return explainedByKind(text, SCENE_KINDS, read);
  });
}

function linkedScene(link: string, isReturn: boolean): SceneResult {
  const read = readSceneLink(link);
  if (!read.ok) return read;
  // When the user returns to an old tab, its copy must not supersede one from a newer link.
  const isSuperseded = isReturn && customLesson(read.scene.id)?.isLinked === true;
  return isSuperseded ? read : { ok: true, scene: storeLinkedScene(read.scene) };
}
