// Words the cluster's present state as the page's headline does.

import type { Wording } from '../../projections/explanations/narrator/narration.ts';
import { narrateTraffic } from '../../projections/explanations/narrator/traffic.ts';
import type { LabCore } from '../core/lab-core.ts';

export function headlineOf({ world, conductor }: LabCore): Wording {
  const { what, then } = narrateTraffic(world, conductor.now, []);
  return { what, then };
}
