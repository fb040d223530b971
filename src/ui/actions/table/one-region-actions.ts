// The controls of One Region: the way to a neighboring Region, and the two pictures of a partition.

import { t } from '../../../language/translate.ts';
import { isTornInTwo } from '../../../projections/cluster/region-map.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { useSidesChoice } from '../../state/selection/sides-store.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import type { Action } from './action.ts';

export const showRegion = (region: RegionId): void =>
  setViewer({ region, view: 'ring', selection: null });

export const sidesAction = (wantsRing: boolean): Action => ({
  id: 'partition-picture',
  label: wantsRing ? t('Show the two sides') : t('Show the ring'),
  title: wantsRing ? t('Show the partition as two sides') : t('Show the partition as a ring'),
  icon: 'eye',
  place: 'own',
  section: 'one-region',
  run: () => {
    useSidesChoice.setState({ wantsRing: !wantsRing });
    setViewer({ view: 'ring' });
  },
});

export function oneRegionActions(live: Live): Action[] {
  const { world } = live.source;
  const hasSides = isTornInTwo(world) && useScene.getState().scene === null;
  return hasSides ? [sidesAction(useSidesChoice.getState().wantsRing)] : [];
}
