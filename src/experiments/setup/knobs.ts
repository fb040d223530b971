// Lists what an experiment's "Change the setup" form can vary or fix (knobs): cluster sizes, settings and variables.

import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { durationOf } from '../../lab/syntax/read-duration.ts';
import { t } from '../../language/translate.ts';
import { settingDescription } from '../../projections/topics/cluster/setting-words.ts';
import { SETTINGS, type Setting, type SettingName } from '../../tikv/config.ts';
import { variedIn, type Experiment, type VariedParam, type VariedValue } from '../experiment.ts';
import { unitOf } from '../value-words.ts';

export interface Knob {
  /** A `cluster` field, a setting name, or a variable name that starts with `$`. */
  readonly id: string;
  readonly kind: 'name' | 'size' | 'setting';
  readonly label: string;
  readonly about: string;
  readonly unit: string;
  /** The values that the form suggests when this parameter is varied. `usual` is its default when it stays fixed. */
  readonly values: readonly VariedValue[];
  readonly usual: VariedValue;
}

/** A variable that students can use in their own steps. */
export const FREE_NAME = '$x';

export function knobsOf(experiment: Experiment): Knob[] {
  const params = variedIn(experiment);
  const free = { name: FREE_NAME, label: t('A value in the steps'), unit: '', values: [1, 2, 3] };
  // Leave out `pd.members`, because the `pds` parameter already controls it.
  const settings = (Object.keys(SETTINGS) as SettingName[]).filter((name) => name !== 'pd.members');
  const hasFreeName = params.some(({ name }) => name === FREE_NAME);
  const variables = hasFreeName ? params : [...params, free];
  return [
    ...variables.map((varied) => nameKnob(varied, defaultFor(varied.name, experiment))),
    sizeKnob('stores', t('Stores'), [3, 5, 7]),
    sizeKnob('clients', t('Clients'), [1, 2, 4]),
    sizeKnob('pds', t('PD members'), [1, 3, 5]),
    ...settings.map((name) => settingKnob(name, experiment.cluster.config[name])),
  ];
}

const USUAL_STORES = 3;

/** Returns the default value of a variable that stands for the store count or a setting, as used in a new cluster. */
function defaultFor(name: string, { cluster }: Experiment): VariedValue | undefined {
  const placeholder = `{{${name}}}`;
  if (cluster.stores === placeholder) return USUAL_STORES;
  return Object.entries(SETTINGS).find(([id]) => cluster.config[id] === placeholder)?.[1].teach;
}

function nameKnob(
  { name, label, unit, values }: Pick<VariedParam, 'name' | 'label' | 'unit' | 'values'>,
  byDefault: VariedValue | undefined,
): Knob {
  const usual = byDefault ?? values[Math.floor((values.length - 1) / 2)] ?? 0;
  const about = t('Write {placeholder} in a step to use it.', { placeholder: `{{${name}}}` });
  return { id: name, kind: 'name', label, about, unit, values, usual };
}

function sizeKnob(id: string, label: string, values: readonly [number, ...number[]]): Knob {
  return { id, kind: 'size', label, about: '', unit: '', values, usual: values[0] };
}

function settingKnob(name: SettingName, given: VariedValue | undefined): Knob {
  const setting: Setting = SETTINGS[name];
  const usual = given === undefined || typeof given === 'string' ? setting.teach : given;
  const unit = unitOf(name);
  const values = valuesAround(setting, Number(usual));
  const about = settingDescription(name);
  return { id: name, kind: 'setting', label: name, about, unit, values, usual };
}

function valuesAround(setting: Setting, usual: number): VariedValue[] {
  if (setting.unit === 'switch') return [false, true];
  const steps = [0, 1, 3].map((more) => usual + more * Math.max(1, usual));
  return [...new Set(steps.map((value) => Math.min(setting.max, value)))];
}

/** Returns a parameter's variable name, which is also its CSV heading. `network.latency` becomes `$networkLatency`. */
export const variedName = ({ id, kind }: Knob): string =>
  kind === 'name'
    ? id
    : `$${id.replace(/[.-](\w)/g, (_, letter: string) => letter.toUpperCase()).slice(0, 31)}`;

/** Reads values as people type them: `5, 10, 1,500`, `5 10`, `20ms, 1s` or `on, off`. */
export function readValues(knob: Knob, typed: string): Read<{ readonly values: VariedValue[] }> {
  const text = typed
    .normalize('NFKC')
    .replace(/^\s*\[|\]\s*$/g, '')
    .trim();
  // Treat a comma as a thousands separator only if the list's items are separated by a comma and a space.
  const ungrouped = /,\s/.test(text) ? text.replace(/(?<=\d),(?=\d{3}\b)/g, '') : text;
  const words = ungrouped
    .split(/[,;]/.test(ungrouped) ? /\s*[,;]\s*/ : /\s+(?!m?s\b)/)
    .filter(Boolean);
  if (words.length === 0) return refuse(t('Enter a value for {label}.', { label: knob.label }));
  return { ok: true, values: words.map((word) => readValue(knob, word)) };
}

function readValue({ unit, usual }: Knob, word: string): VariedValue {
  if (/^-?\d*\.?\d+$/.test(word)) return Number(word);
  const micros = unit === 'ms' ? durationOf(word) : null;
  if (micros !== null) return micros / 1000;
  const isSwitch = typeof usual === 'boolean' && /^(?:on|off|true|false)$/i.test(word);
  return isSwitch ? /^(?:on|true)$/i.test(word) : word;
}
