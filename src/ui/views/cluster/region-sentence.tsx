// The sentence under a Region's picture: what its Raft group is doing right now.

import type { ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import { regionWords } from '../../../projections/picture/region-words.ts';
import { px } from '../../drawing/place.ts';
import { useModel } from '../../state/cluster/live.ts';
import { tooFastWords, useTempo } from '../../state/cluster/tempo.ts';

export const SENTENCE_HEIGHT = 32;

export function RegionSentence({ hasNumbers }: { readonly hasNumbers: boolean }): ReactNode {
  const { title, sentences } = useModel(
    (world, now, region) => regionWords(world, now, region, hasNumbers),
    [hasNumbers],
  );
  const rest = useTempo().messages ? paragraph(sentences) : tooFastWords();
  return (
    <p className="region-sentence ellipsis" style={{ height: px(SENTENCE_HEIGHT) }} title={rest}>
      <strong>{t('{headline}.', { headline: title })}</strong> <span>{rest}</span>
    </p>
  );
}
