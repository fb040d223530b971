// Renders a sentence of a lesson. Words that name an entity in the picture get its mark, and technical terms elsewhere
// get explanations.

import type { Value } from '../../../base/expression.ts';
import { markedText } from '../../../scenes/scene-words.ts';
import type { Text } from '../../../language/authored.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';
import { Terms } from '../../panels/glossary/terms.tsx';
import { Chip } from '../../views/highlights/chip.tsx';

interface MarkedProps {
  /** The text as written in the open scene. */
  readonly text: Text;
  readonly bound: Readonly<Record<string, Value>>;
}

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
