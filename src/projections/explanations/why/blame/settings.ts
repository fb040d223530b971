// Lets a “Why?” answer blame a setting: finds its value at a given time, whether that value is unusual, and who set it.

import { t } from '../../../../language/translate.ts';
import {
  maxElectionTicks,
  SETTINGS,
  settingsFrom,
  type SettingName,
  type Settings,
} from '../../../../tikv/config.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { duration } from '../../../state/format.ts';
import type { RootCause } from '../answer/summary.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { commandRoot } from './suspects.ts';
import { whySet } from '../causes/scheduling.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';
import { settingValue } from '../../../topics/commands/settings.ts';

type NumberName = {
  [Name in SettingName]: Settings[Name] extends number ? Name : never;
}[SettingName];

/** Whether a setting was at least twice Loom's default, which is high enough to blame it for a wait. */
export const isRaised = (query: Query, name: NumberName, at: Micros): boolean =>
  settingAt(query, name, at) >= 2 * SETTINGS[name].teach;

/** Returns a clause such as `network.latency is 200 ms`. */
export const settingClause = (query: Query, name: SettingName, at: Micros): string =>
  t('{name} is {value}', { name, value: settingValue(name, settingAt(query, name, at)) });

export function settingRoot(query: Query, name: SettingName, at: Micros): RootCause {
  const [change] = whySet(query, at, name);
  if (change !== undefined) return commandRoot(query, change, null);
  const value = settingValue(name, settingAt(query, name, at));
  return { kind: 'setting', clause: t('The setting {name} is {value}', { name, value }) };
}

const TICK = 'raftstore.raft-base-tick-interval';
const TIMEOUT_SETTINGS = ['raftstore.raft-election-timeout-ticks', TICK] as const;

const LONGEST_TIMEOUT = 'raftstore.raft-max-election-timeout-ticks';

/** Returns the shortest and longest election timeout, in milliseconds. */
function timeoutsOf(settings: Settings): { readonly shortest: number; readonly longest: number } {
  const [ticks = 0, tick = 0] = TIMEOUT_SETTINGS.map((name) => settings[name]);
  return { shortest: ticks * tick, longest: maxElectionTicks(settings) * tick };
}

const timeoutsAt = (query: Query, at: Micros): ReturnType<typeof timeoutsOf> =>
  timeoutsOf({ ...query.world.settings, [TICK]: settingAt(query, TICK, at) });

/**
 * Returns the setting that makes the election timeout unusually long, if any. It compares durations, because a high
 * tick count is harmless if the ticks are short.
 */
export function longTimeout(query: Query, at: Micros): SettingName | null {
  const actual = timeoutsAt(query, at);
  const usual = timeoutsOf(settingsFrom({}));
  if (actual.shortest >= 2 * usual.shortest)
    return TIMEOUT_SETTINGS.find((name) => isRaised(query, name, at)) ?? null;
  return actual.longest >= 2 * usual.longest ? LONGEST_TIMEOUT : null;
}

export function timeoutClause(query: Query, at: Micros): string {
  const { shortest, longest } = timeoutsAt(query, at);
  const time = duration(shortest * 1000);
  return query.world.settings[LONGEST_TIMEOUT] === 0
    ? t('the election timeout is set to {time}', { time })
    : t('the election timeout is set to between {time} and {longest}', {
        time,
        longest: duration(longest * 1000),
      });
}
