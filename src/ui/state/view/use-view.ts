// Which picture the stage shows: what the viewer has chosen, or else the only Region, and from the first split on the whole cluster.

import { useMemo } from 'react';
import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { hasManyRegions } from '../../../projections/topics/cluster/questions.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import {
  familyOf,
  named,
  replacesCluster,
  rowOf,
  type Picture,
  type ViewName,
} from '../../../projections/pictures/views/names.ts';
import { routeNow, useRoute } from '../../navigation/navigate.ts';
import { pictureShown, useScene } from '../lesson/scene-store.ts';
import { type Live, usePacedModel, useShown } from '../cluster/live.ts';
import { regionShown } from '../cluster/readings.ts';
import { demoViewOf, useViewer } from '../selection/viewer-store.ts';
import { hasCalls, useHasCalls } from '../cluster/program.ts';
import { needsColumns, useNeedsColumns } from './regions-shown.ts';

/** When a key or button is pressed: the Region that all views look at. */
export const regionNow = ({ source }: Live): RegionId =>
  regionShown(source.world, useViewer.getState().region);

/** The first split must be noticed in the frame that draws it. Otherwise the picture of one Region would lose half of its keys. */
export function useManyRegions(): boolean {
  const isCalm = hasManyRegions(useShown().world);
  return usePacedModel(isCalm, hasManyRegions, []);
}

const NONE: readonly Bytes[] = [];

function pinsOf(
  pinned: readonly Bytes[],
  scene: Scene | null,
  picture: Picture | null,
): readonly Bytes[] {
  if (scene === null) return pinned;
  return named(picture).pins === 'given' ? scene.cluster.accounts.map(bytesOf) : NONE;
}

/** The bank's accounts: what the viewer has pinned, or in a scene its own. */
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
  readonly chosen: ViewName | null;
  /** A demo's choice also replaces a lesson's picture of keys. */
  readonly isDemo: boolean;
  readonly scene: Scene | null;
  readonly picture: Picture | null;
  /** The workbench is open beside a lesson. */
  readonly tools: boolean;
  /** Several Regions or traffic need the whole cluster. */
  readonly many: boolean;
  readonly calls: boolean;
  readonly isBank: boolean;
}

function viewOf(facts: ViewFacts): ViewName {
  const { chosen, isDemo, scene, picture, tools, many, calls, isBank } = facts;
  const { view: own, isWhole, isPlain, topic } = named(picture);
  // A Region that was opened in one step must not hide the figure of the next.
  const yields = chosen === null || (!isDemo && !isApart(chosen));
  // The workbench has a tab for the pictures of keys. Beside a lesson with any other picture, it opens on the cluster.
  const keepsOwn =
    familyOf(own) === 'keys' ? chosen === null || (!tools && !isDemo) : yields && !tools;
  if (replacesCluster(own) && keepsOwn) return own;
  if (chosen !== null && (calls || !rowOf(chosen).needsProgram)) return chosen;
  const isAboutCalls =
    scene === null ? calls && !isBank : own === 'calls' && scene.challenge === null;
  if (isAboutCalls) return 'calls';
  if (isPlain && !topic && !tools) return 'ring';
  return many || isWhole ? 'weave' : 'ring';
}

export function useView(): ViewName {
  const pinned = usePins();
  return viewOf({
    chosen: useViewer((viewer) => viewer.view),
    isDemo: useViewer(demoViewOf) !== null,
    scene: useScene((state) => state.scene),
    picture: useScene(pictureShown),
    tools: useRoute((route) => route.tools === true),
    many: useNeedsColumns(),
    calls: useHasCalls(),
    isBank: pinned.length > 0,
  });
}

const factsNow = (live: Live): ViewFacts => ({
  chosen: useViewer.getState().view,
  isDemo: demoViewOf(useViewer.getState()) !== null,
  scene: useScene.getState().scene,
  picture: pictureShown(useScene.getState()),
  tools: routeNow().tools === true,
  many: needsColumns(live.source.world),
  calls: hasCalls(live),
  isBank: pinsNow().length > 0,
});

/** The same as `useView`, when a key or button is pressed. */
export const viewNow = (live: Live): ViewName => viewOf(factsNow(live));

/** The tab Cluster leaves the depth to the number of Regions. It names one only where another view would open otherwise. */
export function openedByClusterTab(live: Live): ViewName | null {
  const facts = { ...factsNow(live), chosen: null };
  if (!isApart(viewOf(facts))) return null;
  return facts.many ? 'weave' : 'ring';
}

/** Views that show something else than the replicas, and so never the bank. */
export const isApart = (view: ViewName | null): boolean => familyOf(view) !== 'cluster';

/** In a lesson about keys, the tab Keys returns to the lesson's own picture. */
export const openedByTab = (view: ViewName): ViewName | null =>
  familyOf(view) === 'keys' && familyOf(pictureShown(useScene.getState())) === 'keys' ? null : view;

/** While the whole cluster is shown and no Region is chosen, the timeline and its legend are of all Regions. */
export function useOfAllRegions(): boolean {
  const view = useView();
  const chosen = useViewer((viewer) => viewer.region);
  return view === 'weave' && chosen === null;
}

/** None where something else is shown: other views have every key or none. A scene has accounts of its own. */
export function usePinned(): readonly Bytes[] {
  const pinned = usePins();
  const apart = useViewer((viewer) => isApart(viewer.view));
  return apart ? NONE : pinned;
}
