// The controls of One Region: the way to a neighboring Region, and the two pictures of a partition.

import { t } from '../../../language/translate.ts';
import { isTornInTwo, mapRegions } from '../../../projections/cluster/region-map.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { useSidesChoice } from '../../viewer/sides-store.ts';
import { setViewer } from '../../viewer/viewer-store.ts';
import type { Live } from '../../world/live.ts';
import { useScene } from '../../world/scene-store.ts';
import { regionNow } from '../../world/use-view.ts';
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
  const regions = mapRegions(world);
  const place = regions.findIndex(({ id }) => id === regionNow(live));
  const toNeighbor = (id: string, step: number, label: string): Action[] => {
    const region = regions[place + step]?.id;
    if (region === undefined) return [];
    const icon = step < 0 ? 'left' : 'right';
    return [
      { id, label, icon, place: 'own', section: 'one-region', run: () => showRegion(region) },
    ];
  };
  const hasSides = isTornInTwo(world) && useScene.getState().scene === null;
  return [
    ...toNeighbor('previous-region', -1, t('Show the previous Region')),
    ...toNeighbor('next-region', 1, t('Show the next Region')),
    ...(hasSides ? [sidesAction(useSidesChoice.getState().wantsRing)] : []),
  ];
}
