// Whether a partition is drawn as the ring, with its links and PD, and not as two sides.

import { create } from 'zustand';

export const useSidesChoice = create<{ readonly wantsRing: boolean }>()(() => ({
  wantsRing: false,
}));
