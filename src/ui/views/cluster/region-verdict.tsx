// A lesson's verdict on one Region. It takes the place of the picture's own sentence.

import type { ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { Detail } from '../../../projections/pictures/cluster/cards.ts';
import { partitionVerdict } from '../../../projections/pictures/cluster/partition-verdict.ts';
import { regionWords } from '../../../projections/pictures/cluster/region-words.ts';
import { useModel } from '../../state/cluster/live.ts';
import { PictureVerdict } from '../../state/selection/picture-verdict.tsx';

export function RegionVerdict({
  detail = 'usual',
}: {
  readonly detail: Detail | undefined;
}): ReactNode {
  const verdict = useModel(
    (world, now, region) => {
      if (detail === 'logs') return partitionVerdict(world, region);
      const { title, sentences, keepsLast } = regionWords(world, now, region, detail);
      const main = keepsLast ? sentences.slice(-1) : sentences.slice(0, 1);
      return paragraph([t('{headline}.', { headline: title }), ...main]);
    },
    [detail],
  );
  return <PictureVerdict verdict={verdict} />;
}
