// Renders a heading or short label that wraps only between words, even in Chinese.

import type { ReactNode } from 'react';
import { phrasesOf } from './phrases.ts';

export function Phrased({ text }: { readonly text: string }): ReactNode {
  const phrases = phrasesOf(text);
  if (phrases.length === 1) return text;
  return (
    <span className="phrased">
      {phrases.flatMap((phrase, i) => (i === 0 ? [phrase] : [<wbr key={i} />, phrase]))}
    </span>
  );
}
