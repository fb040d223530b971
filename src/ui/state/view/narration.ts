// Caches the narrator's output, so that it runs only once per moment however many components show it.

import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { equalPlain } from '../../../base/plain.ts';
import { languageNow } from '../../../language/translate.ts';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import type { Told } from '../../../projections/explanations/narrator/told.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { fetchLater } from '../../components/later.ts';
import { useModel } from '../cluster/live.ts';
import { useScene, type SceneState } from '../lesson/scene-store.ts';

const useCode = create(() => ({ withTraffic: narrate }));

export const loadTraffic = fetchLater(async () => {
  const { narrateTraffic } = await import('../../../projections/explanations/narrator/traffic.ts');
  useCode.setState({ withTraffic: narrateTraffic });
});

const hasTraffic = (world: World): boolean => world.traffic.lastLoad !== null;

/** In a challenge, finding the bottleneck is the learner's task. */
const speakerIn = ({ scene }: SceneState): typeof narrate =>
  scene?.challenge ? narrate : useCode.getState().withTraffic;

/** Loads the traffic narration when it is needed. Callers of `narration` must use the result as a dependency. */
export function useSpeaker(): unknown {
  const isNeeded = useModel(hasTraffic);
  useLayoutEffect(() => void (isNeeded && loadTraffic()), [isNeeded]);
  useCode();
  return useScene(speakerIn);
}

const kept = new WeakMap<
  World,
  { asked: unknown; language: unknown; speaker: unknown; told: Told }
>();

export function narration(world: World, at: Micros, broken: readonly BrokenInvariant[] = []): Told {
  const asked = [world.records, at, broken];
  const language = languageNow();
  const speaker = speakerIn(useScene.getState());
  const last = kept.get(world);
  if (last?.language === language && last.speaker === speaker && equalPlain(last.asked, asked))
    return last.told;
  const told = speaker(world, at, broken);
  kept.set(world, { asked, language, speaker, told });
  return told;
}
