// Tracks which custom lesson is open in this tab's editor, and stores its text as the author types. Each change replaces
// only the version that it was based on, so two tabs that edit at once end up with two lessons and lose nothing.

import { create } from 'zustand';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { navigate } from '../../navigation/navigate.ts';
import { closeNotice, offerUndo, showNotice } from '../../platform/notices.ts';
import { storageFullWords, type LocalItem } from '../../platform/web-storage.ts';
import {
  customLesson,
  hasMistake,
  lessonTitle,
  olderVersionWords,
  useCustomScenes,
} from './custom-scenes.ts';
import { customIdFor, idIn, NO_ID, sceneIn, withId } from './lesson-version.ts';
import { putVersion, storedScenes, type CustomLesson } from './stored-scenes.ts';

interface Editor {
  /** The text in this tab's editor. If it is null, the editor starts with the example. */
  readonly text: string | null;
  /** Incremented whenever another lesson replaces the open one. */
  readonly opened: number;
}

export const useEditor = create<Editor>()(() => ({ text: null, opened: 0 }));

/** The stored items that hold a lesson, and its id. */
interface StoredAs {
  readonly id: string;
  readonly items: readonly LocalItem[];
}

/** What the next change replaces. It is null until the open text is first stored. */
let base: StoredAs | null = null;
/**
 * The lesson that the author opened or last saved. Links and assignments may name its id, and a text with another id may
 * be another lesson altogether, so such a text does not replace it.
 */
let original: StoredAs | null = null;
let isRefused = false;

const ID_TOPIC = 'lesson-id';

/** The lesson that still has one of these items, unless it was removed or another tab has changed it. */
const lessonWith = (stored: StoredAs | null): CustomLesson | undefined =>
  useCustomScenes
    .getState()
    .lessons.find(({ items }) => items.some((item) => isAmong(stored?.items ?? [], item)));

const isAmong = (items: readonly LocalItem[], { key, text }: LocalItem): boolean =>
  items.some((item) => item.key === key && item.text === text);

/** A stored lesson keeps its id even if a later release has a built-in lesson with that id. */
function listedId(typedId: string | undefined): string {
  if (typedId === undefined) return base?.id ?? NO_ID;
  return typedId === original?.id ? typedId : customIdFor(typedId);
}

/** Stores the editor's text as the current text of its lesson. */
export function writeLesson(text: string): void {
  const typedId = idIn(text);
  const id = listedId(typedId);
  const isOriginal = typedId !== undefined && id === original?.id;
  const edited = base === original ? [] : (base?.items ?? []);
  const replaces = isOriginal ? [...edited, ...(original?.items ?? [])] : edited;
  const holder = customLesson(id);
  const isIdShared = holder !== undefined && ![base, original].map(lessonWith).includes(holder);
  const hasNewId = id !== base?.id;
  const put = putVersion({ text, id, isLinked: false }, { replaces });
  // A refused version replaces nothing, so the next one must still replace what this one was meant to.
  const { entries } = storedScenes.use.getState();
  const remaining = put.refusal === null ? [] : entries.filter((each) => isAmong(replaces, each));
  base = { id, items: [put, ...remaining] };
  if (isOriginal) original = base;
  useEditor.setState({ text });
  reportRefusal(put.refusal !== null);
  if (isIdShared) warnOfSharedId(holder);
  else if (hasNewId) reportOriginal(id);
}

/** Warns only once, not on every keystroke. */
function reportRefusal(isRefusedNow: boolean): void {
  if (isRefusedNow === isRefused) return;
  isRefused = isRefusedNow;
  if (!isRefused) return closeNotice('draft');
  return showNotice({
    topic: 'draft',
    text: t('Your changes are not stored. {reason} Press Save to keep them as a file.', {
      reason: storageFullWords(),
    }),
  });
}

const warnOfSharedId = (other: CustomLesson): void =>
  showNotice({ topic: ID_TOPIC, isPassing: true, text: olderVersionWords(other) });

/** Says that a new id has made a second lesson, and lets an author who only meant to rename it remove the first. */
function reportOriginal(id: string): void {
  const left = original?.id === id ? undefined : lessonWith(original);
  if (left === undefined) return closeNotice(ID_TOPIC);
  const remove = (): void => {
    offerUndo(
      t('Removed “{title}”.', { title: lessonTitle(left) }),
      storedScenes.remove(left.items),
    );
    original = null;
  };
  return showNotice({
    topic: ID_TOPIC,
    isPassing: true,
    text: t('A new id makes a new lesson. “{title}” is still stored under the id {id}.', {
      title: lessonTitle(left),
      id: left.id,
    }),
    buttons: [{ label: t('Remove it'), run: remove }],
  });
}

/** Stores a text that the author uses without having changed it, such as the example. */
export function keepLesson(text: string): void {
  if (base === null) writeLesson(text);
}

/** Keeps the open lesson under its present id, even if the author goes on to type another. */
export function keepId(): void {
  original = base;
}

function open(text: string | null, lesson?: CustomLesson): void {
  base = lesson === undefined ? null : { id: lesson.sharedId ?? lesson.id, items: lesson.items };
  original = base;
  isRefused = false;
  closeNotice(ID_TOPIC);
  useEditor.setState(({ opened }) => ({ text, opened: opened + 1 }));
}

/** Opens a stored lesson, or starts a new one from a text. */
export const chooseLesson = (from: CustomLesson | string): void =>
  typeof from === 'string' ? open(from) : open(from.text, from);

/** Brings the editor up to date before it is shown. With nothing open, it takes the lesson that was last written. */
export function resumeLesson(): void {
  const { text } = useEditor.getState();
  if (text !== null && (base === null || lessonWith(base) !== undefined)) return;
  const { lessons } = useCustomScenes.getState();
  const lesson = base === null ? lessons.find(({ isLinked }) => !isLinked) : customLesson(base.id);
  if (lesson !== undefined || text !== null) open(lesson?.text ?? null, lesson);
}

export function openEditor(from?: CustomLesson | string): void {
  if (from !== undefined) chooseLesson(from);
  navigate({ screen: 'editor' });
}

/** Opens a lesson that Loom has just made. Nobody knows its id yet, so another id simply renames it. */
export function openNewLesson(lesson: CustomLesson): void {
  chooseLesson(lesson);
  original = null;
  navigate({ screen: 'editor' });
}

/** The lesson in the editor, which may be ahead of its preview. */
export function editedScene(preview: Scene): Read<{ readonly scene: Scene }> {
  const { text } = useEditor.getState();
  if (text === null) return { ok: true, scene: preview };
  const scene = sceneIn(text);
  return scene === null || hasMistake({ scene, text })
    ? refuse(t('Fix the lesson’s mistake first.'))
    : { ok: true, scene: withId(scene, listedId(scene.id)) };
}
