// Lessons that are being written, stored as their author types. Every change is stored under a new key and removes only the
// version that it was made from. So two tabs that edit at once end up with two drafts, and neither overwrites the other.

import { create } from 'zustand';
import { navigate } from '../../navigation/navigate.ts';
import {
  forget,
  itemsOf,
  newKey,
  NO_ROOM,
  readText,
  recall,
  watchOtherTabs,
  writeText,
  type Item,
} from '../../session/memory.ts';
import { closeNote, showNote } from '../../session/page-notes.ts';
import { askToPersist } from '../../session/persistence.ts';

const KIND = 'editor';

interface Editor {
  /** The text in this tab's editor. Null: it starts with the example. */
  readonly text: string | null;
  /** The stored drafts of all tabs, newest first. */
  readonly drafts: readonly Item[];
}

/** Earlier releases stored their only draft as JSON under the bare key. */
function storedDrafts(): Item[] {
  const field = recall('localStorage', KIND)?.['text'];
  const text = typeof field === 'string' ? field : readText('localStorage', KIND);
  return [...itemsOf(KIND), ...(text === null ? [] : [{ key: KIND, text }])];
}

export const useEditor = create<Editor>()(() => ({
  text: null,
  drafts: storedDrafts(),
}));

const refresh = (): void => useEditor.setState({ drafts: storedDrafts() });

watchOtherTabs(KIND, refresh);

/** The key of the stored version that this tab's text was made from. */
let base: string | null = null;
/** Storage refused the last change. The author is told once, not at every key. */
let refused = false;

export function writeLesson(text: string): void {
  const key = newKey(KIND);
  const stored = writeText('localStorage', key, text);
  if (stored) {
    if (base !== null) forget(base);
    base = key;
    askToPersist();
    if (refused) closeNote('draft');
  } else if (!refused)
    showNote({
      topic: 'draft',
      text: `Your changes are not stored. ${NO_ROOM} Press Save to keep them as a file.`,
    });
  refused = !stored;
  useEditor.setState({ text, drafts: storedDrafts() });
}

/** Takes a stored draft, or starts a new one from a text. Without either, it continues this tab's draft or the newest one. */
export function chooseDraft(from?: Item | string): void {
  const chosen = from ?? (useEditor.getState().text === null ? storedDrafts()[0] : undefined);
  if (chosen !== undefined) {
    base = typeof chosen === 'string' ? null : chosen.key;
    useEditor.setState({ text: typeof chosen === 'string' ? chosen : chosen.text });
  }
}

export function openEditor(from?: Item | string): void {
  chooseDraft(from);
  navigate({ screen: 'editor' });
}

/** Returns a function that undoes it. */
export function removeDraft({ key, text }: Item): () => void {
  forget(key);
  if (key === base) {
    base = null;
    useEditor.setState({ text: null });
  }
  refresh();
  return () => {
    if (!writeText('localStorage', newKey(KIND), text)) openEditor(text);
    refresh();
  };
}
