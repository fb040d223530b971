// Works out what follows from the values of Tune's controls. The panel, the narrator and Why all judge by these.

import type { Micros } from '../../../tikv/ids.ts';
import type { TuneControl } from './tuning.ts';

export type TunedValues = Readonly<Record<TuneControl, number>>;
export type Timing = Pick<TunedValues, 'delay' | 'timeout'>;

/** How many of a Region's replicas can fail while the rest are still a majority. */
export const failuresSurvived = (replicas: number): number => Math.floor((replicas - 1) / 2);

export const roundTripOf = ({ delay }: Timing): Micros => 2 * delay;

/** Whether a leader's election timeout runs out before the typical answer to its heartbeat can arrive. */
export const topplesLeaders = (timing: Timing): boolean => timing.timeout < roundTripOf(timing);
