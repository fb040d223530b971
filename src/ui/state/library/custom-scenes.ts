// Lists custom lessons and challenges, and adds those that come from a link, a file or the user's own run. Each has one
// text, which the editor changes in place and from which every link and file is made. All tabs share them.

import { create } from 'zustand';
import { digestOf } from '../../../base/hash.ts';
import { OWN_LESSONS_MAX } from '../../../lab/recording/limits.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { forClass, lacksSolution } from '../../../scenes/for-students.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { SCENE_FILE } from '../../../scenes/scene-reader.ts';
import { readData } from '../../../scenes/file-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { writeSceneText } from '../../../scenes/scene-yaml.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import { showNotice } from '../../platform/notices.ts';
import {
  readLocal,
  storageFullWords,
  watchOtherTabs,
  writeLocal,
} from '../../platform/web-storage.ts';
import { customIdFor, titleIn, withId } from './lesson-version.ts';
import {
  isGenerated,
  isSameScene,
  listLessons,
  putVersion,
  storedScenes,
  type CustomLesson,
} from './stored-scenes.ts';

interface CustomScenes {
  /** Newest first, including lessons that have a mistake or could not be stored. */
  readonly lessons: readonly CustomLesson[];
  /** The lessons whose texts can be read. */
  readonly scenes: readonly Scene[];
}

function current(): CustomScenes {
  const lessons = listLessons();
  return { lessons, scenes: lessons.flatMap(({ scene }) => scene ?? []) };
}

export const useCustomScenes = create<CustomScenes>()(current);

const refresh = (): void => useCustomScenes.setState(current());

/** A cache with the digests of the texts that failed when the editor played them. */
const FAILING = 'failing-lessons';

storedScenes.use.subscribe(refresh);
watchOtherTabs(FAILING, refresh);

export const customLesson = (id: string): CustomLesson | undefined =>
  useCustomScenes.getState().lessons.find((lesson) => lesson.id === id);

/** Whether the id belongs to a custom scene, which exists only in this browser. */
export const isCustomScene = (id: string): boolean => customLesson(id) !== undefined;

export const lessonTitle = ({ scene, text, id }: CustomLesson): string =>
  scene === null ? (titleIn(text) ?? id) : sceneTitle(scene);

/** Two versions of a lesson often have the same title, so a list also says which one is older. */
export function listedLessonTitle(lesson: CustomLesson): string {
  const title = lessonTitle(lesson);
  return lesson.sharedId === null ? title : t('{title} (older version)', { title });
}

const failsToPlay = (text: string): boolean =>
  readLocal('localStorage', FAILING)?.[digestOf(text)] === true;

/** A lesson with a known mistake is kept, but no link or class file is made from it. */
export const hasMistake = ({ scene, text }: Pick<CustomLesson, 'scene' | 'text'>): boolean =>
  scene === null || failsToPlay(text);

export const mistakeWords = (title: string): string =>
  t('Your lesson “{title}” has a mistake. Fix it in the editor first.', { title });

/** Remembers whether a text played to its end. */
export function notePlayed(text: string, plays: boolean): void {
  if (failsToPlay(text) === !plays) return;
  const others = useCustomScenes
    .getState()
    .lessons.map((lesson) => lesson.text)
    .filter((each) => each !== text && failsToPlay(each));
  const failing = plays ? others : [...others, text];
  const digests = Object.fromEntries(failing.map((each) => [digestOf(each), true]));
  writeLocal('localStorage', FAILING, digests);
  refresh();
}

export const withCustomId = (scene: Scene): Scene => withId(scene, customIdFor(scene.id));

function isBuiltIn(scene: Scene): boolean {
  const source = BUILT_IN.find(({ id }) => id === scene.id);
  const builtIn = source === undefined ? null : readData(SCENE_FILE, source);
  // Ignore the engine version (edition), so that a copy saved by an earlier release still counts as the built-in scene.
  return builtIn?.ok === true && isSameScene(builtIn.scene, { ...scene, edition: NEWEST_EDITION });
}

/**
 * Stores a scene from a file or a run, and returns the scene to play. A lesson that had its id stays, as an older
 * version. A built-in scene is not stored, and a modified copy gets a new id.
 */
export const storeScene = (scene: Scene, text: string = writeSceneText(scene)): Scene =>
  receive(scene, text, false);

/** Like `storeScene`, for a scene from an address. It never takes the id of a lesson that the user wrote or imported. */
export const storeLinkedScene = (scene: Scene, text: string = writeSceneText(scene)): Scene =>
  receive(scene, text, true);

function receive(incoming: Scene, text: string, isLinked: boolean): Scene {
  if (isBuiltIn(incoming)) return incoming;
  const scene = withCustomId(incoming);
  const old = customLesson(scene.id);
  const isForStudents = isLinked || lacksSolution(scene);
  if (old?.scene && old.isStored && (isForStudents || isGenerated(text)) && isMadeFrom(old, scene))
    return old.scene;
  if (old !== undefined && !old.isLinked && isForStudents && !isMadeFrom(old, scene))
    offerToKeep(scene, old);
  else store(scene, text, isForStudents);
  return scene;
}

/** Whether `copy` is the lesson itself, or its copy for students. */
const isMadeFrom = ({ scene }: CustomLesson, copy: Scene): boolean =>
  scene !== null && (isSameScene(scene, copy) || isSameScene(forClass(scene), copy));

function offerToKeep(scene: Scene, own: CustomLesson): void {
  const keep = (): void => void storeScene(withId(scene, freeSceneId(scene.id.slice(0, 36))));
  showNotice({
    topic: 'lesson',
    isPassing: true,
    text: t('This lesson differs from your own “{title}”, which has its id. Yours is unchanged.', {
      title: lessonTitle(own),
    }),
    buttons: [{ label: t('Keep both'), run: keep }],
  });
}

function store(scene: Scene, text: string, isLinked: boolean): void {
  const { id } = scene;
  const { lessons } = useCustomScenes.getState();
  const old = customLesson(id);
  const same = lessons.find((each) => (each.sharedId ?? each.id) === id && each.text === text);
  const options = { replaces: same?.items ?? [], limit: OWN_LESSONS_MAX };
  const { refusal } = putVersion({ text, id, isLinked }, options);
  if (refusal !== null) return warnNotStored(scene, refusal);
  // The old text is gone from the list if it was only Loom's own wording of the new one.
  const isOlder = ({ sharedId, text }: CustomLesson): boolean =>
    sharedId === id && text === old?.text;
  if (old !== undefined && useCustomScenes.getState().lessons.some(isOlder))
    showNotice({ topic: 'lesson', isPassing: true, text: olderVersionWords(old) });
}

export const olderVersionWords = (lesson: CustomLesson): string =>
  t('Your stored “{title}” has the id {id} too, so it is now listed as an older version.', {
    title: lessonTitle(lesson),
    id: lesson.id,
  });

function warnNotStored(scene: Scene, refusal: 'limit' | 'no-room'): void {
  const problem =
    refusal === 'limit'
      ? t('Loom stores at most {most} of your own lessons.', { most: OWN_LESSONS_MAX })
      : storageFullWords();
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
}

/** Returns the first of `stem-1`, `stem-2`, … that no custom lesson uses as its id. */
export function freeSceneId(stem: string): string {
  for (let number = 1; ; number++)
    if (!isCustomScene(`${stem}-${number}`)) return `${stem}-${number}`;
}

/** Whether a different lesson is stored under the same id. */
export function isIdTaken(incoming: Scene): boolean {
  const own = customLesson(incoming.id);
  return own !== undefined && (own.scene === null || !isSameScene(own.scene, incoming));
}

/** Removes the version that this tab lists, not a newer one from another tab. Returns a function that restores it. */
export const removeScene = (id: string): (() => void) =>
  storedScenes.remove(customLesson(id)?.items ?? []);
