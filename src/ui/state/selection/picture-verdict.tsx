// Shows the verdict of a picture that is not a figure. The picture computes the verdict, and renders it into a slot
// that the lesson provides below the picture.

import { createContext, useContext } from 'react';
import { createPortal } from 'react-dom';
import type { FigureVerdict } from '../../../projections/pictures/figures/kit/figure.ts';
import { VerdictLine } from '../../drawing/verdict-line.tsx';
import { unbroken } from '../../drawing/words.ts';

export interface VerdictPlace {
  readonly element: HTMLElement | null;
  /** Whether to hide the verdict, because it could give away the answer to an open question. */
  readonly isSecret: boolean;
}

/** Where to render the verdict. It is null on the workbench, in a challenge and in a talk. */
export const VerdictSlot = createContext<VerdictPlace | null>(null);

export const useHasVerdict = (): boolean => useContext(VerdictSlot) !== null;

/** A verdict that needs no emphasis can be passed as a plain string. */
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
