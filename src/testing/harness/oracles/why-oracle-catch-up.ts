// Verifies what “Why?” says about why a replica got entries or a snapshot, by rebuilding both logs from the journal.
//
// In a `Checks` object, each value is a condition that must be true, and its key is the message to report if it is
// false. So a key says the opposite of its condition.

import type { CatchUpNeed } from '../../../projections/state/activity.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Checks } from './why-oracle-truth.ts';

interface LogBounds {
  readonly first: number;
  readonly last: number;
}

/** Returns the bounds of a replica's log just before record `n`, or null if it had no log. */
export function logBefore(
  records: readonly JournalRecord[],
  { store, region }: { readonly store: string; readonly region: number },
  n: number,
): LogBounds | null {
  let first = 0;
  let last = 0;
  let hasLog = false;
  for (const { id, event } of records.slice(0, n)) {
    if (id.node !== store) continue;
    if (event.type === 'raftstore/store-started') hasLog = false;
    if (event.type === 'raftstore/peer-started' && event.region.id === region)
      [first, last, hasLog] = [event.firstIndex, event.lastIndex, true];
    if (!('region' in event) || event.region !== region) continue;
    if (event.type === 'raftstore/peer-destroyed') hasLog = false;
    if (event.type === 'raftstore/log-compacted') first = event.firstIndex;
    if (event.type === 'raft/snapshot-restored') [first, last] = [event.index + 1, event.index];
    if (event.type === 'raft/truncated') last = event.from - 1;
    if (event.type === 'raft/appended') last = event.from + event.entries.length - 1;
  }
  return hasLog ? { first, last } : null;
}

export function needChecks(need: CatchUpNeed, records: readonly JournalRecord[]): Checks {
  const record = records[need.record];
  if (record === undefined) return { 'there is no such record': false };
  const { id, event, cause } = record;
  const own = logBefore(records, need, need.record);
  if (need.type === 'entries') {
    const sent = records.find((each) => each.id.node === cause?.node && each.id.n === cause.n);
    const message = sent?.event.type === 'network/sent' ? sent.event.message : null;
    return {
      'it appended other entries':
        id.node === need.store && event.type === 'raft/appended' && event.from === need.from,
      'it lacked an earlier entry, or had this one': own?.last === need.from - 1,
      'they did not come from a leader’s log':
        message?.type === 'raft' && message.message.msgType === 'MsgAppend',
    };
  }
  const checks = { 'no snapshot was chosen then': event.type.startsWith('raft/snapshot-') };
  if (need.type === 'new') return { ...checks, 'it had a log': own === null };
  if (need.type === 'snapshot') return checks;
  const leaders = logBefore(records, { ...need, store: id.node }, need.record);
  return {
    ...checks,
    [`its log ended at ${own?.last}`]: own?.last === need.lastIndex,
    [`the leader’s log began at ${leaders?.first}`]: leaders?.first === need.firstIndex,
    'there was no gap between the logs': need.lastIndex + 1 < need.firstIndex,
  };
}
