// Looks up the value that a setting had at an earlier point in the journal.

import { settingsFrom, type SettingName, type Settings } from '../../../tikv/config.ts';
import { lastCommand, type Query, type Limit, type RecordOf } from '../journal/search.ts';

export const changeOf = (
  query: Query,
  name: SettingName,
  at: Limit,
): RecordOf<'command/given'> | null =>
  lastCommand(query, at, (command) => command.type === 'config-set' && command.name === name);

export function settingAt<Name extends SettingName>(
  query: Query,
  name: Name,
  at: Limit,
): Settings[Name] {
  const { world } = query;
  if (changeOf(query, name, world.at) === null) return world.settings[name];
  const command = changeOf(query, name, at)?.event.command;
  return command?.type === 'config-set'
    ? (command.value as Settings[Name])
    : settingsFrom(world.cluster.settings)[name];
}
