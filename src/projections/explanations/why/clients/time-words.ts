// Describes where an operation's time went, using only its trace and without searching for causes.

import { t } from '../../../../language/translate.ts';
import { zoneIn, zoneTiming } from '../../../../sim/geography.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { counted, duration, listed, nodeName, timeTaken } from '../../../state/format.ts';
import { callsIn, leavesOf, partsOf } from '../../../topics/trace/parts.ts';
import { lengthOf, timeOf } from '../../../topics/trace/spans.ts';
import type { Trace } from '../../../topics/trace/trace.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import type { TracedOp } from '../waits/delays.ts';
import { withZonesAt } from '../causes/past-zones.ts';
import { servingsOf } from './servers.ts';

/** Returns a clause such as `It took 0.73 s, nearly all on the network`. */
export function shareWords(trace: Trace): string {
  const total = lengthOf(trace);
  const time = timeTaken(total);
  const took =
    trace.end === 'open'
      ? t('It has taken {time} so far', { time })
      : t('It took {time}', { time });
  const [largest] = partsOf(trace).toSorted((a, b) => b.time - a.time);
  if (largest === undefined || 2 * largest.time <= total) return took;
  const share = largest.time === total ? 'all' : 10 * largest.time >= 9 * total ? 'nearly' : 'most';
  return t(
    '{took}, {share, select, all {all} nearly {nearly all} other {mostly}} {cost, select, network {on the network} disk {on disks} cpu {on processors} idle {between its requests} conflict {in discarded attempts} other {{part}}}',
    { took, share, cost: largest.cost, part: largest.label },
  );
}

/** Says where most of the time went, if the blamed wait took less than a third and would mislead as the whole answer. */
export function largerShareWords(trace: Trace, wait: Micros): string | null {
  const total = lengthOf(trace);
  if (3 * wait >= total) return null;
  return partsOf(trace).some(({ time }) => 2 * time > total)
    ? asSentence(shareWords(trace))
    : t('It took {time}, spread over several things.', { time: timeTaken(total) });
}

/** Reports the time spent on cross-zone messages, excluding any that took longer than the distance accounts for. */
export function distanceWords(query: Query, trace: Trace): string[] {
  const crossings = leavesOf(trace).flatMap(({ kind, from, to, nodes, n }) => {
    // Skip `wait` spans but keep the messages inside them, because those messages still travel between zones.
    if (kind === 'wait' || nodes.length < 2) return [];
    const { geography } = withZonesAt(query, from, n);
    const [a, b = null] = nodes.flatMap((node) => zoneIn(geography, node) ?? []).toSorted();
    if (a === undefined || a === b) return [];
    const { latency = 0, jitter = 0 } = zoneTiming(geography, a, b) ?? {};
    return to - from <= latency + jitter ? { from, to, zones: b === null ? [a] : [a, b] } : [];
  });
  const zones = [...new Set(crossings.flatMap((each) => each.zones))].toSorted();
  const time = duration(timeOf(crossings));
  if (zones.length === 0) return [];
  return crossings.some((each) => each.zones.length === 1)
    ? [t('Distance alone cost {time}.', { time })]
    : [t('Distance alone cost {time}, between zones {zones}.', { time, zones: listed(zones) })];
}

/**
 * Describes how many round trips the client made, and how many were due to a stale Region cache. Each redirect is
 * followed by at most one lookup, which also counts as wasted.
 */
export function roundTripWords(trace: Trace): string[] {
  const calls = callsIn(trace);
  if (calls.length < 2 || trace.end !== 'ended') return [];
  const wasted = calls.filter(
    ({ kind }, i) => kind === 'failed' || (kind === 'lookup' && calls[i - 1]?.kind === 'failed'),
  ).length;
  const client = nodeName(trace.client);
  const count = counted(calls.length);
  const trips = t('{client} made {count} round trips in a row.', { client, count });
  const errors = calls.flatMap(({ facts }) => facts.hidden ?? facts.error ?? []);
  if (wasted === 0 || !errors.every((error) => CACHE_ERRORS.has(error))) return [trips];
  const words = t(
    '{count, plural, =1 {One was} =2 {Two were} other {# were}} needed only because its map of Regions was out of date.',
    { count: wasted },
  );
  return [trips, words];
}

const CACHE_ERRORS = new Set(['EpochNotMatch', 'NotLeader', 'KeyNotInRegion', 'RegionNotFound']);

export const hasReplicated = ({ trace }: TracedOp): boolean =>
  leavesOf(trace).some(({ facts }) => facts.index !== undefined);

/** Describes an operation that had no delays. Returns null if it made several store calls, or if any call failed. */
export function undelayedWords(query: Query, traced: TracedOp): string | null {
  const { ended, calls } = traced;
  const client = nodeName(traced.client);
  if (calls.some(({ kind }) => kind === 'failed')) return null;
  if (ended === null)
    return t('Nothing has gone wrong so far: {client} is waiting for an answer', { client });
  const [only, ...more] = calls.filter(
    ({ facts, kind }) => facts.region !== undefined && kind !== 'lookup',
  );
  if (only === undefined)
    return calls.length === 0
      ? t('Nothing went wrong: {client} needed no other node for this', { client })
      : t('Nothing went wrong: {client} only had to ask PD', { client });
  if (more.length > 0 || only.children.some(({ isDeciding }) => !isDeciding)) return null;
  const store = nodeName(only.nodes[1] ?? '');
  if (hasReplicated(traced))
    return t('Nothing went wrong: {store} had to get it onto a majority of the disks', { store });
  const way = servingsOf(query, traced).at(-1)?.way;
  if (way === undefined) return null;
  return t(
    'Nothing went wrong: {store} {way, select, stale {answered alone, from its own data} local {answered at once, under its lease} confirmed {had to confirm that it is still the leader} other {had to ask its leader how far to apply}}',
    { store, way },
  );
}
