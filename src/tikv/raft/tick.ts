// Advances a peer's logical clock. Ticks make followers and candidates start elections, and make leaders send
// heartbeats and check their quorum.

import { holds } from '../rules/decide.ts';
import { electionTimeout } from './election-rules.ts';
import { newMessage } from './message.ts';
import { abortTransfer, restartElectionTimer, type Raft } from './raft.ts';
import { step } from './step.ts';

/** Advances the clock by one tick. Returns true if a timer fired, in which case the host probably has work to do. */
export function tick(raft: Raft): boolean {
  return raft.role === 'Leader' ? tickHeartbeat(raft) : tickElection(raft);
}

/** Returns how many ticks can pass without any timer firing. */
export function ticksBeforeTimeout(raft: Raft): number {
  const { settings, electionElapsed, heartbeatElapsed } = raft;
  const left =
    raft.role === 'Leader'
      ? Math.min(settings.electionTick - electionElapsed, settings.heartbeatTick - heartbeatElapsed)
      : raft.randomizedElectionTimeout - electionElapsed;
  return Math.max(0, left - 1);
}

/**
 * Advances the clock by several ticks at once. No timer is checked, so `count` must not exceed `ticksBeforeTimeout`.
 */
export function countTicks(raft: Raft, count: number): void {
  raft.electionElapsed += count;
  if (raft.role === 'Leader') raft.heartbeatElapsed += count;
}

function tickElection(raft: Raft): boolean {
  raft.electionElapsed++;
  const { electionElapsed, randomizedElectionTimeout, broken } = raft;
  const timedOut = holds(electionTimeout, { electionElapsed, randomizedElectionTimeout }, broken);
  if (!timedOut || !raft.promotable) return false;
  restartElectionTimer(raft);
  step(raft, newMessage('MsgHup', raft.id));
  return true;
}

function tickHeartbeat(raft: Raft): boolean {
  raft.heartbeatElapsed++;
  raft.electionElapsed++;
  let busy = false;
  if (raft.electionElapsed >= raft.settings.electionTick) {
    restartElectionTimer(raft);
    if (raft.checkQuorum) {
      busy = true;
      step(raft, newMessage('MsgCheckQuorum', raft.id));
    }
    if (raft.role === 'Leader') abortTransfer(raft, 'timed-out');
  }
  if (raft.role !== 'Leader') return busy;
  if (raft.heartbeatElapsed >= raft.settings.heartbeatTick) {
    raft.heartbeatElapsed = 0;
    busy = true;
    step(raft, newMessage('MsgBeat', raft.id));
  }
  return busy;
}
