// A few words in a pill, for a message or a line. It is drawn around its own middle.

import type { ReactNode } from 'react';
import { LABEL_HEIGHT } from '../layout/layout.ts';
import { labelWidth } from '../layout/routes.ts';

export function Pill({ words }: { readonly words: string }): ReactNode {
  const width = labelWidth(words);
  const half = LABEL_HEIGHT / 2;
  return (
    <g className="pill">
      <rect x={-width / 2} y={-half} width={width} height={LABEL_HEIGHT} rx={half} />
      <text y={5}>{words}</text>
    </g>
  );
}
