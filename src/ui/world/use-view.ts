// Which picture the stage shows: what the viewer has chosen; else the ring, and from the first split on the Weave.

import { useMemo } from 'react';
import { bytesOf, type Bytes } from '../../base/bytes.ts';
import { isKeyPicture, type Scene } from '../../scenes/scene-format.ts';
import { regionOfKey } from '../../projections/transactions/key-home.ts';
import { hasManyRegions } from '../../projections/cluster/questions.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { useRoute } from '../navigation/navigate.ts';
import { useScene } from './scene-store.ts';
import { useModel, type Live } from './live.ts';
import { regionShown } from './readings.ts';
import { useViewer, type StageView } from '../viewer/viewer-store.ts';

/** When a key or button is pressed: the Region that all views look at. */
export const regionNow = ({ source }: Live): RegionId =>
  regionShown(source.world, useViewer.getState().region);

const givenRegion = (_world: World, _now: Micros, region: RegionId): RegionId => region;

export const useRegionShown = (): RegionId => useModel(givenRegion);

export const useManyRegions = (): boolean => useModel(hasManyRegions);

const NONE: readonly Bytes[] = [];

function pinsOf(pinned: readonly Bytes[], scene: Scene | null): readonly Bytes[] {
  if (scene === null) return pinned;
  return scene.picture === 'bank' ? scene.cluster.accounts.map(bytesOf) : NONE;
}

/** Keys that hang over their Regions as accounts: what the viewer has pinned, or in a scene its own. */
export function usePins(): readonly Bytes[] {
  const pinned = useViewer((viewer) => viewer.pinned);
  const scene = useScene((state) => state.scene);
  return useMemo(() => pinsOf(pinned, scene), [scene, pinned]);
}

/** The same, when a key or button is pressed. */
export const pinsNow = (): readonly Bytes[] =>
  pinsOf(useViewer.getState().pinned, useScene.getState().scene);

export function useView(): StageView {
  const chosen = useViewer((viewer) => viewer.view);
  const pinned = usePins();
  const many = useModel((world) => areApart(world, pinned), [pinned]);
  const picture = useScene(({ scene }) => scene?.picture);
  const tools = useRoute((route) => route.tools === true);
  if (isKeyPicture(picture) && (chosen === null || !tools)) return picture;
  return chosen ?? (many ? 'weave' : 'ring');
}

/** There are several Regions, and pinned keys in more than one. */
function areApart(world: World, pinned: readonly Bytes[]): boolean {
  if (!hasManyRegions(world) || pinned.length === 0) return hasManyRegions(world);
  return new Set(pinned.map((key) => regionOfKey(world, key))).size > 1;
}

/** Views that show no cluster at work: they need the whole width, and have panels of their own. */
export const isApart = (view: StageView | null): boolean =>
  view === 'chronicle' || view === 'spacetime' || view === 'compare' || isKeyPicture(view);

/** What the Map tab opens: in a lesson about keys its own picture, and else all keys. */
export const mapViewNow = (): StageView | null =>
  isKeyPicture(useScene.getState().scene?.picture) ? null : 'map';

/** In the Weave, where no Region is chosen, the timeline and its legend are of all Regions. */
export function useOfAllRegions(): boolean {
  const view = useView();
  const chosen = useViewer((viewer) => viewer.region);
  return view === 'weave' && chosen === null;
}
