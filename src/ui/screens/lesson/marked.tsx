// A sentence of a lesson. Words that name a thing in the picture wear its mark, and the other words explain their terms.

import type { Value } from '../../../base/expression.ts';
import { markedText, type Stretch } from '../../../scenes/scene-words.ts';
import { unbroken } from '../../drawing/words.ts';
import { lighting, useMarks } from '../../state/selection/marks-store.ts';
import type { Text } from '../../../language/authored.ts';
import { lengthInLetters } from '../../../language/text-width.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';
import { Terms } from '../../panels/glossary/terms.tsx';

interface MarkedProps {
  /** The text as the open scene has it. */
  readonly text: Text;
  readonly bound: Readonly<Record<string, Value>>;
}

/** A chip of up to this many characters stays on one line. */
const SHORT = 18;

export function Marked({ text, bound }: MarkedProps) {
  const textOf = useSceneText();
  return markedText(textOf(text), bound).map((stretch, i) =>
    stretch.ref === null ? (
      <Terms key={i}>{stretch.text}</Terms>
    ) : (
      <Chip key={i} stretch={stretch} />
    ),
  );
}

/** Words without a mark stay plain. */
export function Chip({ stretch: { text, ref } }: { readonly stretch: Stretch }) {
  const { lit, hues } = useMarks();
  if (ref === null) return text;
  return (
    <mark
      className="mark-chip"
      data-ref={ref}
      data-short={lengthInLetters(text) <= SHORT || undefined}
      data-tone={hues[ref] ?? 'ink'}
      data-lit={lit === ref || undefined}
      {...lighting(ref)}
    >
      {unbroken(text)}
    </mark>
  );
}
