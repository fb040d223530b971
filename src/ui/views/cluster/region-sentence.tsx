// What a Region's Raft group is doing right now, in the middle of its ring or in a line below it.

import type { ReactNode } from 'react';
import { paragraph, t } from '../../../language/translate.ts';
import type { Detail } from '../../../projections/pictures/cluster/cards.ts';
import { plainMoment } from '../../../projections/topics/status/plain-moment.ts';
import type { Box } from '../../drawing/geometry.ts';
import { placeOf, px } from '../../drawing/place.ts';
import { useModel } from '../../state/cluster/live.ts';
import { tooFastWords, useTempo } from '../../state/cluster/tempo.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { useExtras } from './use-extras.ts';

export const SENTENCE_HEIGHT = 32;

interface Props {
  readonly detail: Detail;
  readonly middle: Box | undefined;
}

export function RegionSentence({ detail, middle }: Props): ReactNode {
  const extras = useExtras();
  const { title, sentences } = useModel(
    (world, now, region) =>
      extras?.regionWords(world, now, region, detail) ?? plainMoment(world, region),
    [extras, detail],
  );
  const { messages, playing } = useTempo();
  // The first screen has no clock that would say so.
  const stopped = !useInScene() && detail === 'plain' && !playing ? [t('Time is stopped.')] : [];
  const rest = messages ? paragraph([...sentences, ...stopped]) : tooFastWords();
  return middle === undefined ? (
    <p className="region-sentence ellipsis" style={{ height: px(SENTENCE_HEIGHT) }} title={rest}>
      <strong>{t('{headline}.', { headline: title })}</strong> <span>{rest}</span>
    </p>
  ) : (
    <p className="region-sentence" style={placeOf(middle)} data-middle>
      <strong>{title}</strong> <span>{rest}</span>
    </p>
  );
}
