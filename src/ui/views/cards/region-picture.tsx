// One Region with its clients and PD, as the lessons about Raft show it.

import { memo, useMemo } from 'react';
import { t } from '../../../language/translate.ts';
import type { Size } from '../../components/use-size.ts';
import { useShownStep } from '../../state/selection/why-marks.ts';
import { useStageModel } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { JointSets } from '../ring/joint-sets.tsx';
import { tooFastWords, useTempo } from '../../state/cluster/tempo.ts';
import { CardsPicture, useNodes } from './cards-picture.tsx';
import { layoutRegion, withoutOffers, type RegionWishes } from './region-layout.ts';
import { regionModel, type RegionOptions } from './region-model.ts';
import { WhyStep } from './why-step.tsx';
import { useHasVerdict } from '../../state/selection/picture-verdict.tsx';

/** Its size is in the units of the drawing. */
type Props = Size & RegionWishes & Pick<RegionOptions, 'cast'>;

export const RegionPicture = memo(function RegionPicture(props: Props) {
  const { width, height, isDense, isPhone, hasActions, cast } = props;
  const isScene = useInScene();
  const model = useStageModel(
    (world, now, region) => regionModel(world, now, region, { isDense, isScene, cast }),
    [isDense, isScene, cast],
  );
  const nodes = useNodes(model);
  const usual = useMemo(
    () => layoutRegion(nodes, { width, height }, { isDense, isPhone, hasActions }),
    [nodes, width, height, isDense, isPhone, hasActions],
  );
  const step = useShownStep((shown) => shown.step);
  const isExplaining = step !== null;
  const layout = useMemo(
    () => (isExplaining ? withoutOffers(usual) : usual),
    [usual, isExplaining],
  );
  // The two arrows of an exchange take the place of its link, and of all messages.
  const exchange = step?.exchange ?? null;
  const ends = [exchange?.from, exchange?.to];
  const links =
    exchange === null
      ? model.links
      : model.links.filter(({ a, b }) => !ends.includes(a) || !ends.includes(b));
  const denseWords = layout.radius >= 8 && nodes.stores.length <= 3 ? 'full' : 'short';
  const { messages } = useTempo();
  // Under the bank's accounts, the verdict is about the money.
  const hasVerdict = useHasVerdict() && cast !== 'stores';
  return (
    <CardsPicture
      width={width}
      height={height}
      label={t('Region {region}: {count, plural, one {# store} other {# stores}} in a ring', {
        region: model.region,
        count: model.cards.length,
      })}
      model={{ ...model, links }}
      layout={layout}
      hasVerdict={hasVerdict}
      messages={exchange === null ? (isDense ? denseWords : 'plain') : null}
      takesRequests={hasActions}
      busy={exchange === null ? model.busy : []}
      under={<JointSets sets={model.sets} stores={layout.stores} />}
    >
      {step !== null && (
        <WhyStep step={step} layout={layout} area={{ x: 0, y: 0, width, height }} />
      )}
      {!messages && height >= 400 && (
        <text className="chart-note" x={width - 16} y={height - 6} textAnchor="end">
          {tooFastWords()}
        </text>
      )}
    </CardsPicture>
  );
});
