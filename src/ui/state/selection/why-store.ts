// Holds the question that is open in the “Why?” panel, and its answer.

import { create } from 'zustand';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { Selection } from './viewer-store.ts';

/** Something that the user can ask “Why?” about. Traffic is listed separately, because it cannot be selected. */
export type WhyTarget = Selection | { readonly type: 'traffic'; readonly via?: undefined };

export interface OpenWhy {
  /** The subject of the question. It is stored here because opening the panel clears the selection. */
  readonly about: WhyTarget;
  readonly answer: WhyAnswer;
  /** Whether the simulation was running when the panel opened, and so should resume when it closes. */
  readonly wasPlaying: boolean;
}

export const useWhy = create<{ readonly open: OpenWhy | null }>()(() => ({ open: null }));
