// Lists the chapter openings and closings. Each chapter opens with a naive design that the student breaks, and closes by
// trying the same faults on TiKV.

import type { SceneSource } from '../../scenes/scene-format.ts';
import { GROWTH } from './growth.ts';
import { ISOLATION } from './isolation.ts';
import { LEADERS } from './leaders.ts';
import { LOG } from './log.ts';
import { MAJORITIES } from './majorities.ts';
import { REGIONS } from './regions.ts';
import { TRANSACTIONS } from './transactions.ts';

/** In chapter order, with each opening before its closing. */
export const OPENINGS: readonly SceneSource[] = [
  LEADERS,
  LOG,
  MAJORITIES,
  REGIONS,
  GROWTH,
  TRANSACTIONS,
  ISOLATION,
].flat();
