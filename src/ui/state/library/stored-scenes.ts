// Defines how custom lessons are laid out in localStorage. Each version of a lesson has its own key and is never
// rewritten, and a tab removes only versions that it has seen. Tabs therefore need no lock, and at worst a lesson is
// listed twice. Earlier releases stored all lessons in one list, which is read in place because copying it could exceed
// the quota. That list only ever shrinks.

import { problemWords } from '../../../lab/syntax/field-path.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { readScene, writeScene } from '../../../scenes/scene-reader.ts';
import { OWN_LESSONS_MAX } from '../../../lab/recording/limits.ts';
import { storedCollection, type ItemRead } from '../../platform/stored-collection.ts';
import {
  removeLocal,
  parseJson,
  readText,
  readLocal,
  writeLocal,
  type LocalItem,
} from '../../platform/web-storage.ts';
import { inLanguage, isText } from '../../../language/authored.ts';
import { t } from '../../../language/translate.ts';
import { isRecord } from '../../../base/plain.ts';

const LIST = 'scenes';
/** A placeholder key for the entries of the old list, which have no keys. */
const IN_LIST = 'scenes[]';

interface Parsed {
  readonly scene: Scene;
  readonly canonical: string;
}

export const storedScenes = storedCollection('scene', parse, {
  limit: OWN_LESSONS_MAX,
  earlier: { items: listItems, remove: removeFromList },
});

export interface ListedScene {
  readonly scene: Scene;
  readonly isStored: boolean;
  /** The stored copies. There can be several if two tabs stored the lesson at the same time. */
  readonly items: LocalItem[];
}

/** Lists each lesson once, newest first. A lesson that failed to save may share its id with the one it was to replace. */
export function listScenes(): ListedScene[] {
  const byContent = new Map<string, ListedScene>();
  const ids = new Set<string>();
  for (const { value, isStored, ...item } of storedScenes.use.getState().entries) {
    const scene = isStored ? distinct(value.scene, ids) : value.scene;
    const content = `${isStored} ${value.canonical}`;
    const found = byContent.get(content) ?? { scene, isStored, items: [] };
    found.items.push(item);
    byContent.set(content, found);
    if (isStored) ids.add(found.scene.id);
  }
  return [...byContent.values()];
}

/** Gives the scene a new id if its id is taken, which happens when two tabs store different lessons under the same id. */
function distinct(scene: Scene, taken: ReadonlySet<string>): Scene {
  let { id } = scene;
  for (let n = 1; taken.has(id); n++) id = `${scene.id.slice(0, 30)}-older-${n}`;
  return id === scene.id ? scene : { ...scene, id };
}

function parse(text: string): ItemRead<Parsed> {
  const data = parseJson(text);
  if (data === undefined)
    return { ok: false, name: t('Lesson data'), reason: t('It is not JSON.') };
  const read = readScene(data);
  if (read.ok) return { ok: true, value: { scene: read.scene, canonical: writeScene(read.scene) } };
  const title = isRecord(data) ? data['title'] : null;
  const name = isText(title) ? inLanguage(title).slice(0, 80) : t('Lesson data');
  return { ok: false, name, reason: problemWords(read.problem, data) };
}

/** Reads the lessons from the old single-list format. If the list cannot be parsed, it is returned as one item. */
function listItems(): LocalItem[] {
  const text = readText('localStorage', LIST);
  if (text === null) return [];
  const data = parseJson(text);
  const entries = isRecord(data) ? data['scenes'] : null;
  if (!Array.isArray(entries)) return [{ key: LIST, text }];
  return entries.map((entry) => ({ key: IN_LIST, text: JSON.stringify(entry) }));
}

function removeFromList({ key, text }: LocalItem): void {
  if (key !== IN_LIST) return removeLocal(key);
  const list = readLocal('localStorage', LIST);
  const entries: unknown = list?.['scenes'];
  if (!Array.isArray(entries)) return;
  const scenes = entries.filter((entry) => JSON.stringify(entry) !== text);
  writeLocal('localStorage', LIST, { ...list, scenes });
}
