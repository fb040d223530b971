// A sentence of a lesson. Words that name a thing in the picture wear its mark, and the other words explain their terms.

import type { Value } from '../../../base/expression.ts';
import { markedText } from '../../../scenes/scene-words.ts';
import { unbroken } from '../../kit/words.ts';
import { lighting, useMarks } from '../../viewer/marks-store.ts';
import { Terms } from './terms.tsx';

interface MarkedProps {
  /** The text as the scene has it. */
  readonly text: string;
  readonly bound: Readonly<Record<string, Value>>;
}

/** A chip of up to this many characters stays on one line. */
const SHORT = 18;

export function Marked({ text, bound }: MarkedProps) {
  const { lit, hues } = useMarks();
  return markedText(text, bound).map(({ text: words, ref }, i) =>
    ref === null ? (
      <Terms key={i}>{words}</Terms>
    ) : (
      <mark
        key={i}
        className="mark-chip"
        data-ref={ref}
        data-short={words.length <= SHORT || undefined}
        data-hue={hues[ref] ?? 'ink'}
        data-lit={lit === ref || undefined}
        {...lighting(ref)}
      >
        {unbroken(words)}
      </mark>
    ),
  );
}
