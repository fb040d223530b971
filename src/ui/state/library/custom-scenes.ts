// Stores custom lessons and challenges, which come from a link, a file or the user's own run. All tabs share them.

import { create } from 'zustand';
import { OWN_LESSONS_MAX } from '../../../lab/recording/limits.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { forClass, lacksSolution } from '../../../scenes/for-students.ts';
import { readScene, writeScene } from '../../../scenes/scene-reader.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { storageFullWords } from '../../platform/web-storage.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { listScenes, storedScenes } from './stored-scenes.ts';

interface CustomScenes {
  /** Newest first, including scenes that could not be stored. */
  readonly scenes: readonly Scene[];
  /** The scenes that could not be stored. They can be played and saved as files until this tab closes. */
  readonly unstored: readonly Scene[];
}

function current(): CustomScenes {
  const listed = listScenes();
  const unstored = listed.flatMap(({ scene, isStored }) => (isStored ? [] : [scene]));
  const others = listed
    .map(({ scene }) => scene)
    .filter(({ id }) => unstored.every((scene) => scene.id !== id));
  return { scenes: [...unstored, ...others], unstored };
}

export const useCustomScenes = create<CustomScenes>()(current);

storedScenes.use.subscribe(() => useCustomScenes.setState(current()));

const scenesWithId = (id: string): Scene[] =>
  useCustomScenes.getState().scenes.filter((scene) => scene.id === id);

/** The storage keys that this tab wrote. Overwriting them shows no notice, since an author does so with every test. */
const storedHere = new Set<string>();

/** Renames a copy of a built-in scene, so that it is not mistaken for the original. */
export const withCustomId = (scene: Scene): Scene =>
  BUILT_IN.some(({ id }) => id === scene.id)
    ? { ...scene, id: `my-${scene.id}`.slice(0, 40) }
    : scene;

/** Stores a scene, replacing any older one with its id. A built-in scene is not stored, and a modified copy gets a new id. */
export function storeScene(incoming: Scene): Scene {
  const builtInSource = BUILT_IN.find(({ id }) => id === incoming.id);
  const builtIn = builtInSource === undefined ? null : readScene(builtInSource);
  // Ignore the engine version (edition), so that a copy saved by an earlier release still counts as the built-in scene.
  const upgraded = { ...incoming, edition: NEWEST_EDITION };
  if (builtIn?.ok === true && isSame(builtIn.scene, upgraded)) return incoming;
  const scene = withCustomId(incoming);
  const original = originalOf(scene);
  if (original !== undefined) return original;
  const problem = store(scene);
  if (problem !== null)
    showNotice({
      topic: 'lesson',
      text: paragraph([
        t('“{title}” is not stored. {problem} It works until you close this tab.', {
          title: sceneTitle(scene),
          problem,
        }),
        offersTeaching()
          ? t(
              'To keep it, save it as a file under For teachers, or remove another lesson and open it again.',
            )
          : null,
      ]),
    });
  return scene;
}

/** Finds the author's version of a students' copy, so that opening the student link does not overwrite the solutions. */
const originalOf = (incoming: Scene): Scene | undefined =>
  lacksSolution(incoming)
    ? scenesWithId(incoming.id).find((scene) => isSame(forClass(scene), incoming))
    : undefined;

/** Returns null on success, or the reason the scene could not be stored. */
function store(scene: Scene): string | null {
  const versions = listScenes().filter((each) => each.scene.id === scene.id);
  const old = versions.find(({ isStored }) => isStored);
  if (old !== undefined && isSame(old.scene, scene)) {
    storedScenes.remove(versions.flatMap((each) => (each === old ? [] : each.items)));
    return null;
  }
  const replaces = versions.flatMap(({ items }) => items);
  const { key, refusal } = storedScenes.put(JSON.stringify(scene), { replaces });
  if (refusal === 'limit')
    return t('Loom stores at most {most} of your own lessons.', { most: OWN_LESSONS_MAX });
  if (refusal === 'no-room') return storageFullWords();
  storedHere.add(key);
  askToPersist();
  if (old === undefined) return null;
  if (!old.items.some((item) => storedHere.has(item.key)))
    showNotice({
      topic: 'lesson',
      text: t('This lesson replaced your stored “{title}”, because both have the id {id}.', {
        title: sceneTitle(old.scene),
        id: scene.id,
      }),
      buttons: [{ label: t('Keep both'), run: () => storeUnderNewId(old.scene) }],
    });
  return null;
}

const storeUnderNewId = (old: Scene): void =>
  void storeScene({ ...old, id: freeSceneId(`${old.id.slice(0, 30)}-older`) });

const isSame = (one: Scene, other: Scene): boolean => writeScene(one) === writeScene(other);

/** Returns the first of `stem-1`, `stem-2`, … that no custom lesson uses as its id. */
export function freeSceneId(stem: string): string {
  for (let number = 1; ; number++)
    if (!isCustomScene(`${stem}-${number}`)) return `${stem}-${number}`;
}

/** Whether a different lesson is stored under the same id. */
export const wouldReplace = (incoming: Scene): boolean =>
  scenesWithId(incoming.id).some((scene) => !isSame(scene, incoming));

/** Removes the version that this tab lists, not a newer one from another tab. Returns a function that restores it. */
export const removeScene = (id: string): (() => void) =>
  storedScenes.remove(listScenes().find(({ scene }) => scene.id === id)?.items ?? []);

/** Whether the id belongs to a custom scene, which exists only in this browser. */
export const isCustomScene = (id: string): boolean => scenesWithId(id).length > 0;
