// What the viewer of Messages asks for from outside its picture.

import { create } from 'zustand';

export type Zoom = 'in' | 'out' | 'earlier' | 'later';

/** `follow` switches between keeping up with the playhead and holding still. `subject` opens the list of subjects. */
export type MessagesRequest = Zoom | 'follow' | 'subject';

interface MessagesStore {
  readonly heartbeats: boolean;
  /** Only the picture knows its range of time, so it carries this out. */
  readonly request: MessagesRequest | null;
}

export const useMessagesView = create<MessagesStore>()(() => ({
  heartbeats: false,
  request: null,
}));
