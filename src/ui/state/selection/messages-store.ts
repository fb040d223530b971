// The Messages view's state, including requests from controls outside its picture.

import { create } from 'zustand';

export type Zoom = 'in' | 'out' | 'earlier' | 'later';

/** `follow` toggles whether the view follows the playhead. `subject` opens the menu for choosing whose messages to show. */
export type MessagesRequest = Zoom | 'follow' | 'subject';

interface MessagesStore {
  readonly heartbeats: boolean;
  /** A pending request. The picture handles it, because only the picture knows its time range. */
  readonly request: MessagesRequest | null;
}

export const useMessagesView = create<MessagesStore>()(() => ({
  heartbeats: false,
  request: null,
}));
