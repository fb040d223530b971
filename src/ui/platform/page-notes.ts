// Short messages about the page itself, such as the clipboard or the browser's storage. Unlike the notices of a cluster,
// they appear on every screen.

import { create } from 'zustand';

export interface NoteAction {
  readonly label: string;
  readonly run: () => void;
}

export interface PageNote {
  /** A note replaces the earlier one on its topic, so there are never more notes than topics. */
  readonly topic:
    | 'copy'
    | 'file'
    | 'quotes'
    | 'lesson'
    | 'draft'
    | 'progress'
    | 'frame'
    | 'browser'
    | 'bank';
  readonly text: string;
  readonly actions?: readonly NoteAction[];
  /** It closes by itself after this many seconds. Without them, it stays until the user closes it. */
  readonly seconds?: number;
}

export const usePageNotes = create<{ readonly notes: readonly PageNote[] }>()(() => ({
  notes: [],
}));

export function showNote(note: PageNote): void {
  closeNote(note.topic);
  usePageNotes.setState(({ notes }) => ({ notes: [...notes, note] }));
}

export function closeNote(topic: PageNote['topic']): void {
  usePageNotes.setState(({ notes }) => ({ notes: notes.filter((note) => note.topic !== topic) }));
}
