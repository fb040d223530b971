// The sentence among the cards.

import { memo } from 'react';
import type { ClusterLayout } from '../ring/cluster-layout.ts';
import { fitWords, type Said } from './middle-words.ts';

interface Props extends Said {
  readonly layout: Pick<ClusterLayout, 'words' | 'stores'>;
}

export const Middle = memo(function Middle({ layout: { words, stores }, ...said }: Props) {
  if (words === null) return null;
  // The head is as large as the names on the cards.
  const { width = 0, height = 0 } = stores[0]?.box ?? {};
  const largest = width < 200 ? 17 : height >= 140 ? 24 : height >= 112 ? 21 : 20;
  return (
    <g className="learn-centre" transform={`translate(${words.x + words.width / 2} ${words.y})`}>
      {fitWords(said, words, largest).map(({ text, size, y, isHead }, i) => (
        <text
          key={i}
          className={isHead ? 'learn-centre-head' : 'learn-centre-line'}
          y={y}
          fontSize={size}
        >
          {text}{' '}
        </text>
      ))}
    </g>
  );
});
