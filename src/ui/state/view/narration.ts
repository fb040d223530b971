// Caches the narrator's output, so that it runs only once per moment however many components show it.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { equalPlain } from '../../../base/plain.ts';
import { languageNow } from '../../../language/translate.ts';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { useModel } from '../cluster/live.ts';
import { useScene, type SceneState } from '../lesson/scene-store.ts';

const useNarratorStore = create(() => ({ withTraffic: narrate }));

export async function loadTraffic(): Promise<void> {
  const { narrateTraffic } = await import('../../../projections/explanations/narrator/traffic.ts');
  useNarratorStore.setState({ withTraffic: narrateTraffic });
}

const hasTraffic = (world: World): boolean => world.traffic.lastLoad !== null;

/** Returns the narrator to use. Challenges get no traffic narration, because it would give away the bottleneck. */
const narratorFor = ({ scene }: SceneState): typeof narrate =>
  scene?.challenge ? narrate : useNarratorStore.getState().withTraffic;

/** Loads the traffic narration when it is needed. Callers of `narration` must use the result as a dependency. */
export function useNarratorVersion(): unknown {
  const isNeeded = useModel(hasTraffic);
  useLayoutEffect(() => void (isNeeded && loadTraffic()), [isNeeded]);
  useNarratorStore();
  return useScene(narratorFor);
}

const cache = new WeakMap<
  World,
  { inputs: unknown; language: unknown; narrator: unknown; narration: Narration }
>();

export function narration(
  world: World,
  at: Micros,
  broken: readonly BrokenInvariant[] = [],
): Narration {
  const inputs = [world.records, at, broken];
  const language = languageNow();
  const narrator = narratorFor(useScene.getState());
  const last = cache.get(world);
  if (last?.language === language && last.narrator === narrator && equalPlain(last.inputs, inputs))
    return last.narration;
  const result = narrator(world, at, broken);
  cache.set(world, { inputs, language, narrator, narration: result });
  return result;
}
