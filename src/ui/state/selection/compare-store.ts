// The comparison that lies over the stage.

import { create } from 'zustand';
import type { Comparison } from '../../../lab/compare/compare.ts';
import type { ViewName } from '../../../projections/pictures/views/names.ts';
import { setViewer, useViewer } from './viewer-store.ts';
import { closeSheet } from './panels.ts';

interface CompareStore {
  readonly comparison: Comparison | null;
  /** Counts up each time that it is to be played from its beginning. */
  readonly played: number;
  /** What the stage showed before. */
  readonly before: ViewName | null;
}

export const useCompare = create<CompareStore>()(() => ({
  comparison: null,
  played: 0,
  before: null,
}));

export const playAgain = (): void => useCompare.setState(({ played }) => ({ played: played + 1 }));

export function showComparison(comparison: Comparison): void {
  const { view } = useViewer.getState();
  useCompare.setState({ comparison, ...(view !== 'compare' && { before: view }) });
  playAgain();
  setViewer({ view: 'compare', selection: null });
  closeSheet();
}

export const closeComparison = (): void => setViewer({ view: useCompare.getState().before });
