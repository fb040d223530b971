// Renders a sentence of a lesson. Words that refer to something in the picture are highlighted to match it, and other
// technical terms get definitions.

import type { Value } from '../../../base/expression.ts';
import { markedText } from '../../../scenes/scene-words.ts';
import type { LocalizedText } from '../../../language/authored.ts';
import { useSceneText } from '../../state/lesson/use-scene-text.ts';
import { Terms } from '../../panels/glossary/term-popover.tsx';
import { Chip } from '../../views/highlights/chip.tsx';

interface MarkedSentenceProps {
  /** The text as written in the open scene. */
  readonly text: LocalizedText;
  /** The values of the variables that the text can mention. */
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
