// Which picture the stage shows: what the viewer has chosen; else One Region, and from the first split on All Regions.

import { useMemo } from 'react';
import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import { isKeyPicture, type Picture, type Scene } from '../../../scenes/scene-format.ts';
import { isFigure } from '../../../projections/figures/names.ts';
import { regionOfKey } from '../../../projections/transactions/key-home.ts';
import { hasManyRegions } from '../../../projections/cluster/questions.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { routeNow, useRoute } from '../../navigation/navigate.ts';
import { pictureShown, useScene } from '../lesson/scene-store.ts';
import { useModel, type Live } from '../cluster/live.ts';
import { regionShown } from '../cluster/readings.ts';
import { useViewer, type StageView } from '../selection/viewer-store.ts';
import { hasCalls, useHasCalls } from '../cluster/program.ts';

/** When a key or button is pressed: the Region that all views look at. */
export const regionNow = ({ source }: Live): RegionId =>
  regionShown(source.world, useViewer.getState().region);

const givenRegion = (_world: World, _now: Micros, region: RegionId): RegionId => region;

export const useRegionShown = (): RegionId => useModel(givenRegion);

export const useManyRegions = (): boolean => useModel(hasManyRegions);

const NONE: readonly Bytes[] = [];

function pinsOf(
  pinned: readonly Bytes[],
  scene: Scene | null,
  picture: Picture | null,
): readonly Bytes[] {
  if (scene === null) return pinned;
  return picture === 'bank' ? scene.cluster.accounts.map(bytesOf) : NONE;
}

/** Keys that hang over their Regions as accounts: what the viewer has pinned, or in a scene its own. */
export function usePins(): readonly Bytes[] {
  const pinned = useViewer((viewer) => viewer.pinned);
  const scene = useScene((state) => state.scene);
  const picture = useScene(pictureShown);
  return useMemo(() => pinsOf(pinned, scene, picture), [scene, pinned, picture]);
}

/** The same, when a key or button is pressed. */
export const pinsNow = (): readonly Bytes[] =>
  pinsOf(useViewer.getState().pinned, useScene.getState().scene, pictureShown(useScene.getState()));

interface ViewFacts {
  readonly chosen: StageView | null;
  readonly scene: Scene | null;
  readonly picture: Picture | null;
  /** The workbench is open beside a lesson. */
  readonly tools: boolean;
  readonly many: boolean;
  readonly calls: boolean;
  readonly isBank: boolean;
}

function viewOf({ chosen, scene, picture, tools, many, calls, isBank }: ViewFacts): StageView {
  if (isFigure(picture) && chosen === null && !tools) return picture;
  if (isKeyPicture(picture) && (chosen === null || !tools)) return picture;
  if (chosen !== null && (chosen !== 'calls' || calls)) return chosen;
  const isAboutCalls =
    scene === null ? calls && !isBank : picture === 'program' && scene.challenge === null;
  if (isAboutCalls) return 'calls';
  return many ? 'weave' : 'ring';
}

export function useView(): StageView {
  const pinned = usePins();
  return viewOf({
    chosen: useViewer((viewer) => viewer.view),
    scene: useScene((state) => state.scene),
    picture: useScene(pictureShown),
    tools: useRoute((route) => route.tools === true),
    many: useModel((world) => areApart(world, pinned), [pinned]),
    calls: useHasCalls(),
    isBank: pinned.length > 0,
  });
}

/** The same, when a key or button is pressed. */
export const viewNow = (live: Live): StageView =>
  viewOf({
    chosen: useViewer.getState().view,
    scene: useScene.getState().scene,
    picture: pictureShown(useScene.getState()),
    tools: routeNow().tools === true,
    many: areApart(live.source.world, pinsNow()),
    calls: hasCalls(live),
    isBank: pinsNow().length > 0,
  });

/** There are several Regions, and pinned keys in more than one. */
function areApart(world: World, pinned: readonly Bytes[]): boolean {
  if (!hasManyRegions(world) || pinned.length === 0) return hasManyRegions(world);
  return new Set(pinned.map((key) => regionOfKey(world, key))).size > 1;
}

/** Views that show something else than the replicas, and so never the bank. */
export const isApart = (view: StageView | null): boolean =>
  view !== null && view !== 'ring' && view !== 'weave';

/** What the tab Keys opens: in a lesson about keys its own picture, and else all keys. */
export const mapViewNow = (): StageView | null =>
  isKeyPicture(pictureShown(useScene.getState())) ? null : 'map';

/** In All Regions, where no Region is chosen, the timeline and its legend are of all Regions. */
export function useOfAllRegions(): boolean {
  const view = useView();
  const chosen = useViewer((viewer) => viewer.region);
  return view === 'weave' && chosen === null;
}
