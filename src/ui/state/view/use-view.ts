// Decides which picture the stage shows. Unless the user or a lesson has chosen one, it is the cluster, which follows its
// only Region until the first split, and all Regions after that.

import { useMemo } from 'react';
import { bytesOf, type Bytes } from '../../../base/bytes.ts';
import { NONE } from '../../../base/lists.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { hasManyRegions } from '../../../projections/topics/cluster/selectors.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import {
  familyOf,
  resolveView,
  replacesCluster,
  viewRowOf,
  type Picture,
  type ViewName,
} from '../../../projections/pictures/views/names.ts';
import { routeNow, useRoute } from '../../navigation/navigate.ts';
import { pictureShown, stepShown, useScene } from '../lesson/scene-store.ts';
import { type Live, usePacedModel, useShown } from '../cluster/live.ts';
import { regionShown } from '../cluster/world-queries.ts';
import { demoViewOf, useViewer } from '../selection/viewer-store.ts';
import { hasCalls, useHasCalls } from '../cluster/program.ts';
import { needsAllRegions, useNeedsAllRegions } from './regions-shown.ts';

/** Returns the Region that all views show. Use this in event handlers, which cannot call hooks. */
export const regionNow = ({ source }: Live): RegionId =>
  regionShown(source.world, useViewer.getState().region);

/**
 * Whether the cluster has several Regions. Until the first split, this is recomputed on every frame. Otherwise the
 * options for a single Region would still apply briefly after the split.
 */
export function useManyRegions(): boolean {
  const isThrottled = hasManyRegions(useShown().world);
  return usePacedModel(isThrottled, hasManyRegions, []);
}

function pinsOf(
  pinned: readonly Bytes[],
  scene: Scene | null,
  picture: Picture | null,
  stepKeys: readonly string[] | undefined,
): readonly Bytes[] {
  if (scene === null) return pinned;
  const keys = stepKeys ?? scene.cluster.accounts;
  return resolveView(picture).pins === 'given' ? keys.map(bytesOf) : NONE;
}

/** Returns the bank's accounts: the keys that the user has pinned, or the scene's accounts while a scene is open. */
export function usePins(): readonly Bytes[] {
  const pinned = useViewer((viewer) => viewer.pinned);
  const scene = useScene((state) => state.scene);
  const picture = useScene(pictureShown);
  const keys = useScene((state) => stepShown(state)?.keys);
  return useMemo(() => pinsOf(pinned, scene, picture, keys), [scene, pinned, picture, keys]);
}

/** Like `usePins`, but for event handlers. */
export function pinsNow(): readonly Bytes[] {
  const state = useScene.getState();
  const { pinned } = useViewer.getState();
  return pinsOf(pinned, state.scene, pictureShown(state), stepShown(state)?.keys);
}

interface ViewFacts {
  readonly chosen: ViewName | null;
  /** Whether `chosen` was set by a demo. A demo's view takes priority over any picture that a lesson asks for. */
  readonly isDemo: boolean;
  readonly scene: Scene | null;
  readonly picture: Picture | null;
  /** Whether the workbench is open beside a lesson. */
  readonly tools: boolean;
  /** Whether the cluster has several Regions or is under traffic, so that no column is open by default. */
  readonly many: boolean;
  /** Whether the Calls view is offered. */
  readonly calls: boolean;
  readonly isBank: boolean;
}

/**
 * Picks the view. `ring` and `weave` are stored names for the same grid: `ring` follows one Region and opens its column,
 * and `weave` follows all Regions.
 */
function viewOf(facts: ViewFacts): ViewName {
  const { chosen, isDemo, scene, picture, tools, many, calls, isBank } = facts;
  // `preset` is the view that the lesson's picture asks for. `isWhole` asks for `weave` even before the first split.
  const { view: preset, isWhole, isPlain, topic } = resolveView(picture);
  // The lesson's figure overrides a chosen cluster view, so that opening a Region's column cannot hide the next figure.
  const canOverride = chosen === null || (!isDemo && !isNonClusterView(chosen));
  // When the workbench opens beside a lesson, the cluster normally replaces the lesson's picture. A picture of keys stays,
  // because the workbench can show it in its Keys tab. So does a schedule, whose lesson has an idle cluster.
  const keepsPreset =
    familyOf(preset) === 'keys' || preset === 'schedule'
      ? chosen === null || (!tools && !isDemo)
      : canOverride && !tools;
  if (replacesCluster(preset) && keepsPreset) return preset;
  if (chosen !== null && (calls || !viewRowOf(chosen).needsProgram)) return chosen;
  const isAboutCalls =
    scene === null ? calls && !isBank : preset === 'calls' && scene.challenge === null;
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
    many: useNeedsAllRegions(),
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
  many: needsAllRegions(live.source.world),
  calls: hasCalls(live),
  isBank: pinsNow().length > 0,
});

/** Like `useView`, but for event handlers. */
export const viewNow = (live: Live): ViewName => viewOf(factsNow(live));

/**
 * Returns the view that the Cluster tab selects. This is usually null, which picks a view based on the number of Regions.
 * If that default would not show the cluster, the tab has to select a view explicitly.
 */
export function openedByClusterTab(live: Live): ViewName | null {
  const facts = { ...factsNow(live), chosen: null };
  if (!isNonClusterView(viewOf(facts))) return null;
  return facts.many ? 'weave' : 'ring';
}

/** Whether the view shows something other than the cluster's replicas. Such a view never shows the bank accounts. */
export const isNonClusterView = (view: ViewName | null): boolean => familyOf(view) !== 'cluster';

/** Returns the view that a tab selects. In a lesson about keys, the Keys tab returns to the lesson's own picture. */
export const openedByTab = (view: ViewName): ViewName | null =>
  familyOf(view) === 'keys' && familyOf(pictureShown(useScene.getState())) === 'keys' ? null : view;

/** Whether the timeline and its legend cover all Regions, as they do when the picture is not about a single Region. */
export function useCoversAllRegions(): boolean {
  const view = useView();
  const chosen = useViewer((viewer) => viewer.region);
  return view === 'steps' || (view === 'weave' && chosen === null);
}

/** Like `usePins`, but empty if the user has chosen a view other than the cluster. Those views do not use pins. */
export function usePinned(): readonly Bytes[] {
  const pinned = usePins();
  const isHidden = useViewer((viewer) => isNonClusterView(viewer.view));
  return isHidden ? NONE : pinned;
}
