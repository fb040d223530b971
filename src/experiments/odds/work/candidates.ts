// Lists a run's named outcomes whose odds can be measured: its operations, elections and invariant violations.

import type { World } from '../../../projections/state/world.ts';
import { earlierMark } from '../../../projections/topics/commands/command-words.ts';
import { InvariantMonitor } from '../../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { TimedOutcome, FailedOpOutcome, SplitVoteOutcome } from './outcome.ts';
import { voteWatcher, type OutcomeWatcher } from './outcome-watchers.ts';
import {
  BEFORE_BOOT,
  BEFORE_REGION,
  electorateAfter,
  reachAfter,
  regionIdIn,
  type Electorate,
} from './reach.ts';

function operationsIn(records: readonly JournalRecord[]): TimedOutcome[] {
  const operations: FailedOpOutcome[] = [];
  const failures = new Map<number, Micros>();
  for (const { at, event } of records) {
    if (event.type === 'client/op-ended' && event.outcome.status !== 'ok')
      failures.set(event.op, at);
    if (event.type !== 'command/given' || event.command.type !== 'request' || event.op === null)
      continue;
    const last = operations.at(-1);
    const rank = last?.at === at ? last.rank + 1 : 0;
    operations.push({ kind: 'failed-op', op: event.op, request: event.command.request, at, rank });
  }
  return operations.map((outcome) => ({ outcome, at: failures.get(outcome.op) ?? null }));
}

const isFault = (world: World, { at, event }: JournalRecord): boolean =>
  event.type === 'command/given' && earlierMark(world, at, event.command).kind === 'fault';

interface Election {
  readonly outcome: SplitVoteOutcome;
  readonly watch: OutcomeWatcher;
  readonly beganAt: Micros;
  lastAt: Micros;
}

/** Lists the elections. Their times vary between reruns, so each is identified as the first since a fault or election. */
export function votesIn(records: readonly JournalRecord[], world: World): TimedOutcome[] {
  const elections: Election[] = [];
  const newest = new Map<RegionId, Election>();
  const electorates = new Map<RegionId, Electorate>();
  const electorateOf = (region: RegionId): Electorate => electorates.get(region) ?? BEFORE_REGION;
  let reach = BEFORE_BOOT;
  let faultAt = 0;
  for (const record of records) {
    const { at, event } = record;
    if (isFault(world, record)) faultAt = at;
    const before = reach;
    reach = reachAfter(before, record);
    if (reach !== before) for (const { watch } of newest.values()) watch.take([record]);
    const subject = regionIdIn(record);
    // A store that boots has to open its replica of every Region again.
    for (const region of event.type === 'node/booted' ? electorates.keys() : [subject])
      if (region !== null)
        electorates.set(region, electorateAfter(electorateOf(region), region, record));
    const last = subject === null ? undefined : newest.get(subject);
    last?.watch.take([record]);
    if (event.type !== 'raft/became-candidate' && event.type !== 'raft/became-leader') continue;
    const { region, term } = event;
    if (last !== undefined && term <= last.outcome.term) {
      last.lastAt = at;
      continue;
    }
    const since = last === undefined ? 0 : Math.max(faultAt, last.lastAt + 1);
    const outcome: SplitVoteOutcome = { kind: 'split-vote', region, term, since };
    const watch = voteWatcher(outcome, { reach, electorate: electorateOf(region) });
    const election = { outcome, watch, beganAt: at, lastAt: at };
    watch.take([record]);
    elections.push(election);
    newest.set(region, election);
  }
  return elections.map(({ outcome, watch, beganAt }) => ({
    outcome,
    at: watch.known === true ? beganAt : null,
  }));
}

function winsIn(records: readonly JournalRecord[], world: World): TimedOutcome[] {
  const wins: TimedOutcome[] = [];
  const wonAt = new Map<RegionId, Micros>();
  let faultAt = 0;
  for (const record of records) {
    const { at, id, event } = record;
    if (isFault(world, record)) faultAt = at;
    if (event.type !== 'raft/became-leader') continue;
    const { region, term } = event;
    const last = wonAt.get(region);
    const since = last === undefined ? 0 : Math.max(faultAt, last + 1);
    wins.push({ outcome: { kind: 'elected', region, term, since, store: id.node }, at });
    wonAt.set(region, at);
  }
  return wins;
}

const violationsIn = (records: readonly JournalRecord[]): TimedOutcome[] =>
  new InvariantMonitor()
    .observe(records)
    .map(({ name, at }) => ({ outcome: { kind: 'broken-rule', name }, at }));

/** Lists all of a run's candidate outcomes, from the least to the most serious kind. */
export const candidatesIn = (records: readonly JournalRecord[], world: World): TimedOutcome[] => [
  ...winsIn(records, world),
  ...operationsIn(records),
  ...votesIn(records, world),
  ...violationsIn(records),
];
