// Lessons and challenges that came by link, by file, or from what the visitor did. All tabs of this browser share them.

import { create } from 'zustand';
import { OWN_LESSONS_MAX } from '../../../lab/recording/limits.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { forClass, lacksSolution } from '../../../scenes/for-students.ts';
import { readScene, writeScene } from '../../../scenes/scene-reader.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { noRoomWords } from '../../platform/memory.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { listScenes, storedScenes } from './stored-scenes.ts';

interface OwnScenes {
  /** Newest first, with the unstored ones. */
  readonly scenes: readonly Scene[];
  /** Those that storage refused. They can be played and saved as files until this tab closes. */
  readonly unstored: readonly Scene[];
}

function current(): OwnScenes {
  const listed = listScenes();
  const unstored = listed.flatMap(({ scene, isStored }) => (isStored ? [] : [scene]));
  const others = listed
    .map(({ scene }) => scene)
    .filter(({ id }) => unstored.every((scene) => scene.id !== id));
  return { scenes: [...unstored, ...others], unstored };
}

export const useOwnScenes = create<OwnScenes>()(current);

storedScenes.use.subscribe(() => useOwnScenes.setState(current()));

/** The keys that this tab wrote. An author who plays a lesson again and again need not hear that it was replaced. */
const storedHere = new Set<string>();

/** Renames a copy of a built-in scene, so that it is not mistaken for the original. */
export const withOwnId = (scene: Scene): Scene =>
  BUILT_IN.some(({ id }) => id === scene.id)
    ? { ...scene, id: `my-${scene.id}`.slice(0, 40) }
    : scene;

/** Stores it in place of an older one with its id. A built-in scene is not stored; a changed copy gets an id of its own. */
export function keepScene(given: Scene): Scene {
  const ours = BUILT_IN.find(({ id }) => id === given.id);
  const builtIn = ours === undefined ? null : readScene(ours);
  // A copy that an earlier release saved is still the built-in scene, although it has that release's edition.
  const upgraded = { ...given, edition: NEWEST_EDITION };
  if (builtIn?.ok === true && isSame(builtIn.scene, upgraded)) return given;
  const scene = withOwnId(given);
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

/** An author who tries the link for the class must not lose the solutions to it. */
const originalOf = (given: Scene): Scene | undefined =>
  lacksSolution(given)
    ? useOwnScenes
        .getState()
        .scenes.find((scene) => scene.id === given.id && isSame(forClass(scene), given))
    : undefined;

/** Null if it is stored now; otherwise the reason why not. */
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
  if (refusal === 'no-room') return noRoomWords();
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
      buttons: [{ label: t('Keep both'), run: () => keepBeside(old.scene) }],
    });
  return null;
}

const keepBeside = (old: Scene): void =>
  void keepScene({ ...old, id: freeSceneId(`${old.id.slice(0, 30)}-older`) });

const isSame = (one: Scene, other: Scene): boolean => writeScene(one) === writeScene(other);

/** `stem-1`, or the next number that no own lesson has. */
export function freeSceneId(stem: string): string {
  for (let number = 1; ; number++) if (!isOwn(`${stem}-${number}`)) return `${stem}-${number}`;
}

/** Whether a different lesson is kept under its id. */
export const wouldReplace = (given: Scene): boolean =>
  useOwnScenes.getState().scenes.some((scene) => scene.id === given.id && !isSame(scene, given));

/** Removes the lesson as this tab lists it, not a newer version from another tab. Returns a function that undoes it. */
export const removeScene = (id: string): (() => void) =>
  storedScenes.remove(listScenes().find(({ scene }) => scene.id === id)?.items ?? []);

/** Whether this browser knows it only because it was opened here. */
export const isOwn = (id: string): boolean =>
  useOwnScenes.getState().scenes.some((scene) => scene.id === id);
