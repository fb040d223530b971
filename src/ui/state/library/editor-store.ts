// Stores lesson drafts as the author types. Every change is stored under a new key and removes only the version that it
// was based on, so two tabs that edit at once end up with two drafts and neither overwrites the other.

import { create } from 'zustand';
import { t } from '../../../language/translate.ts';
import { navigate } from '../../navigation/navigate.ts';
import { storedCollection } from '../../platform/stored-collection.ts';
import {
  storageFullWords,
  readText,
  readLocal,
  type LocalItem,
} from '../../platform/web-storage.ts';
import { closeNotice, showNotice } from '../../platform/notices.ts';
import { askToPersist } from '../../platform/persistence.ts';

const KIND = 'editor';

/** Earlier releases stored their only draft as JSON under the bare key. */
function earlierDraft(): LocalItem[] {
  const field = readLocal('localStorage', KIND)?.['text'];
  const text = typeof field === 'string' ? field : readText('localStorage', KIND);
  return text === null ? [] : [{ key: KIND, text }];
}

/** The drafts from all tabs, newest first. They are not validated. */
export const drafts = storedCollection(KIND, (value) => ({ ok: true, value }), {
  earlier: { items: earlierDraft },
});

interface Editor {
  /** The text in this tab's editor. If it is null, the editor starts with the example. */
  readonly text: string | null;
  /** Incremented whenever another draft replaces the open one. */
  readonly opened: number;
}

export const useEditor = create<Editor>()(() => ({ text: null, opened: 0 }));

const open = (text: string | null): void =>
  useEditor.setState(({ opened }) => ({ text, opened: opened + 1 }));

/** `base` is the stored version that this tab's text is based on. `refused` is the newest version, if storing it failed. */
let base: LocalItem | null = null;
let refused: LocalItem | null = null;

export function writeLesson(text: string): void {
  const put = drafts.put(text, { replaces: [base, refused].filter((item) => item !== null) });
  if (put.refusal === null) {
    base = put;
    askToPersist();
    if (refused !== null) closeNotice('draft');
  } else if (refused === null)
    // Warn only once, not on every keystroke.
    showNotice({
      topic: 'draft',
      text: t('Your changes are not stored. {reason} Press Save to keep them as a file.', {
        reason: storageFullWords(),
      }),
    });
  refused = put.refusal === null ? null : put;
  useEditor.setState({ text });
}

/** Opens a stored draft, or starts one from a string. With no argument, it resumes this tab's draft or the newest one. */
export function chooseDraft(from?: LocalItem | string): void {
  const [newest] = drafts.use.getState().entries;
  const chosen = from ?? (useEditor.getState().text === null ? newest : undefined);
  if (chosen === undefined) return;
  base = typeof chosen === 'string' ? null : chosen;
  refused = null;
  open(typeof chosen === 'string' ? chosen : chosen.text);
}

export function openEditor(from?: LocalItem | string): void {
  chooseDraft(from);
  navigate({ screen: 'editor' });
}

/** Returns a function that restores the draft. */
export function removeDraft(draft: LocalItem): () => void {
  if (draft.key === (refused ?? base)?.key) {
    base = null;
    refused = null;
    open(null);
  }
  return drafts.remove([draft]);
}
