// What PD knows and plans, as text: the answers to `store`, `region`, `operator show`, `scheduler show` and `tso`.

import { settingDescription } from '../../projections/words/setting-words.ts';
import { SETTINGS, type Setting, type SettingName, type Settings } from '../../tikv/config.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import { logicalOf, physicalOf } from '../../tikv/mvcc/timestamp.ts';
import type { Peer } from '../../tikv/raftstore/region.ts';
import {
  isPaused,
  operatorOn,
  storeCounts,
  withoutRoom,
  type OperatorState,
} from '../../projections/state/pd.ts';
import { mapped } from '../../projections/facts/region-map.ts';
import type { World } from '../../projections/state/world.ts';
import {
  planWords,
  progressWords,
  rangeWords,
  reasonWords,
  rejectionWords,
  roomWords,
  ruleGroupWords,
} from '../../projections/words/operator-words.ts';
import { duration, plural } from '../../projections/state/format.ts';
import { hotRegions, storeFlow, type FlowKind } from './pd-select.ts';

const NOTHING = 'No store has registered with PD yet.';

export const storesText = (world: World, ids: readonly StoreId[]): string =>
  Object.keys(world.pd.stores).length === 0
    ? NOTHING
    : ids.length === 0
      ? 'No store.'
      : ids.map((id) => storeLine(world, id)).join('\n');

export const storeText = (world: World, id: StoreId): string =>
  world.pd.stores[id] === undefined ? `PD does not know store s${id}.` : storeLine(world, id);

function storeLine({ pd }: World, id: StoreId): string {
  const store = pd.stores[id];
  if (store === undefined) return '';
  const stats = pd.stats[id];
  const waits = withoutRoom(pd).find(({ store: each }) => each.id === id);
  const why = waits === undefined ? '' : `; ${roomWords(waits)}`;
  const labels = store.labels.map(({ key, value }) => ` ${key}=${value}`).join('');
  const { regions, leaders } = storeCounts(pd, id);
  const load =
    stats === undefined
      ? ''
      : `, ${plural(regions, 'Region')}, ${plural(leaders, 'leader')}, ${plural(stats.usedBytes, 'byte')}`;
  const slow = stats?.slowScore === undefined ? '' : `, slow score ${stats.slowScore}`;
  return `s${id} ${store.state}${load}${slow}${labels}${why}`;
}

export const regionText = (world: World, id: RegionId): string =>
  world.pd.regions[id] === undefined ? `PD does not know Region r${id}.` : regionLine(world, id);

export const regionLines = (world: World, ids: readonly RegionId[]): string =>
  ids.length === 0 ? 'No Region.' : ids.map((id) => regionLine(world, id)).join('\n');

export function hotText(
  world: World,
  { kind, stores }: { readonly kind: FlowKind; readonly stores: readonly StoreId[] },
): string {
  const leaderOf = (id: RegionId) => world.pd.regions[id]?.leader.storeId ?? 0;
  const hot = hotRegions(world, kind).filter(
    ({ region }) => stores.length === 0 || stores.includes(leaderOf(region)),
  );
  const verb = kind === 'write' ? 'writes' : 'reads';
  if (hot.length === 0) return `No Region is hot with ${verb}.`;
  return hot
    .map(
      ({ region, bytes, keys }) =>
        `r${region} ${verb} ${plural(bytes, 'byte')} and ${plural(keys, 'key')} a second; ${storeNode(leaderOf(region))} is the leader`,
    )
    .join('\n');
}

export const hotStoresText = (world: World): string =>
  Object.values(world.pd.stores)
    .map(({ id }) => {
      const flow = storeFlow(world, id);
      return `s${id} writes ${plural(flow.writtenBytesRate, 'byte')} and reads ${plural(flow.readBytesRate, 'byte')} a second`;
    })
    .join('\n');

const ROLES: Readonly<Record<Peer['role'], string>> = {
  Voter: '',
  Learner: ' (learner)',
  IncomingVoter: ' (becoming a voter)',
  DemotingVoter: ' (becoming a learner)',
};

function regionLine({ pd }: World, id: RegionId): string {
  const known = pd.regions[id];
  if (known === undefined) return '';
  const { region, leader, term } = known;
  const { epoch, peers } = region;
  const { from, to } = mapped(region);
  const range = `[${from ?? '−∞'}, ${to ?? '+∞'})`;
  const on = peers.map(({ storeId, role }) => `${storeNode(storeId)}${ROLES[role]}`).join(', ');
  const flow = pd.flow[id];
  const size = flow === undefined ? '' : `, ${plural(flow.approximateSize, 'byte')}`;
  const operator = operatorOn(pd, id);
  const wanted = operator === null ? '' : `; PD will ${planWords(id, operator.plan.steps)}`;
  return `r${id} ${range} on ${on}; s${leader.storeId} is the leader in term ${term}; epoch ${epoch.confVer}/${epoch.version}${size}${wanted}`;
}

export const operatorsText = (operators: readonly OperatorState[]): string =>
  operators.length === 0 ? 'PD has nothing to move.' : operators.map(underWay).join('\n');

/** What a Region's operator does, and how its last one ended. */
export function operatorText({ pd }: World, region: RegionId): string {
  const fits = ({ plan }: OperatorState) => plan.regionId === region;
  const lines = Object.values(pd.operators).filter(fits).map(underWay);
  const last = pd.ended.findLast(fits);
  if (lines.length === 0 && last === undefined)
    return `Region ${region} has never had an operator.`;
  return [...lines, ...(last === undefined ? [] : [over(last)])].join('\n');
}

export const historyText = ({ pd }: World): string =>
  pd.ended.length === 0 ? 'No operator has ended yet.' : pd.ended.map(over).join('\n');

const over = (state: OperatorState): string =>
  `${head(state)}; ended: ${state.status}${after(state.why)}${after(rejectionWords(state))}`;

const after = (words: string | null): string => (words === null ? '' : `, ${words}`);

const underWay = (state: OperatorState): string =>
  `${head(state)}, because ${reasonWords(state.plan.reason)}; step ${progressWords(state)}${after(rejectionWords(state))}`;

const head = ({ plan }: OperatorState): string =>
  `r${plan.regionId} ${plan.desc}: ${planWords(plan.regionId, plan.steps)}`;

export function schedulersText(world: World, onlyPaused: boolean): string {
  const schedulers = world.pd.schedulers.filter((each) => !onlyPaused || isPaused(each, world.at));
  if (schedulers.length === 0)
    return onlyPaused ? 'No scheduler is paused.' : 'None of PD’s schedulers is running.';
  return schedulers
    .map(({ name, pausedUntil, stores }) => {
      const of = stores.length === 0 ? '' : ` ${stores.map(storeNode).join(', ')}`;
      const rest = pausedUntil === null ? 0 : pausedUntil - world.at;
      return `${name}${of}${rest > 0 ? `, paused for ${duration(rest)}` : ''}`;
    })
    .join('\n');
}

export const locationLabelsText = ({ pd: { locationLabels } }: World): string =>
  locationLabels.length === 0
    ? 'replication.location-labels is empty, so PD ignores where a store is when it places replicas.'
    : `replication.location-labels = ${locationLabels.join(',')} (TiKV: none). PD spreads the replicas of a Region over stores with different labels. The first label matters most.`;

export const isolationLevelText = ({ pd: { isolationLevel } }: World): string =>
  isolationLevel === ''
    ? 'replication.isolation-level is empty (TiKV: empty), so two replicas of a Region may have the same labels.'
    : `replication.isolation-level = ${isolationLevel} (TiKV: empty). PD never puts two replicas of a Region on stores with the same ${isolationLevel}.`;

/** As they can be set again. */
export function placementRulesText({ pd, settings }: World): string {
  const replicas = pd.maxReplicas ?? settings['replication.max-replicas'];
  const rules = pd.rules.map(
    (group) => `${group.id}: ${ruleGroupWords(group)}, ${rangeWords(group)}`,
  );
  const others =
    rules.length === 0 ? 'every Region' : 'Regions for which no rule above says who votes';
  return [...rules, `default: voter=${replicas}, ${others}`].join('\n');
}

export const regionLabelsText = ({ pd: { pinned } }: World): string =>
  pinned.length === 0
    ? 'No Region has a label. To keep some where they are: config region-label set archive schedule=deny --from a --to m'
    : pinned.map((range) => `${range.id}: schedule=deny, ${rangeWords(range)}`).join('\n');

export function storeLimitsText({ pd: { limits } }: World): string {
  if (limits.length === 0)
    return 'No store has a limit (TiKV: 15 replicas a minute). Set one: store limit all 15';
  return limits
    .map(
      ({ store, type, rate }) => `${storeNode(store)} ${type}: ${plural(rate, 'replica')} a minute`,
    )
    .join('\n');
}

export function timestampText(world: World, given: number | null): string {
  const timestamp = given ?? world.pd.timestamp;
  if (timestamp === 0) return 'PD has not issued a timestamp yet.';
  const text = `${timestamp}: ${physicalOf(timestamp)} ms, number ${logicalOf(timestamp)} of that millisecond`;
  return given === null ? `PD’s newest timestamp is ${text}.` : `${text}.`;
}

/** One setting, those of a part, or all of them: what holds now, and what a default TiKV has. */
export function settingsText(
  { settings, pd }: World,
  which: SettingName | 'replication' | 'schedule' | null,
): string {
  const names = (Object.keys(SETTINGS) as SettingName[]).filter(
    (name) => which === null || name === which || name.startsWith(`${which}.`),
  );
  // PD owns the number of replicas.
  const replicas = pd.maxReplicas ?? settings['replication.max-replicas'];
  const now: Settings = { ...settings, 'replication.max-replicas': replicas };
  return names.map((each) => settingLine(each, now[each])).join('\n');
}

function settingLine(name: SettingName, value: number | boolean): string {
  const { unit, tikv }: Setting = SETTINGS[name];
  const word = unit === 'ms' ? ' ms' : unit === 'bytes' ? ' bytes' : '';
  return `${name} = ${value}${word} (TiKV: ${tikv}${word}). ${settingDescription(name)}`;
}
