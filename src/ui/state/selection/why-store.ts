// The question that Why has open, with its answer.

import { create } from 'zustand';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { Selection } from './viewer-store.ts';

/** What Why can be asked about. The traffic is not a thing in the picture, so it cannot be selected. */
export type WhyAbout = Selection | { readonly type: 'traffic'; readonly via?: undefined };

export interface OpenWhy {
  /** What was asked about. It is not selected, because opening Why clears the selection. */
  readonly about: WhyAbout;
  readonly answer: WhyAnswer;
  /** Whether opening Why paused time, which then resumes when it closes. */
  readonly wasPlaying: boolean;
}

export const useWhy = create<{ readonly open: OpenWhy | null }>()(() => ({ open: null }));
