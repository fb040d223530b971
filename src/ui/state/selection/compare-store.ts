// The store for the comparison that is shown in place of the main picture.

import { create } from 'zustand';
import { bytesOfHex, hexOf } from '../../../base/bytes.ts';
import type { Comparison, TransferToCompare } from '../../../lab/compare/compare.ts';
import type { ViewName } from '../../../projections/pictures/views/names.ts';
import { DESELECTED, setViewer, useViewer } from './viewer-store.ts';
import { closeSheet } from './panels.ts';

interface CompareStore {
  readonly comparison: Comparison | null;
  /** Incremented each time the comparison should replay from the start. */
  readonly played: number;
  /** The view that was shown before the comparison. */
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
  setViewer({ view: 'compare', ...DESELECTED });
  closeSheet();
}

/** Names a comparison for a link. The keys are in hexadecimal, because they may contain the separator. */
export const nameOfTransfer = ({ amount, from, to, kill }: TransferToCompare): string =>
  `${kill ? 'killed-' : ''}transfer-${amount}-${[from, to].map(hexOf).join('-')}`;

export function transferNamed(name: string): TransferToCompare | null {
  const [, kill, amount, ...keys] = /^(killed-)?transfer-(\d{1,15})-(\w+)-(\w+)$/.exec(name) ?? [];
  const [from, to] = keys.map(bytesOfHex);
  return from && to ? { amount: Number(amount), from, to, kill: kill !== undefined } : null;
}

export const closeComparison = (): void => setViewer({ view: useCompare.getState().before });
