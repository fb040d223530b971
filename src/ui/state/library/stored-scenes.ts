// Defines how custom lessons are laid out in localStorage. Each version of a lesson has its own key and is never
// rewritten, and a tab removes only versions that it has seen. Tabs therefore need no lock, and two that change one
// lesson at the same time end up with two lessons.

import { isRecord } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { writeScene } from '../../../scenes/scene-reader.ts';
import { writeSceneText } from '../../../scenes/scene-yaml.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { askToPersist } from '../../platform/persistence.ts';
import {
  storedCollection,
  type ItemRead,
  type PutOptions,
  type PutResult,
} from '../../platform/stored-collection.ts';
import { parseJson, type LocalItem } from '../../platform/web-storage.ts';
import { earlierLessons, migrateParsedLesson } from './earlier-lessons.ts';
import {
  customIdFor,
  idIn,
  NO_ID,
  sceneIn,
  withId,
  type LessonVersion,
  type ParsedVersion,
} from './lesson-version.ts';

export interface CustomLesson extends ParsedVersion {
  /** The id that a newer lesson has taken from this one, which is then listed under another id. */
  readonly sharedId: string | null;
  readonly isStored: boolean;
  /** The stored copies, beginning with the one that has `text`. */
  readonly items: readonly LocalItem[];
}

export const storedScenes = storedCollection('scene', parse, { earlier: earlierLessons });

function parse(stored: string, name: string): ItemRead<ParsedVersion> {
  const data = parseJson(stored);
  if (data === undefined)
    return { ok: false, name: t('Lesson data'), reason: t('It is not JSON.') };
  if (!isRecord(data) || typeof data['text'] !== 'string') return migrateParsedLesson(data, name);
  const { text, changed, isLinked } = data;
  const id = typeof data['id'] === 'string' ? data['id'] : customIdFor(idIn(text) ?? NO_ID);
  const scene = sceneIn(text);
  const value = {
    text,
    id,
    changed: typeof changed === 'number' ? changed : 0,
    isLinked: isLinked === true,
    scene: scene && withId(scene, id),
  };
  return { ok: true, value };
}

export const isSameScene = (one: Scene, other: Scene): boolean =>
  writeScene(one) === writeScene(other);

/** Whether the text is just what Loom would write for its lesson, without comments or a layout of its own. */
export function isGenerated(text: string): boolean {
  const scene = sceneIn(text);
  return scene !== null && writeSceneText(scene) === text;
}

/** Whether `version` has nothing that `other` lacks. */
function isCopyOf(version: ParsedVersion, other: ParsedVersion): boolean {
  if (version.id !== other.id) return false;
  if (version.text === other.text) return true;
  if (version.scene === null || other.scene === null) return false;
  return isSameScene(version.scene, other.scene) && isGenerated(version.text);
}

/** Lists each lesson once, newest first, and each with an id of its own. */
export function listLessons(): CustomLesson[] {
  const { entries } = storedScenes.use.getState();
  const lessons: CustomLesson[] = [];
  for (const entry of entries.toSorted((a, b) => b.value.changed - a.value.changed)) {
    const { value, isStored, key, text } = entry;
    const lesson = { ...value, sharedId: null, isStored, items: [{ key, text }] };
    const twin = lessons.find((each) => isCopyOf(lesson, each) || isCopyOf(each, lesson));
    if (twin === undefined) lessons.push(lesson);
    else lessons[lessons.indexOf(twin)] = merged(twin, lesson);
  }
  return withDistinctIds(lessons);
}

function merged(newer: CustomLesson, older: CustomLesson): CustomLesson {
  const [kept, copy] = isCopyOf(older, newer) ? [newer, older] : [older, newer];
  return {
    ...kept,
    isLinked: kept.isLinked && copy.isLinked,
    isStored: kept.isStored || (copy.isStored && copy.text === kept.text),
    items: [...kept.items, ...copy.items],
  };
}

function withDistinctIds(lessons: readonly CustomLesson[]): CustomLesson[] {
  const taken = new Set(lessons.map(({ id }) => id));
  return lessons.map((lesson) => {
    if (lessons.find(({ id }) => id === lesson.id) === lesson) return lesson;
    let { id } = lesson;
    for (let n = 1; taken.has(id); n++) id = `${lesson.id.slice(0, 30)}-older-${n}`;
    taken.add(id);
    return { ...lesson, id, sharedId: lesson.id, scene: lesson.scene && withId(lesson.scene, id) };
  });
}

/** Stores a version as the newest one, even if the clock has been set back. */
export function putVersion(
  version: Omit<LessonVersion, 'changed'>,
  options: PutOptions,
): PutResult {
  const times = storedScenes.use.getState().entries.map(({ value }) => value.changed + 1);
  const changed = Math.max(wallClock.date(), ...times);
  const put = storedScenes.put(JSON.stringify({ ...version, changed }), options);
  if (put.refusal === null) askToPersist();
  return put;
}
