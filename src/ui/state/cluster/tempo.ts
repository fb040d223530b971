// What a picture leaves out while time runs fast: first heartbeats, then all messages.

import type { Micros } from '../../../tikv/ids.ts';
import { useSessionState } from './live.ts';

/** Virtual time for a second of the wall above which a heartbeat, and any message, is too quick to see. */
export const HEARTBEATS_FROM: Micros = 40_000;
export const TOO_FAST: Micros = 2_000_000;

export function useTempo() {
  const { playing, speed } = useSessionState();
  const rate = speed === 'max' ? Number.POSITIVE_INFINITY : speed;
  return {
    playing,
    rate,
    heartbeats: !playing || rate <= HEARTBEATS_FROM,
    messages: !playing || rate <= TOO_FAST,
  };
}
