// Computes the commands that undo a `tune` command. Stores that joined with it stay in the cluster.

import type { Command } from '../../../sim/command.ts';
import { changeSetting } from '../../../tikv/changeable-settings.ts';
import type { SettingName, Settings } from '../../../tikv/config.ts';
import { isTunable, tunedSettings, tunedValue, type Tuning } from '../../../tikv/tuning.ts';
import { settingsInUse } from '../../state/pd.ts';
import { tuneBasis, type World } from '../../state/world.ts';

/**
 * Tunes the control back, and then restores any of its settings that were out of proportion. If Tune does not accept the
 * earlier value, such as four replicas, `config set` restores them all.
 */
export function undoTuning(tuning: Tuning, world: World): Command[] {
  const basis = tuneBasis(world);
  const before = settingsInUse(world);
  const { control } = tuning;
  const earlier = { control, value: tunedValue(before, control) };
  const isTunedBack = earlier.value !== tuning.value && isTunable(basis.first, earlier);
  const changes = tunedSettings(basis, isTunedBack ? earlier : tuning);
  const names = Object.keys(changes) as SettingName[];
  const restores = restoreSettings({ ...before, ...changes }, before, names);
  return isTunedBack ? [{ type: 'tune', ...earlier }, ...restores] : restores;
}

/** Restores the settings in an order that keeps each step valid, because one limit may not drop below another. */
function restoreSettings(from: Settings, to: Settings, names: readonly SettingName[]): Command[] {
  for (const name of names) {
    if (from[name] === to[name]) continue;
    const next = changeSetting(from, name, to[name]);
    if (typeof next === 'string') continue;
    return [{ type: 'config-set', name, value: to[name] }, ...restoreSettings(next, to, names)];
  }
  return [];
}
