// Formats PD's state as text, for the console commands `store`, `region`, `operator show`, `scheduler show` and `tso`.

import { paragraph, t } from '../../language/translate.ts';
import { journalWords } from '../../projections/topics/journal/journal-sentences.ts';
import { SETTINGS, type Setting, type SettingName } from '../../tikv/config.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import { hasSpace } from '../../tikv/pd/stores.ts';
import { logicalOf, physicalOf } from '../../tikv/mvcc/timestamp.ts';
import { keyOfBound } from '../../tikv/raftstore/key-space.ts';
import type { Peer, Region } from '../../tikv/raftstore/region.ts';
import {
  isPaused,
  operatorOn,
  storeCounts,
  storesAwaitingSpace,
  type OperatorState,
  settingsInUse,
} from '../../projections/state/pd.ts';
import { mapped } from '../../projections/topics/cluster/region-map.ts';
import type { World } from '../../projections/state/world.ts';
import {
  planWords,
  progressWords,
  encodedRangeWords,
  reasonWords,
  rejectionWords,
  noSpaceWords,
} from '../../projections/topics/pd/operator-words.ts';
import { ruleGroupWords } from '../../projections/topics/pd/rule-group-words.ts';
import { duration, series } from '../../projections/state/format.ts';
import { settingDescription } from '../../projections/topics/cluster/setting-words.ts';
import type { FlowKind } from '../../tikv/pd/hot-cache.ts';
import { hotRegions, replicaLoad, storeFlow } from './pd-select.ts';
import { advice } from '../../projections/topics/wording/advice.ts';

/** Joins self-contained phrases into one row, skipping nulls. */
const row = (first: string, ...rest: readonly (string | null)[]): string =>
  rest
    .filter((next) => next !== null)
    .reduce((before, next) => t('{before}; {next}', { before, next }), first);

const details = (...items: readonly (string | null)[]): string =>
  series(items.filter((item) => item !== null));

const byteCount = (count: number): string =>
  t('{count, plural, one {# byte} other {# bytes}}', { count });

export function storesText(world: World, ids: readonly StoreId[]): string {
  if (Object.keys(world.pd.stores).length === 0) return t('No store has registered with PD yet.');
  return ids.length === 0 ? t('No store.') : ids.map((id) => storeText(world, id)).join('\n');
}

export function storeText({ pd }: World, id: StoreId): string {
  const store = pd.stores[id];
  if (store === undefined) return t('PD does not know store {store}.', { store: storeNode(id) });
  const stats = pd.stats[id];
  const awaitingSpace = storesAwaitingSpace(pd).find(({ store: each }) => each.id === id);
  const { regions, leaders } = storeCounts(pd, id);
  const summary = details(
    `${storeNode(id)} ${store.state}`,
    stats === undefined
      ? null
      : t(
          '{regions, plural, one {# Region} other {# Regions}}, {leaders, plural, one {# leader} other {# leaders}}, {size}',
          { regions, leaders, size: byteCount(stats.usedBytes) },
        ),
    hasSpace({ stats: stats ?? null }) ? null : t('short of disk space'),
    stats?.slowScore === undefined ? null : t('slow score {score}', { score: stats.slowScore }),
  );
  const labels = store.labels.map(({ key, value }) => `${key}=${value}`);
  return row(
    [summary, ...labels].join(' '),
    awaitingSpace === undefined ? null : noSpaceWords(awaitingSpace),
  );
}

export function regionLines(world: World, ids: readonly RegionId[]): string {
  if (Object.keys(world.pd.regions).length === 0)
    return t(
      'PD knows no Region yet. It learns of each one from its leader’s heartbeat. Let time pass with `wait 2s`, and ask again.',
    );
  return ids.length === 0 ? t('No Region.') : ids.map((id) => regionText(world, id)).join('\n');
}

export function hotText(
  world: World,
  { kind, stores }: { readonly kind: FlowKind; readonly stores: readonly StoreId[] },
): string {
  const leaderOf = (id: RegionId) => world.pd.regions[id]?.leader.storeId ?? 0;
  const serves = (region: RegionId, store: StoreId): boolean =>
    leaderOf(region) === store ||
    (kind === 'read' && replicaLoad(world, region, store, kind).bytes > 0);
  const hot = hotRegions(world, kind).filter(
    ({ region }) => stores.length === 0 || stores.some((store) => serves(region, store)),
  );
  if (hot.length === 0)
    return kind === 'write'
      ? t('No Region is hot with writes.')
      : t('No Region is hot with reads.');
  return hot
    .map(({ region, bytes, keys }) =>
      t(
        'r{region} {kind, select, write {writes} other {reads}} {size} and {keys, plural, one {# key} other {# keys}} a second; {leader} is the leader',
        { region, kind, size: byteCount(bytes), keys, leader: storeNode(leaderOf(region)) },
      ),
    )
    .join('\n');
}

export const hotStoresText = (world: World): string =>
  Object.values(world.pd.stores)
    .map(({ id }) => {
      const flow = storeFlow(world, id);
      return t('{store} writes {written} and reads {read} a second', {
        store: storeNode(id),
        written: byteCount(flow.writtenBytesRate),
        read: byteCount(flow.readBytesRate),
      });
    })
    .join('\n');

const REPLICAS: Readonly<Record<Peer['role'], (store: string) => string>> = {
  Voter: (store) => store,
  Learner: (store) => t('{store} (learner)', { store }),
  IncomingVoter: (store) => t('{store} (becoming a voter)', { store }),
  DemotingVoter: (store) => t('{store} (becoming a learner)', { store }),
};

/**
 * Formats a Region's key range. Raw keys sort before transactional ones, so a range that spans both could look
 * reversed, and its bounds are labeled.
 */
function rangeText(region: Region): string {
  const { from, to } = mapped(region);
  const [start, end] = [region.startKey, region.endKey].map((bound) => keyOfBound(bound)?.space);
  if (start === 'raw' && end === 'txn') return `[${start} ${from}, ${end} ${to})`;
  return `[${from ?? '−∞'}, ${to ?? '+∞'})`;
}

export function regionText({ pd }: World, id: RegionId): string {
  const known = pd.regions[id];
  if (known === undefined) return t('PD does not know Region r{region}.', { region: id });
  const { region, leader, term } = known;
  const { epoch, peers } = region;
  const flow = pd.flow[id];
  const operator = operatorOn(pd, id);
  return row(
    t('r{region} {range} on {stores}', {
      region: id,
      range: rangeText(region),
      stores: series(peers.map(({ storeId, role }) => REPLICAS[role](storeNode(storeId)))),
    }),
    t('{store} is the leader in term {term}', { store: storeNode(leader.storeId), term }),
    details(
      t('epoch {confVer}/{version}', { confVer: epoch.confVer, version: epoch.version }),
      flow === undefined ? null : byteCount(flow.approximateSize),
    ),
    operator && t('PD will {operation}', { operation: planWords(id, operator.plan.steps) }),
  );
}

export const operatorsText = (operators: readonly OperatorState[]): string =>
  operators.length === 0 ? t('PD has nothing to move.') : operators.map(runningLine).join('\n');

/** Describes a Region's current operator, and how its last one ended. */
export function operatorText({ pd }: World, region: RegionId): string {
  const isForRegion = ({ plan }: OperatorState) => plan.regionId === region;
  const lines = Object.values(pd.operators).filter(isForRegion).map(runningLine);
  const last = pd.ended.findLast(isForRegion);
  if (lines.length === 0 && last === undefined)
    return t('Region {region} has never had an operator.', { region });
  return [...lines, ...(last === undefined ? [] : [endedLine(last)])].join('\n');
}

export const operatorHistoryText = ({ pd }: World): string =>
  pd.ended.length === 0 ? t('No operator has ended yet.') : pd.ended.map(endedLine).join('\n');

function endedLine(state: OperatorState): string {
  const { regionId: region, desc: name, steps } = state.plan;
  return row(
    t('r{region} {name}: {operation}', { region, name, operation: planWords(region, steps) }),
    details(
      t('ended: {status}', { status: state.status }),
      state.why && journalWords(state.why),
      rejectionWords(state),
    ),
  );
}

function runningLine(state: OperatorState): string {
  const { regionId: region, desc: name, steps, reason } = state.plan;
  return row(
    t('r{region} {name}: {operation}, because {reason}', {
      region,
      name,
      operation: planWords(region, steps),
      reason: reasonWords(reason),
    }),
    details(t('step {progress}', { progress: progressWords(state) }), rejectionWords(state)),
  );
}

export function schedulersText(world: World, onlyPaused: boolean): string {
  const schedulers = world.pd.schedulers.filter((each) => !onlyPaused || isPaused(each, world.at));
  if (schedulers.length === 0)
    return onlyPaused ? t('No scheduler is paused.') : t('None of PD’s schedulers is running.');
  return schedulers
    .map(({ name, pausedUntil, stores }) => {
      const scheduler = stores.length === 0 ? name : `${name} ${series(stores.map(storeNode))}`;
      const remaining = pausedUntil === null ? 0 : pausedUntil - world.at;
      return remaining > 0
        ? t('{scheduler}, paused for {time}', { scheduler, time: duration(remaining) })
        : scheduler;
    })
    .join('\n');
}

export const locationLabelsText = ({ pd: { locationLabels } }: World): string =>
  locationLabels.length === 0
    ? t(
        'replication.location-labels is empty, so PD ignores where a store is when it places replicas.',
      )
    : t(
        'replication.location-labels = {labels} (TiKV: none). PD spreads the replicas of a Region over stores with different labels. The first label matters most.',
        { labels: locationLabels.join(',') },
      );

export const isolationLevelText = ({ pd: { isolationLevel } }: World): string =>
  isolationLevel === ''
    ? t(
        'replication.isolation-level is empty (TiKV: empty), so two replicas of a Region may have the same labels.',
      )
    : t(
        'replication.isolation-level = {label} (TiKV: empty). PD never puts two replicas of a Region on stores with the same {label}.',
        { label: isolationLevel },
      );

/** Prints the rules in the syntax of the command that sets them. */
export function placementRulesText({ pd, settings }: World): string {
  const replicas = settingsInUse({ settings, pd })['replication.max-replicas'];
  const rules = pd.rules.map(
    (group) => `${group.id}: ${details(ruleGroupWords(group), encodedRangeWords(group))}`,
  );
  const fallback =
    rules.length === 0
      ? t('default: voter={replicas}, every Region', { replicas })
      : t('default: voter={replicas}, Regions for which no rule above says who votes', {
          replicas,
        });
  return [...rules, fallback].join('\n');
}

export const regionLabelsText = ({ pd: { pinned } }: World): string =>
  pinned.length === 0
    ? t(
        'No Region has a label. To keep some where they are: config region-label set archive schedule=deny --from a --to m',
      )
    : pinned
        .map((range) => `${range.id}: ${details('schedule=deny', encodedRangeWords(range))}`)
        .join('\n');

export function storeLimitsText({ pd: { limits } }: World): string {
  if (limits.length === 0)
    return paragraph([
      t('No store has a limit (TiKV: 15 replicas a minute).'),
      advice('store', t('Set one: store limit all 15')),
    ]);
  return limits
    .map(({ store, type, rate }) =>
      t('{store} {limit}: {rate, plural, one {# replica} other {# replicas}} a minute', {
        store: storeNode(store),
        limit: type,
        rate,
      }),
    )
    .join('\n');
}

export function timestampText(world: World, given: number | null): string {
  const timestamp = given ?? world.pd.timestamp;
  if (timestamp === 0) return t('PD has not issued a timestamp yet.');
  const physical = physicalOf(timestamp);
  const logical = logicalOf(timestamp);
  return given === null
    ? t(
        'PD’s newest timestamp is {timestamp}: {physical} ms, number {logical} of that millisecond.',
        { timestamp, physical, logical },
      )
    : t('{timestamp}: {physical} ms, number {logical} of that millisecond.', {
        timestamp,
        physical,
        logical,
      });
}

/** Prints one setting, one section or all settings, each with its current value and TiKV's default. */
export function settingsText(
  { settings, pd }: World,
  which: SettingName | 'replication' | 'schedule' | null,
): string {
  const names = (Object.keys(SETTINGS) as SettingName[]).filter(
    (name) => which === null || name === which || name.startsWith(`${which}.`),
  );
  const current = settingsInUse({ settings, pd });
  return names.map((each) => settingLine(each, current[each])).join('\n');
}

function settingLine(name: SettingName, value: number | boolean): string {
  const { unit, tikv }: Setting = SETTINGS[name];
  const withUnit = (amount: number | boolean): string => {
    if (unit === 'ms') return t('{amount} ms', { amount: `${amount}` });
    return unit === 'bytes' ? t('{amount} bytes', { amount: `${amount}` }) : `${amount}`;
  };
  return paragraph([
    t('{setting} = {value} (TiKV: {tikv}).', {
      setting: name,
      value: withUnit(value),
      tikv: withUnit(tikv),
    }),
    settingDescription(name),
  ]);
}
