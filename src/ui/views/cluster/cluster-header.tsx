// The title above the whole-cluster picture.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { unfocusAction } from '../../actions/table/picture-actions.ts';
import { PictureHead } from '../../drawing/picture-head.tsx';
import { useModel } from '../../state/cluster/live.ts';
import { useInScene } from '../../state/lesson/scene-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { ActionButton } from '../controls/action-button.tsx';

const countRegions = (world: World): number => mapRegions(world).length;

interface Props {
  readonly phone: boolean;
  readonly isInCorner: boolean;
  readonly hasTraffic: boolean;
}

export function ClusterHeader({ phone, isInCorner, hasTraffic }: Props): ReactNode {
  const count = useModel(countRegions);
  const focus = useViewer((viewer) => viewer.region);
  const unfocus = focus === null ? null : unfocusAction(focus);
  // On a phone, drop the title during a lesson or under traffic, to make room for the picture.
  if ((useInScene() || hasTraffic) && phone && unfocus === null) return null;
  return (
    <PictureHead
      isInCorner={isInCorner}
      title={
        <span className={hasTraffic ? 'above-traffic' : undefined}>
          {t('{count, plural, one {# Region} other {# Regions}}', { count })}
        </span>
      }
    >
      {unfocus === null ? undefined : (
        <ActionButton look="plain small" hint={unfocus.title} action={unfocus} />
      )}
    </PictureHead>
  );
}
