// Renders a sentence of a lesson. Words that name an entity in the picture get its mark, and technical terms elsewhere
// get explanations.

import type { Value } from '../../../base/expression.ts';
import { markedText } from '../../../scenes/scene-words.ts';
import type { LocalizedText } from '../../../language/authored.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';
import { Terms } from '../../panels/glossary/term-popover.tsx';
import { Chip } from '../../views/highlights/chip.tsx';

interface MarkedSentenceProps {
  /** The text as written in the open scene. */
  readonly text: LocalizedText;
  readonly bound: Readonly<Record<string, Value>>;
}

export function MarkedText({ text, bound }: MarkedSentenceProps) {
  const textOf = useSceneText();
  return markedText(textOf(text), bound).map((segment, i) =>
    segment.ref === null ? (
      <Terms key={i}>{segment.text}</Terms>
    ) : (
      <Chip key={i} stretch={segment} />
    ),
  );
}
