// Prints PD's cluster-wide configuration as pd-ctl does: settings under PD's names, placement rules, limits and
// schedulers. (PD: server/config, pkg/schedule/{config,placement}, server/api/{config,rule,scheduler,store}.go)

import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import type { SchedulerName } from '../../tikv/pd/schedulers.ts';
import type { PlacementRule } from '../../tikv/pd/placement-rules.ts';
import { isPaused, settingsInUse } from '../../projections/state/pd.ts';
import type { World } from '../../projections/state/world.ts';
import { hex, print } from './pd-json.ts';
import { CONSOLE_NOTATION, type PdNotation } from './pd-notation.ts';

/** Formats a duration as Go does: `500ms`, `1.5s`, `30m0s`. */
function goDuration(ms: number): string {
  if (ms < 1000) return `${ms}ms`;
  const minutes = Math.floor(ms / 60_000);
  const rest = (ms % 60_000) / 1000;
  return minutes === 0 ? `${rest}s` : `${minutes}m${rest}s`;
}

/** Settings that PD lists in its schedule section, although Loom's names for them have another prefix. */
const SCHEDULE: Readonly<Partial<Record<SettingName, string>>> = {
  'pd.max-store-down-time': 'max-store-down-time',
};

function settingJson(name: SettingName, value: number | boolean, notation: PdNotation): unknown {
  if (typeof value === 'boolean') return notation.flag(value);
  if (name === 'schedule.max-merge-region-size') return notation.regionSize(value);
  return SETTINGS[name].unit === 'ms' ? goDuration(value) : value;
}

function section(
  { settings }: World,
  prefix: string,
  notation: PdNotation,
): Record<string, unknown> {
  const names = Object.keys(SETTINGS) as SettingName[];
  return Object.fromEntries(
    names.flatMap((name) => {
      const stripped = name.startsWith(prefix) ? name.slice(prefix.length) : undefined;
      const key = stripped ?? (prefix === 'schedule.' ? SCHEDULE[name] : undefined);
      return key === undefined ? [] : [[key, settingJson(name, settings[name], notation)]];
    }),
  );
}

const replication = (world: World, notation: PdNotation) => ({
  ...section(world, 'replication.', notation),
  'max-replicas': settingsInUse(world)['replication.max-replicas'],
  'location-labels': world.pd.locationLabels.join(','),
  'isolation-level': world.pd.isolationLevel,
  'enable-placement-rules': 'true',
});

/** Prints the replication or schedule section of PD's configuration, or both if `part` is null. */
export function configJson(
  world: World,
  part: 'replication' | 'schedule' | null,
  notation: PdNotation = CONSOLE_NOTATION,
): string {
  const sections = {
    replication: replication(world, notation),
    schedule: section(world, 'schedule.', notation),
  };
  return print(part === null ? sections : sections[part]);
}

const ruleJson = ({ role, count, constraints }: PlacementRule) => ({
  role,
  is_witness: false,
  count,
  ...(constraints.length > 0 && {
    label_constraints: constraints.map(({ key, op, value }) => ({ key, op, values: [value] })),
  }),
});

export function placementRulesJson({ pd, settings }: World): string {
  const labels = pd.locationLabels;
  const placement = {
    ...(labels.length > 0 && { location_labels: labels }),
    ...(pd.isolationLevel !== '' && { isolation_level: pd.isolationLevel }),
  };
  const count = settingsInUse({ settings, pd })['replication.max-replicas'];
  const custom = pd.rules.flatMap((group) =>
    group.rules.map((rule, i) => ({
      group_id: group.id,
      id: `${rule.role}-${i + 1}`,
      start_key: hex(group.startKey),
      end_key: hex(group.endKey),
      ...ruleJson(rule),
      ...placement,
    })),
  );
  const voters = ruleJson({ role: 'voter', count, constraints: [] });
  const fallback = { group_id: 'pd', id: 'default', start_key: '', end_key: '', ...voters };
  return print([...custom, { ...fallback, ...placement }]);
}

export const regionLabelsJson = ({ pd }: World): string =>
  print(
    pd.pinned.map(({ id, startKey, endKey }) => ({
      id,
      labels: [{ key: 'schedule', value: 'deny' }],
      rule_type: 'key-range',
      data: [{ start_key: hex(startKey), end_key: hex(endKey) }],
    })),
  );

/** Prints each store's limits. Stores without a limit are omitted, whereas in real PD every store has one. */
export function storeLimitsJson({ pd }: World): string {
  const byStore: Record<number, Record<string, number>> = {};
  for (const { store, type, rate } of pd.limits) (byStore[store] ??= {})[type] = rate;
  return print(byStore);
}

export const schedulersJson = (world: World, onlyPaused: boolean): string =>
  print(
    world.pd.schedulers
      .filter((scheduler) => !onlyPaused || isPaused(scheduler, world.at))
      .map(({ name }) => name),
  );

/** Prints the stores that evict-leader or grant-leader targets (always for the full key range), or the evicted slow store. */
export function schedulerConfigJson({ pd }: World, name: SchedulerName): string {
  const stores = pd.schedulers.find((each) => each.name === name)?.stores ?? [];
  if (name === 'evict-slow-store-scheduler') return print({ 'evict-stores': stores });
  const everything = [{ 'start-key': '', 'end-key': '' }];
  return print({ 'store-id-ranges': Object.fromEntries(stores.map((id) => [id, everything])) });
}
