// What Now says at the moment on the screen, in the voice of the scene that is playing.

import { narrate, type Narration } from '../../projections/events/narrate.ts';
import { useModel } from '../world/live.ts';
import { useScene } from '../world/scene-store.ts';
import { voiceAt } from '../world/scene-voice.ts';
import { useBrokenInvariants } from './use-violations.ts';

export function useNarration(): Narration {
  const broken = useBrokenInvariants();
  const scene = useScene();
  return useModel(
    (world, now) => narrate(world, now, broken, (at) => voiceAt(scene, at)),
    [broken, scene],
  );
}
