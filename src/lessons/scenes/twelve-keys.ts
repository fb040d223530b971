// The shared setup of the lessons on the ordered map: twelve keys written out of order, and four Regions.

import type { StepSource } from '../../scenes/scene-format.ts';

export const ALL_ENDED = 'ops().every(o => o.ended)';

/** Holds once the leader has sent PD a heartbeat. PD cannot split the Region before that. */
export const PD_IS_READY = 'now > 3000 && quiet()';

export const FOUR_REGIONS: Omit<StepSource, 'say'> = {
  id: 'regions',
  do: ['operator add split-region r1 --keys eve --keys joe --keys pam'],
  until: 'regions().length == 4 && quiet()',
  within: '5s',
};

export const PUT_JOE = 'put joe 30';

export const PUT_THE_OTHERS: readonly string[] = [
  'put tom 80',
  'put ann 100',
  'put eve 55',
  'put zoe 15',
  'put bob 70',
  'put max 90',
  'put gus 20',
  'put pam 60',
  'put dan 45',
  'put kim 25',
  'put ivy 10',
];
