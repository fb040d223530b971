// The shared setup of the lessons on the ordered map: twelve keys written out of order.

export const ALL_ENDED = 'ops().every(o => o.ended)';

/** Holds once the leader has sent PD a heartbeat. PD cannot split the Region before that. */
export const PD_IS_READY = 'now > 3000 && quiet()';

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
