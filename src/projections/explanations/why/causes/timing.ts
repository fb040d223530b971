// Blames the network delay and the election timeout that the user set, if together they leave no time for an answer.

import { t } from '../../../../language/translate.ts';
import { microsOf, settingsFrom, type SettingName } from '../../../../tikv/config.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { duration } from '../../../state/format.ts';
import { changeOf, settingAt } from '../../../topics/cluster/past-settings.ts';
import { latest, type Query } from '../../../topics/journal/search.ts';
import { roundTripOf } from '../../../topics/tune/effects.ts';
import { cause, type Cause } from '../answer/cause.ts';
import { commandCause } from './obstacles.ts';

const TICK = 'raftstore.raft-base-tick-interval';
const LATENCY = 'network.latency';

/** Returns nothing unless, at `at`, a changed delay or timeout could make even a working store answer too late. */
export function tightTiming(query: Query, at: Micros): Cause[] {
  const first = settingsFrom(query.world.cluster.settings);
  const valueOf = (name: SettingName): number => Number(settingAt(query, name, at));
  const changes = [
    valueOf(LATENCY) > first[LATENCY] ? changeOf(query, LATENCY, at) : null,
    valueOf(TICK) < first[TICK] ? changeOf(query, TICK, at) : null,
  ];
  const record = latest(changes);
  if (record === null) return [];
  const tick = microsOf(valueOf(TICK));
  const delay = microsOf(valueOf(LATENCY));
  const timeout = tick * valueOf('raftstore.raft-election-timeout-ticks');
  // A vote is also written to two disks, and a heartbeat may first have to wait for its turn.
  const slowest =
    2 * (delay + microsOf(valueOf('network.jitter') + valueOf('disk.fsync'))) +
    tick * valueOf('raftstore.raft-heartbeat-ticks');
  if (slowest < timeout) return [];
  const sentence = t(
    'The election timeout of {timeout} left too little time for a round trip of about {roundTrip}.',
    { timeout: duration(timeout), roundTrip: duration(roundTripOf({ delay, timeout })) },
  );
  return [cause('too-tight', record, sentence, () => changes.flatMap(commandCause))];
}

/** Returns `faults` if there are any. A fault explains a silence by itself, however tight the timing is. */
export const orTightTiming = (query: Query, at: Micros, faults: Cause[]): Cause[] =>
  faults.length > 0 ? faults : tightTiming(query, at);
