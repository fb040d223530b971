// Looks up the value that a setting had at an earlier point in the journal.

import type { Command } from '../../../sim/command.ts';
import {
  microsOf,
  settingsFrom,
  type SettingChanges,
  type SettingName,
  type Settings,
} from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { tunedSettings } from '../../../tikv/tuning.ts';
import { tuneBasis } from '../../state/world.ts';
import { lastCommand, type Query, type Limit, type RecordOf } from '../journal/search.ts';

function changesBy({ world }: Query, command: Command): SettingChanges | null {
  if (command.type === 'config-set') return { [command.name]: command.value };
  return command.type === 'tune' ? tunedSettings(tuneBasis(world), command) : null;
}

/** Returns the last `config set` or `tune` command that set this setting. */
export const changeOf = (
  query: Query,
  name: SettingName,
  at: Limit,
): RecordOf<'command/given'> | null =>
  lastCommand(query, at, (command) => changesBy(query, command)?.[name] !== undefined);

export function settingAt<Name extends SettingName>(
  query: Query,
  name: Name,
  at: Limit,
): Settings[Name] {
  const { world } = query;
  if (changeOf(query, name, world.at) === null) return world.settings[name];
  const command = changeOf(query, name, at)?.event.command;
  const changes = command && changesBy(query, command);
  return settingsFrom(changes ?? world.cluster.settings)[name];
}

/** Returns the minimum election timeout at that point. Each store picks a random timeout between this and the maximum. */
export const electionTimeoutAt = (query: Query, at: Limit): Micros =>
  microsOf(settingAt(query, 'raftstore.raft-base-tick-interval', at)) *
  query.world.settings['raftstore.raft-election-timeout-ticks'];
