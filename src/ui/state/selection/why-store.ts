// The question that Why has open, with its answer.

import { create } from 'zustand';
import type { WhyAnswer } from '../../../projections/explanations/why/why.ts';
import type { Selection } from './viewer-store.ts';

export interface OpenWhy {
  /** What was asked about. It is not selected, because opening Why clears the selection. */
  readonly about: Selection;
  readonly answer: WhyAnswer;
}

export const useWhy = create<{ readonly open: OpenWhy | null }>()(() => ({ open: null }));
