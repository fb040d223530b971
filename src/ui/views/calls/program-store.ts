// Holds the log of external programs' calls, and the call that the user has selected.

import { useEffect } from 'react';
import { create } from 'zustand';
import {
  hasProblem,
  callDuration,
  type ApiCall,
  type CallRequest,
} from '../../../projections/topics/programs/call.ts';
import { CallLog } from '../../../projections/topics/programs/program-calls.ts';
import type { ProgramRpc } from '../../../projections/state/program.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isTimeRunning } from '../../actions/playground.ts';
import { useLive, type Live } from '../../state/cluster/live.ts';
import type { WorldSource } from '../../state/cluster/world-source.ts';
import { throttled } from '../../clock/timers.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { greatest } from 'd3';

/** A selected call, one of a call's requests, or a request that is not part of any call. */
export interface CallSelection {
  readonly call: ApiCall | null;
  readonly request: CallRequest | null;
  /** The row's key in the list. */
  readonly row: string;
}

export const useCallSelection = create<{ readonly chosen: CallSelection | null }>()(() => ({
  chosen: null,
}));

export const clearCallSelection = (): void => useCallSelection.setState({ chosen: null });

const logs = new WeakMap<WorldSource, CallLog>();

/** The log keeps recording while its screen is closed, so that it misses no calls. */
function logOf({ session, source }: Live): CallLog {
  const known = logs.get(source);
  if (known !== undefined) return known;
  let log = new CallLog();
  logs.set(source, log);
  const records = (batch: ReturnType<Live['session']['kept']>): void => {
    log.setLatency(microsOf(source.live.settings['network.latency']));
    for (const record of batch) log.take(record);
  };
  const reset = (): void => {
    log = new CallLog();
    logs.set(source, log);
    // Deferred, because the first call happens during a React render.
    queueMicrotask(clearCallSelection);
  };
  const rewind = (): void => {
    reset();
    records(session.kept());
  };
  session.onRecords({ reset, rewind, records });
  return log;
}

/** Records calls whichever screen is open, so that none are lost when old journal records are dropped. */
export function CallKeeper(): null {
  logOf(useLive());
  return null;
}

/** The list changes at most this often, however busy the program is. */
const REFRESH_MS = 250;
/** The refresh interval while a tab catches up. It is long because redrawing rows costs more than replaying calls. */
const CATCHING_UP_MS = 4000;

const useLogFingerprint = create<{ readonly seen: string }>()(() => ({ seen: '' }));
/** All readers of the log share one timer, so that the explanation and the list show the same moment. */
const watch = { readers: 0, stop: (): void => undefined };

function watchLog(live: Live): () => void {
  const { session, source } = live;
  let refreshedMs = wallClock.now();
  const refresh = (): void => {
    const isCatchingUp = session.rushes() && source.looking === null;
    if (isCatchingUp && wallClock.now() - refreshedMs < CATCHING_UP_MS) return scheduleRefresh();
    refreshedMs = wallClock.now();
    const isWaiting = (source.live.program?.open.length ?? 0) > 0;
    const isBusy = isBusyAt(logOf(live), source.liveAt());
    const seen = `${source.history} ${logOf(live).version} ${isBusy} ${isWaiting && source.liveAt()}`;
    if (seen !== useLogFingerprint.getState().seen) useLogFingerprint.setState({ seen });
  };
  const throttledRefresh = throttled(refresh);
  const scheduleRefresh = (): void => throttledRefresh.request(REFRESH_MS);
  const unsubscribe = source.subscribe(scheduleRefresh);
  scheduleRefresh();
  return () => {
    unsubscribe();
    throttledRefresh.cancel();
  };
}

/** Re-renders when the log changes, and while a request is waiting for its response. */
export function useCallLog(): CallLog {
  const live = useLive();
  useLogFingerprint();
  useEffect(() => {
    // Watch the cluster of the most recently mounted component, because a lesson has a cluster of its own.
    watch.stop();
    watch.stop = watchLog(live);
    watch.readers += 1;
    return () => {
      watch.readers -= 1;
      if (watch.readers === 0) watch.stop();
    };
  }, [live]);
  return logOf(live);
}

/** A program counts as busy at this many calls per second, which is too many to follow. */
const BUSY_CALLS = 20;

export const isBusyAt = ({ items }: CallLog, now: Micros): boolean =>
  (items.at(-BUSY_CALLS)?.at ?? -Infinity) > now - 1_000_000;

const callsOf = ({ items }: CallLog): ApiCall[] => items.filter((item) => item.type === 'call');

const slowestOf = (calls: readonly ApiCall[], now: Micros): ApiCall | null =>
  greatest(calls, (call) => callDuration(call, now)) ?? null;

export const slowestCall = (log: CallLog, now: Micros): ApiCall | null =>
  slowestOf(callsOf(log), now);

/** The call to explain while nothing is selected: a recent problem, or else the newest commit or call. */
export function notableCall(log: CallLog, now: Micros): ApiCall | null {
  const recent = callsOf(log).slice(-12);
  const commit = recent.slice(-3).findLast(({ name }) => name === 'commit');
  return slowestOf(recent.filter(hasProblem), now) ?? commit ?? recent.at(-1) ?? null;
}

/**
 * The time to show for a request: a moment when its response is in flight or, if there is no response, when the request
 * itself is in flight.
 */
function momentOf({ sentAt, endedAt, answer }: ProgramRpc, { live }: WorldSource): Micros {
  const halfway = microsOf(live.settings['network.latency']) / 2;
  if (answer === null || endedAt === null) return sentAt + halfway;
  return Math.max(sentAt, endedAt - halfway);
}

/** Selects a row and jumps to its time, if the records for that time are still retained. */
export function selectCallRow({ session, source }: Live, chosen: CallSelection, at?: Micros): void {
  useCallSelection.setState({ chosen });
  const exchange = (chosen.request ?? mainRequest(chosen.call))?.exchange;
  const moment = at ?? (exchange === undefined ? null : momentOf(exchange, source));
  const { lookBack } = source;
  if (moment === null || moment < lookBack.begins()) lookBack.backToNow();
  else if (moment < source.liveAt() || !isTimeRunning(session.state())) lookBack.to(moment);
  // This tab has not reached the moment yet. Hold the view at the newest record, or the moment would go by unseen.
  else lookBack.toRecord(source.live.records - 1);
}

/** The first retried request or, failing that, the first that does the call's real work (not a lookup, for example). */
const mainRequest = (call: ApiCall | null): CallRequest | undefined =>
  call?.requests.find(({ isRetried }) => isRetried) ??
  call?.requests.find(({ part }) => part === 'call') ??
  call?.requests[0];

export const chooseCall = (live: Live, call: ApiCall): void =>
  selectCallRow(live, { call, request: null, row: `${call.id}` });

/** How long a replay shows each request and each wait between requests, in milliseconds. */
const REQUEST_MS = 2500;
const WAIT_MS = 500;
const REPLAY_MS_MAX = 20_000;

/** Replays a call in slow motion, compressing its waits, as a backoff can be a thousand times longer than a request. */
export function replaySlowly({ source }: Live, call: ApiCall): void {
  useCallSelection.setState({ chosen: { call, request: null, row: `${call.id}` } });
  const to = call.at + callDuration(call, source.liveAt());
  const spans = call.requests.map(
    ({ exchange }) => [exchange.sentAt, exchange.endedAt ?? to] as const,
  );
  const edges = [...spans.flat(), to].toSorted((a, b) => a - b);
  const speedup = Math.max(1, (spans.length * (REQUEST_MS + WAIT_MS)) / REPLAY_MS_MAX);
  const parts = edges.map((edge, i) => {
    const from = edges[i - 1] ?? call.at;
    const isInFlight = spans.some(([sent, ended]) => sent <= from && from < ended);
    return { from, to: edge, wallMs: (isInFlight ? REQUEST_MS : WAIT_MS) / speedup };
  });
  source.lookBack.replay({ from: call.at, to, parts });
}
