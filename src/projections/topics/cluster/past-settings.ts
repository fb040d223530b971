// Looks up the value that a setting had at an earlier point in the journal.

import { settingsFrom, type SettingName, type Settings } from '../../../tikv/config.ts';
import { lastCommand, type Asked, type Limit, type RecordOf } from '../journal/search.ts';

export const changeOf = (
  asked: Asked,
  name: SettingName,
  at: Limit,
): RecordOf<'command/given'> | null =>
  lastCommand(asked, at, (command) => command.type === 'config-set' && command.name === name);

export function settingAt<Name extends SettingName>(
  asked: Asked,
  name: Name,
  at: Limit,
): Settings[Name] {
  const { world } = asked;
  if (changeOf(asked, name, world.at) === null) return world.settings[name];
  const command = changeOf(asked, name, at)?.event.command;
  return command?.type === 'config-set'
    ? (command.value as Settings[Name])
    : settingsFrom(world.cluster.settings)[name];
}
