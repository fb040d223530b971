// Renders a phrase in a lesson's text as a chip, in the color of the entity that it names in the picture.

import type { SceneTextSpan } from '../../../scenes/scene-words.ts';
import { unbroken } from '../../drawing/words.ts';
import { highlightOnHover, useMarks } from '../../state/selection/marks-store.ts';
import { lengthInLetters } from '../../../language/text-width.ts';

/** A chip of up to this many characters stays on one line. */
const MAX_UNWRAPPED = 18;

/** A phrase that refers to no entity is rendered as plain text. */
export function Chip({ stretch: { text, ref } }: { readonly stretch: SceneTextSpan }) {
  const { hovered, hues } = useMarks();
  if (ref === null) return text;
  return (
    <mark
      className="mark-chip"
      data-ref={ref}
      data-short={lengthInLetters(text) <= MAX_UNWRAPPED || undefined}
      data-tone={hues[ref] ?? 'ink'}
      data-lit={hovered === ref || undefined}
      {...highlightOnHover(ref)}
    >
      {unbroken(text)}
    </mark>
  );
}
