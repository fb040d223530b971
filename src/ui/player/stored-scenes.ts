// How own lessons are laid out in localStorage. Each version of a lesson has a key of its own and is never rewritten, and a
// tab removes only versions that it has seen. So tabs need no lock, and at worst a lesson is listed twice.
//
// Earlier releases kept all lessons in one list. That list is read where it is, because copying it could exceed the quota.
// It only ever gets shorter.

import { problemWords } from '../../lab/syntax/field-path.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { readScene, writeScene } from '../../scenes/scene-reader.ts';
import {
  forget,
  isRecord,
  itemsOf,
  newKey,
  parseJson,
  readText,
  recall,
  remember,
  writeText,
  type Item,
  type Unreadable,
} from '../session/memory.ts';

/** Both kinds of key start with this. */
export const KIND = 'scene';
const LIST = 'scenes';
/** Stands in for the key of an entry in the list, which has none. */
const IN_LIST = 'scenes[]';

export interface StoredScene {
  readonly scene: Scene;
  /** Where it is stored: more than once if two tabs stored it at the same time. */
  readonly items: Item[];
}

type Parsed =
  | { readonly ok: true; readonly scene: Scene; readonly canonical: string }
  | { readonly ok: false; readonly name: string; readonly reason: string };

/** By stored text, so that an unchanged lesson stays the same object and is checked only once. */
let parsed = new Map<string, Parsed>();

/** Newest first. */
export function readStored(): { stored: StoredScene[]; unreadable: Unreadable[] } {
  const before = parsed;
  parsed = new Map();
  const byContent = new Map<string, StoredScene>();
  const unreadable: Unreadable[] = [];
  const ids = new Set<string>();
  for (const item of [...itemsOf(KIND), ...listItems()]) {
    const read = parsed.get(item.text) ?? before.get(item.text) ?? parse(item.text);
    parsed.set(item.text, read);
    if (!read.ok) {
      unreadable.push({ ...item, name: read.name, reason: read.reason });
      continue;
    }
    const found = byContent.get(read.canonical) ?? { scene: distinct(read.scene, ids), items: [] };
    found.items.push(item);
    byContent.set(read.canonical, found);
    ids.add(found.scene.id);
  }
  return { stored: [...byContent.values()], unreadable };
}

/** Two tabs can store different lessons under one id. The older lesson is then listed under another id. */
function distinct(scene: Scene, taken: ReadonlySet<string>): Scene {
  let { id } = scene;
  for (let n = 1; taken.has(id); n++) id = `${scene.id.slice(0, 30)}-older-${n}`;
  return id === scene.id ? scene : { ...scene, id };
}

function parse(text: string): Parsed {
  const data = parseJson(text);
  if (data === undefined) return { ok: false, name: 'Lesson data', reason: 'It is not JSON.' };
  const read = readScene(data);
  if (read.ok) return { ...read, canonical: writeScene(read.scene) };
  const title = isRecord(data) ? data['title'] : null;
  const name = typeof title === 'string' ? title.slice(0, 80) : 'Lesson data';
  return { ok: false, name, reason: problemWords(read.problem, data) };
}

/** A list that cannot be taken apart counts as one item. */
function listItems(): Item[] {
  const text = readText('localStorage', LIST);
  if (text === null) return [];
  const data = parseJson(text);
  const entries = isRecord(data) ? data['scenes'] : null;
  if (!Array.isArray(entries)) return [{ key: LIST, text }];
  return entries.map((entry) => ({ key: IN_LIST, text: JSON.stringify(entry) }));
}

/** The key of the new item, or null if there is no room. */
export function storeText(text: string): string | null {
  const key = newKey(KIND);
  return writeText('localStorage', key, text) ? key : null;
}

export function removeItem({ key, text }: Item): void {
  if (key !== IN_LIST) return forget(key);
  const list = recall('localStorage', LIST);
  const entries: unknown = list?.['scenes'];
  if (!Array.isArray(entries)) return;
  const scenes = entries.filter((entry) => JSON.stringify(entry) !== text);
  remember('localStorage', LIST, { ...list, scenes });
}
