// Migrates the lessons that earlier releases stored. They kept a parsed copy without its text, first in one list and then
// under `scene.…`, and the editor's drafts apart, under `editor` and then `editor.…`. All of them are read in place,
// because copying them could exceed the quota, and each stays until its lesson is edited or removed.

import { isRecord } from '../../../base/plain.ts';
import { SCENE_FILE } from '../../../scenes/scene-reader.ts';
import { readData } from '../../../scenes/file-format.ts';
import { inLanguage, isText } from '../../../language/authored.ts';
import { t } from '../../../language/translate.ts';
import { lacksSolution } from '../../../scenes/for-students.ts';
import { writeSceneText } from '../../../scenes/scene-yaml.ts';
import type { ItemRead } from '../../platform/stored-collection.ts';
import {
  itemsOf,
  parseJson,
  readLocal,
  readText,
  removeLocal,
  writeLocal,
  type LocalItem,
} from '../../platform/web-storage.ts';
import type { ParsedVersion } from './lesson-version.ts';

const LIST = 'scenes';
/** A placeholder key for the entries of the list, which have no keys. */
const IN_LIST = 'scenes[]';
const DRAFTS = 'editor';

export const earlierLessons = {
  items: (): LocalItem[] => [...migrateDrafts(), ...listItems()],
  remove,
  watches: DRAFTS,
};

/** A key from `newKey` begins with the time at which it was made. */
const timeIn = (name: string): number => Number.parseInt(name, 36) || 0;

/** Gives a parsed copy the text that the editor would have shown for it. */
export function migrateParsedLesson(data: unknown, name: string): ItemRead<ParsedVersion> {
  const read = readData(SCENE_FILE, data);
  if (!read.ok) {
    const title = isRecord(data) ? data['title'] : null;
    const shown = isText(title) ? inLanguage(title).slice(0, 80) : t('Lesson data');
    return { ok: false, name: shown, reason: read.reason };
  }
  const { scene } = read;
  const text = writeSceneText(scene);
  const value = {
    text,
    scene,
    id: scene.id,
    changed: timeIn(name),
    isLinked: lacksSolution(scene),
  };
  return { ok: true, value };
}

function migrateDrafts(): LocalItem[] {
  const field = readLocal('localStorage', DRAFTS)?.['text'];
  const only = typeof field === 'string' ? field : readText('localStorage', DRAFTS);
  const drafts = [...itemsOf(DRAFTS), ...(only === null ? [] : [{ key: DRAFTS, text: only }])];
  return drafts.map(({ key, text }) => ({
    key,
    text: JSON.stringify({ text, changed: timeIn(key.slice(DRAFTS.length + 1)) }),
  }));
}

/** If the list cannot be parsed, it is returned as one item. */
function listItems(): LocalItem[] {
  const text = readText('localStorage', LIST);
  if (text === null) return [];
  const data = parseJson(text);
  const entries = isRecord(data) ? data['scenes'] : null;
  if (!Array.isArray(entries)) return [{ key: LIST, text }];
  return entries.map((entry) => ({ key: IN_LIST, text: JSON.stringify(entry) }));
}

function remove({ key, text }: LocalItem): void {
  if (key !== IN_LIST) return removeLocal(key);
  const list = readLocal('localStorage', LIST);
  const entries: unknown = list?.['scenes'];
  if (!Array.isArray(entries)) return;
  const scenes = entries.filter((entry) => JSON.stringify(entry) !== text);
  writeLocal('localStorage', LIST, { ...list, scenes });
}
