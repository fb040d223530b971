// Reads the values of Tune's controls from the cluster, and names the controls and their values.

import { t } from '../../../language/translate.ts';
import type { Command } from '../../../sim/command.ts';
import type { SettingName } from '../../../tikv/config.ts';
import { tunedValue, type TuneControl, type Tuning } from '../../../tikv/tuning.ts';
import { commas, duration } from '../../state/format.ts';
import { settingsInUse } from '../../state/pd.ts';
import type { StableWorld } from '../../state/world.ts';

export { TUNE_CONTROLS, type TuneControl } from '../../../tikv/tuning.ts';

/** The values that the panel offers. The console takes any value that works. */
export const TUNE_VALUES: Readonly<Record<TuneControl, readonly number[]>> = {
  replicas: [1, 3, 5, 7],
  delay: [5000, 30_000, 100_000, 200_000],
  timeout: [50_000, 300_000, 1_000_000, 3_000_000],
  'region-size': [6, 12, 24, 48],
};

/** Returns the value in effect for each control. */
export function tuningOf(world: Pick<StableWorld, 'settings' | 'pd'>): Record<TuneControl, number> {
  const settings = settingsInUse(world);
  return {
    replicas: tunedValue(settings, 'replicas'),
    delay: tunedValue(settings, 'delay'),
    timeout: tunedValue(settings, 'timeout'),
    'region-size': tunedValue(settings, 'region-size'),
  };
}

const NAMES: Readonly<Record<TuneControl, () => string>> = {
  replicas: () => t('Replicas'),
  delay: () => t('Network delay'),
  timeout: () => t('Election timeout'),
  'region-size': () => t('Region size'),
};

export const tuneName = (control: TuneControl): string => NAMES[control]();

/** Formats a control's value, such as `5`, `300 ms` or `12 rows`. Each version of a key is a row. */
export function tuneValueWords(control: TuneControl, value: number): string {
  if (control === 'replicas') return commas(value);
  return control === 'region-size'
    ? t('{count, plural, one {# row} other {# rows}}', { count: value })
    : duration(value);
}

const CONTROL_OF_SETTING: Partial<Record<SettingName, TuneControl>> = {
  'replication.max-replicas': 'replicas',
  'coprocessor.region-max-keys': 'region-size',
};

/** Returns the control and the value that a command sets, whether with `tune` or with `config set`. */
export function tunedBy(command: Command): Tuning | null {
  if (command.type === 'tune') return { control: command.control, value: command.value };
  if (command.type !== 'config-set') return null;
  const control = CONTROL_OF_SETTING[command.name];
  return control === undefined ? null : { control, value: Number(command.value) };
}
