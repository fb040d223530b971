// Lists the operator challenges, from routine maintenance to last-resort recovery.

import type { SceneSource } from '../../scenes/scene-format.ts';
import { emptyRegions } from './empty-regions.ts';
import { fullDisk } from './full-disk.ts';
import { loseAZone } from './lose-a-zone.ts';
import { lostMajority } from './lost-majority.ts';
import { replaceStore } from './replace-store.ts';
import { rollingRestart } from './rolling-restart.ts';
import { scaleIn } from './scale-in.ts';
import { slowDisk } from './slow-disk.ts';

export const OPERATIONS: readonly SceneSource[] = [
  rollingRestart,
  scaleIn,
  replaceStore,
  slowDisk,
  fullDisk,
  loseAZone,
  emptyRegions,
  lostMajority,
];
