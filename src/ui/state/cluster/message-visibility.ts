// Decides what the picture hides at high speeds: first heartbeats, then all messages.

import { OPENING_SPEED } from '../../../browser/protocol/pace.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { FOLLOWED_MAX } from './idle-delay.ts';
import { useSessionState } from './live.ts';

/** The speeds (virtual time per real second) above which heartbeats, and then all messages, are too fast to see. */
const HEARTBEATS_FROM: Micros = OPENING_SPEED;
const TOO_FAST: Micros = 2_000_000;

export function useMessageVisibility() {
  const { playing, speed } = useSessionState();
  const rate = speed === 'max' ? Number.POSITIVE_INFINITY : speed;
  return {
    playing,
    rate,
    heartbeats: !playing || rate <= HEARTBEATS_FROM,
    /** The entries of Requests are dots too, but fewer, so they can still be followed at a higher speed. */
    entries: rate <= FOLLOWED_MAX,
    messages: !playing || rate <= TOO_FAST,
  };
}
