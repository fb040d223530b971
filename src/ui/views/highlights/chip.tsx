// Words of a lesson that wear the mark of the thing that they name.

import type { Stretch } from '../../../scenes/scene-words.ts';
import { unbroken } from '../../drawing/words.ts';
import { lighting, useMarks } from '../../state/selection/marks-store.ts';
import { lengthInLetters } from '../../../language/text-width.ts';

/** A chip of up to this many characters stays on one line. */
const SHORT = 18;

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
