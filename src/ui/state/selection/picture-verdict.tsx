// Shows the verdict (one-line conclusion) of a picture that is not a `Figure`. Such a picture computes the sentence
// itself, and renders it through a portal into a slot that the lesson provides.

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

/** Where to render a picture's summary sentence. It is null on the workbench, in a challenge and in a presentation. */
export const VerdictSlot = createContext<VerdictPlace | null>(null);

export const useHasVerdict = (): boolean => useContext(VerdictSlot) !== null;

/** Renders a picture's summary sentence into `VerdictSlot`. Pass a plain string if no words need emphasis. */
export function PictureVerdict({ verdict }: { readonly verdict: FigureVerdict | string }) {
  const slot = useContext(VerdictSlot);
  if (slot === null || slot.element === null) return null;
  const formatted: FigureVerdict =
    typeof verdict === 'string' ? { parts: [{ text: verdict, tone: 'plain' }], hues: [] } : verdict;
  const parts = formatted.parts.map((part) => ({ ...part, text: unbroken(part.text) }));
  return createPortal(
    <VerdictLine verdict={slot.isSecret ? null : { ...formatted, parts }} />,
    slot.element,
  );
}
