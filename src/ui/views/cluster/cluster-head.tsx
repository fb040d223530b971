// The row above the whole cluster, and what Now says about its picture.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { storesOf } from '../../../projections/topics/cluster/questions.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { clusterSentence } from '../../../projections/topics/status/alarm-words.ts';
import { alarmsOf } from '../../../projections/topics/status/alarms.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { unfocusAction } from '../../actions/table/picture-actions.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { PictureVerdict, useHasVerdict } from '../../state/selection/picture-verdict.tsx';
import { useSaying } from '../../state/selection/view-words.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { ActionButton } from '../controls/action-button.tsx';

interface Head {
  readonly regions: number;
  readonly stores: number;
  readonly sentence: string;
}

const headOf = (world: World, now: Micros): Head => ({
  regions: mapRegions(world).length,
  stores: storesOf(world).length,
  sentence: clusterSentence(world, alarmsOf(world, now)),
});

export function ClusterHead({ phone }: { readonly phone: boolean }): ReactNode {
  const { regions, stores, sentence } = useModel(headOf);
  const focus = useViewer((viewer) => viewer.region);
  const unfocus = focus === null ? null : unfocusAction(focus);
  const isInScene = useInScene();
  const hasVerdict = useHasVerdict();
  useSaying({ note: sentence });
  // A phone needs the title's height for the picture.
  if (phone && hasVerdict && unfocus === null) return <ClusterVerdict />;
  const title = t('{count, plural, one {# Region} other {# Regions}}', { count: regions });
  const about = t('on {count, plural, one {# store} other {# stores}}', { count: stores });
  return (
    // A lesson's words take the place of Now, so there the sentence stays with the picture.
    <PictureHead title={title} about={isInScene && !hasVerdict ? sentence : about}>
      {hasVerdict && <ClusterVerdict />}
      {unfocus !== null && <ActionButton look="plain" hint={unfocus.title} action={unfocus} />}
    </PictureHead>
  );
}

const verdictOf = (world: World, now: Micros): string =>
  clusterSentence(world, alarmsOf(world, now), { countsReplicas: true });

function ClusterVerdict(): ReactNode {
  return <PictureVerdict verdict={useModel(verdictOf)} />;
}
