// Defines the recorded form and console line of cluster-wide commands, which change a setting, the seed or a safety rule.

import * as v from 'valibot';
import { LONGEST_RULE, oneLine } from '../../base/flat-rule.ts';
import { t } from '../../language/translate.ts';
import { ruleIdOf } from '../../sim/broken-rules.ts';
import type { Command } from '../../sim/command.ts';
import type { SettingsCommand } from '../../sim/commands/settings.ts';
import { SEED_MAX } from '../../sim/recording.ts';
import { changeableSettings } from '../../tikv/changeable-settings.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../../tikv/editions.ts';
import { WRITABLE_RULES } from '../../tikv/node/writable-rules.ts';
import { isTiming, TUNE_CONTROLS, type Tuning } from '../../tikv/tuning.ts';
import { printDuration } from '../syntax/print-duration.ts';
import { count, missed, integer, oneOf } from './atoms.ts';
import { entry, type SpecTable } from './table.ts';

export const rule = v.pipe(
  v.string(() => t('must name a rule')),
  v.check(
    (name) => ruleIdOf(name) === name,
    () => t('is not a rule that this version of Loom knows'),
  ),
);

export const edition = integer(FIRST_EDITION, NEWEST_EDITION);

export const printTunedValue = ({ control, value }: Tuning): string =>
  isTiming(control) ? printDuration(value) : String(value);

export const printTuning = (tuning: Tuning): string =>
  `tune ${tuning.control} ${printTunedValue(tuning)}`;

export const settings: SpecTable<Command, SettingsCommand['type']> = {
  mutate: entry(
    { rule, on: v.boolean(), missed },
    (command) => `mutate ${command.rule.replace(/^mut:/, '')} ${command.on ? 'on' : 'off'}`,
  ),
  'write-rule': entry(
    {
      rule: v.picklist([...WRITABLE_RULES.keys()], () => t('is not a rule that can be written')),
      text: v.nullable(
        v.pipe(
          v.string(() => t('must be an expression')),
          v.maxLength(LONGEST_RULE, () => t('is too long')),
        ),
      ),
      missed,
    },
    ({ rule, text }) => `rule ${rule} ${text === null ? 'off' : `{${oneLine(text)}}`}`,
  ),
  'config-set': entry(
    {
      name: v.picklist(changeableSettings, () =>
        t('is not a setting that can change while a cluster runs'),
      ),
      // Only the type is checked here. Each setting defines its own valid range. (tikv/config.ts)
      value: v.union([v.number(), v.boolean()], () => t('must be a number, true or false')),
      missed,
    },
    ({ name, value }) => `config set ${name} ${value}`,
  ),
  // The range of each control depends on the cluster, so the simulation checks it.
  tune: entry({ control: oneOf(TUNE_CONTROLS), value: count, missed }, printTuning),
  reseed: entry({ seed: integer(0, SEED_MAX), missed }, ({ seed }) => `reseed ${seed}`),
  // Loom issues this command itself and the console has no verb for it, so it is printed as a comment.
  upgrade: entry({ edition, missed }, (command) => `# upgrade to edition ${command.edition}`),
};
