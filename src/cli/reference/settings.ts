// Generates the manual's settings tables, grouped by the prefix before the dot.

import { changeableSettings } from '../../tikv/changeable-settings.ts';
import { settingDescription } from '../../projections/topics/cluster/setting-words.ts';
import { SETTINGS, type Setting, type SettingName } from '../../tikv/config.ts';
import { TUNED_ONLY } from '../../tikv/tuning.ts';
import {
  blocks,
  bytesText,
  code,
  countText,
  durationText,
  table,
  type ManualParts,
  type MarkdownRow,
} from './markup.ts';

const HEAD = ['Setting and meaning', 'Loom', 'TiKV', 'Range', 'Online'];
const UNITS = { ms: durationText, bytes: bytesText, count: countText };

export function settingParts(): ManualParts {
  const names = Object.keys(SETTINGS) as SettingName[];
  const groups = new Set(names.map((name) => name.replace(/\..*/, '')));
  const sections = [...groups].flatMap((group) => [
    `## ${group}`,
    table(HEAD, names.filter((name) => name.startsWith(`${group}.`)).map(row)),
  ]);
  return { settings: blocks(...sections) };
}

const row = (name: SettingName): MarkdownRow => [
  `${code(name)}: ${settingDescription(name)}`,
  ...values(SETTINGS[name]),
  onlineWords(name),
];

function onlineWords(name: SettingName): string {
  if (name in TUNED_ONLY) return `with ${code('tune')}`;
  return changeableSettings.includes(name) ? 'yes' : 'no';
}

function values(setting: Setting): MarkdownRow {
  if (setting.unit === 'switch') return [`${setting.teach}`, `${setting.tikv}`, 'true or false'];
  // Use a non-breaking space, so that a number stays on the same line as its unit.
  const text = (value: number) => UNITS[setting.unit](value).replace(' ', '\u00a0');
  return [text(setting.teach), text(setting.tikv), `${text(setting.min)} to ${text(setting.max)}`];
}
