// The store for the question that the Why panel has open, and its answer.

import { create } from 'zustand';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { Selection } from './viewer-store.ts';

/** A subject for Why. Traffic is listed separately, because it is not a selectable entity. */
export type WhyTarget = Selection | { readonly type: 'traffic'; readonly via?: undefined };

export interface OpenWhy {
  /** The subject of the question. It is stored here because opening Why clears the selection. */
  readonly about: WhyTarget;
  readonly answer: WhyAnswer;
  /** Whether opening Why paused time, which then resumes when it closes. */
  readonly wasPlaying: boolean;
}

export const useWhy = create<{ readonly open: OpenWhy | null }>()(() => ({ open: null }));
