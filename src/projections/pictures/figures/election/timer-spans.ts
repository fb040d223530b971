// Adds each store's election timers to its roles, for the Election figure.

import type { JournalRecord } from '../../../../sim/record.ts';
import { microsOf } from '../../../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../../../tikv/ids.ts';
import { tunedValue } from '../../../../tikv/tuning.ts';
import { tuneBasis } from '../../../state/world.ts';
import type { RoleSpan } from '../../../topics/raft/roles.ts';
import { tunedBy } from '../../../topics/tune/tuning.ts';
import type { FigureRun } from '../kit/run.ts';
import { withRoles } from '../kit/with-roles.ts';

interface Interval {
  readonly from: Micros;
  to: Micros;
}

export interface TimerWait extends Interval {
  readonly kind: 'wait';
  /** The timeout's length, and when it expires unless it is reset. */
  length: Micros;
  deadline: Micros;
  end: 'running' | 'ran-out' | 'reset' | 'stopped';
  /** Whether a message from a leader started this wait. */
  readonly isStartedByLeader: boolean;
}

export type TimerSpan =
  | TimerWait
  /** A period of following a leader. `beats` are the times at which the leader's messages reset the election timer. */
  | (Interval & { readonly kind: 'follows'; readonly beats: Micros[] })
  | (Interval & { readonly kind: 'leads'; readonly term: number })
  | (Interval & { readonly kind: 'down' | 'paused' | 'asleep' });

/** Everything that a replica reported about its timer at one instant. One message often resets the timer twice. */
interface Moment {
  readonly at: Micros;
  /** The length of a tick until this moment. */
  readonly tick: Micros;
  /** The length of a tick from now on, if Tune changed it. */
  newTick?: Micros;
  timer?: { readonly length: Micros; readonly deadline: Micros; readonly isReset: boolean };
  /** The role that begins now. */
  span?: RoleSpan;
  isAsleep?: boolean;
  /** Whether an election reset the timer, rather than a leader's message. */
  isElection?: boolean;
  /** Whether the student changed the timer's length. */
  isSteered?: boolean;
}

const isOut = (span: RoleSpan | undefined): boolean =>
  span?.role === 'down' || span?.role === 'paused' || span?.role === 'none';

function tunedTimeoutOf(event: JournalRecord['event']): Micros | null {
  const tuning = event.type === 'command/given' ? tunedBy(event.command) : null;
  return tuning?.control === 'timeout' ? tuning.value : null;
}

function momentsOf(run: FigureRun, region: RegionId) {
  const { world, records } = run;
  const { first } = tuneBasis(world);
  const tickOf = (timeout: Micros): Micros =>
    timeout / first['raftstore.raft-election-timeout-ticks'];
  // The records may begin after the timeout was tuned.
  const isTunedHere = records.some(({ event }) => tunedTimeoutOf(event) !== null);
  let tick = tickOf(tunedValue(isTunedHere ? first : world.settings, 'timeout'));
  const all = new Map<NodeId, Moment[]>();
  const firstTicks = new Map<NodeId, Micros>();
  const momentAt = (store: NodeId, at: Micros): Moment => {
    const moments = all.get(store) ?? [];
    const last = moments.at(-1);
    if (last?.at === at && !isOut(last.span)) return last;
    const moment = { at, tick };
    all.set(store, moments);
    moments.push(moment);
    return moment;
  };
  for (const change of withRoles(run, region)) {
    if ('role' in change) {
      momentAt(change.store, change.at).span = change;
      continue;
    }
    const { at, id, event } = change;
    switch (event.type) {
      case 'raftstore/store-started':
        firstTicks.set(id.node, at + event.firstTickIn);
        break;
      case 'command/given': {
        const { command } = event;
        if (command.type === 'set-timer' && command.region === region)
          for (const [store] of command.timers) momentAt(store, at).isSteered = true;
        const timeout = tunedTimeoutOf(event);
        const newTick = timeout === null ? tick : tickOf(timeout);
        if (newTick === tick) break;
        for (const store of firstTicks.keys()) firstTicks.set(store, at);
        for (const store of all.keys()) momentAt(store, at).newTick = newTick;
        tick = newTick;
        break;
      }
      case 'raft/timeout-set': {
        const { randomizedElectionTimeout: ticks, electionElapsed: elapsed } = event;
        const phase = firstTicks.get(id.node) ?? world.nodes[id.node]?.tickAt ?? at;
        // A timer fires on one of the store's ticks, so its bar can be up to a tick shorter than its timeout.
        const deadline =
          phase + (Math.floor((at - phase) / tick) + Math.max(1, ticks - elapsed)) * tick;
        momentAt(id.node, at).timer = { length: ticks * tick, deadline, isReset: elapsed === 0 };
        break;
      }
      case 'raft/became-follower':
        momentAt(id.node, at).isElection = event.leader === 0;
        break;
      case 'raft/voted':
        if (event.granted && !event.pre) momentAt(id.node, at).isElection = true;
        break;
      case 'raftstore/hibernated':
      case 'raftstore/woken':
        momentAt(id.node, at).isAsleep = event.type === 'raftstore/hibernated';
        break;
      default:
    }
  }
  return all;
}

interface Timing {
  readonly now: Micros;
  /** A follower that hears from its leader at least every this many ticks counts as following, not waiting. */
  readonly gapTicks: number;
}

/** Keeps the ticks that a wait has counted, and gives the rest their new length. */
function rescale(wait: TimerWait, { at, tick }: Moment, newTick: Micros): void {
  wait.deadline = at + Math.max(1, Math.ceil((wait.deadline - at) / tick)) * newTick;
  wait.length = (wait.length / tick) * newTick;
}

/** Ends the newest wait at `at`, and merges it into the store's `follows` span. */
function mergeIntoFollowing(spans: TimerSpan[], wait: TimerWait, at: Micros): void {
  spans.pop();
  const before = spans.at(-1);
  if (before?.kind === 'follows' && before.to === wait.from) {
    before.beats.push(wait.from);
    before.to = at;
  } else spans.push({ kind: 'follows', from: wait.from, to: at, beats: [wait.from] });
}

/** Turns moments into spans. Each moment either leaves the current span open, or ends it and may begin the next. */
function spansFrom(moments: readonly Moment[], { now, gapTicks }: Timing): TimerSpan[] {
  const spans: TimerSpan[] = [];
  let currentSpan = null as TimerSpan | null;
  let role: RoleSpan['role'] = 'none';
  let term = 0;
  let isAsleep = false;
  for (const moment of moments) {
    const { at, tick, timer, span } = moment;
    const previousRole: RoleSpan['role'] = role;
    if (span !== undefined) ({ role, term } = span);
    isAsleep = role !== 'down' && role !== 'none' && (moment.isAsleep ?? isAsleep);
    const wait: TimerWait | null = currentSpan?.kind === 'wait' ? currentSpan : null;
    if (wait !== null && moment.newTick !== undefined) rescale(wait, moment, moment.newTick);
    const hasCampaigned = span?.role === 'pre-candidate' || span?.role === 'candidate';
    const passedPreVote = previousRole === 'pre-candidate' && role === 'candidate';
    const isSteered = span === undefined && (moment.isSteered ?? timer?.isReset === false);
    let next: TimerSpan | null = null;
    if (role === 'down' || role === 'paused') next = { kind: role, from: at, to: now };
    else if (isAsleep) next = { kind: 'asleep', from: at, to: now };
    else if (role === 'leader') next = { kind: 'leads', from: at, to: now, term };
    else if (timer === undefined || role === 'none') {
      if (wait !== null && role !== 'none') continue;
    } else if (wait !== null && (isSteered || passedPreVote)) {
      wait.length = timer.length;
      wait.deadline = timer.deadline;
      continue;
    } else {
      const { length, deadline } = timer;
      const isStartedByLeader = role === 'follower' && moment.isElection !== true && !isSteered;
      next = {
        kind: 'wait',
        from: at,
        to: now,
        length,
        deadline,
        end: 'running',
        isStartedByLeader,
      };
    }
    if (wait === null && next?.kind === currentSpan?.kind) continue;
    if (currentSpan !== null) currentSpan.to = at;
    if (wait !== null) {
      const hasRunOut = hasCampaigned && at >= wait.deadline - tick / 2;
      wait.end = hasRunOut ? 'ran-out' : next?.kind === 'wait' ? 'reset' : 'stopped';
      const isHeartbeat = wait.isStartedByLeader && next?.kind === 'wait' && next.isStartedByLeader;
      if (isHeartbeat && at - wait.from <= gapTicks * tick) mergeIntoFollowing(spans, wait, at);
      // If a candidate loses its election immediately, extend the wait that it began as a candidate.
      else if (
        previousRole !== 'follower' &&
        next?.kind === 'wait' &&
        !next.isStartedByLeader &&
        !hasCampaigned
      )
        if (at - wait.from <= 2 * tick) next = { ...next, from: spans.pop()?.from ?? at };
    }
    if (next !== null) spans.push(next);
    currentSpan = next;
  }
  return spans;
}

/** Returns each store's spans, oldest first. `hasLeaderContact` says whether a running leader can reach a store now. */
export function timerSpans(
  run: FigureRun,
  region: RegionId,
  hasLeaderContact: (store: NodeId) => boolean,
): Map<NodeId, TimerSpan[]> {
  const { now, world } = run;
  const tick = microsOf(world.settings['raftstore.raft-base-tick-interval']);
  const gapTicks = 2 * world.settings['raftstore.raft-heartbeat-ticks'];
  return new Map(
    [...momentsOf(run, region)].map(([store, moments]) => {
      const spans = spansFrom(moments, { now, gapTicks });
      const last = spans.at(-1);
      const isFresh =
        last?.kind === 'wait' && last.isStartedByLeader && now - last.from <= gapTicks * tick;
      if (isFresh && last.end === 'running' && hasLeaderContact(store))
        mergeIntoFollowing(spans, last, now);
      return [store, spans];
    }),
  );
}
