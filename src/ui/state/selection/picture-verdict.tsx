// The verdict of a picture that is not a figure. The picture works it out, and a lesson offers the place below it.

import { createContext, useContext } from 'react';
import { createPortal } from 'react-dom';
import type { FigureVerdict } from '../../../projections/pictures/figures/kit/figure.ts';
import { VerdictLine } from '../../drawing/verdict-line.tsx';
import { unbroken } from '../../drawing/words.ts';

export interface VerdictPlace {
  readonly element: HTMLElement | null;
  /** A question is open, and the verdict might answer it. */
  readonly isSecret: boolean;
}

/** It is null on the workbench, in a challenge and in a talk. */
export const VerdictSlot = createContext<VerdictPlace | null>(null);

export const useHasVerdict = (): boolean => useContext(VerdictSlot) !== null;

/** A sentence without strong parts may be given as it is. */
export function PictureVerdict({ verdict }: { readonly verdict: FigureVerdict | string }) {
  const slot = useContext(VerdictSlot);
  if (slot === null || slot.element === null) return null;
  const said: FigureVerdict =
    typeof verdict === 'string' ? { parts: [{ text: verdict, tone: 'plain' }], hues: [] } : verdict;
  const parts = said.parts.map((part) => ({ ...part, text: unbroken(part.text) }));
  return createPortal(
    <VerdictLine verdict={slot.isSecret ? null : { ...said, parts }} />,
    slot.element,
  );
}
