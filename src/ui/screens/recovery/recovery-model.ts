// Builds the model for the unsafe recovery screen: what each Region will lose, and how its surviving replica fell behind.

import { t } from '../../../language/translate.ts';
import { endsOf } from '../../../projections/pictures/cluster/ranges.ts';
import {
  forecastRecovery,
  plainWritesOf,
  transactionsHarmedIn,
  type LostWrite,
  type RecoveryForecast,
  type RegionForecast,
} from '../../../projections/topics/recovery/recovery-forecast.ts';
import type { TxnForecast } from '../../../projections/topics/recovery/recovery-transactions.ts';
import { pdLeader, pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { reaches, regionKeysWords } from '../../../projections/topics/cluster/region-map.ts';
import { capital, listed, nodeName, nodeNames, shown } from '../../../projections/state/format.ts';
import type { StoreMark } from '../../../projections/state/timeline.ts';
import type { World } from '../../../projections/state/world.ts';
import { transactionNames } from '../../../projections/topics/recovery/recovery-txn-words.ts';
import { writeWords } from '../../../projections/topics/recovery/recovery-words.ts';
import type { Command } from '../../../sim/command.ts';
import {
  storeNode,
  type Micros,
  type NodeId,
  type RegionId,
  type StoreId,
} from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';

export interface RecoveryColumn {
  readonly region: RegionId;
  readonly name: string;
  readonly keys: string;
  /** The remaining replicas, such as `1 of 3 replicas`. */
  readonly left: string;
  readonly lost: readonly LostWrite[];
  /** Whether the recovery loses or endangers any of the Region's data. */
  readonly isHarmed: boolean;
  readonly outcome: string;
  readonly why: readonly string[];
}

export interface NodeStateBand {
  readonly from: Micros;
  readonly to: Micros;
  readonly state: StoreMark['state'];
}

export interface RecoveryModel {
  readonly forecast: RecoveryForecast;
  /** Sorted worst first if they do not all fit, and in key order otherwise. */
  readonly columns: readonly RecoveryColumn[];
  readonly survivors: readonly NodeId[];
  /** The stores that were declared failed but still have their disks. */
  readonly restartable: readonly NodeId[];
  /** Lanes for the survivor that is furthest behind and for the failed stores. Empty if nothing is lost. */
  readonly lanes: readonly { readonly node: NodeId; readonly bands: readonly NodeStateBand[] }[];
  /** The time range that the lanes show, which covers the lost writes and the store failures. */
  readonly from: Micros;
  readonly to: Micros;
  readonly now: Micros;
}

export const COLUMNS_SHOWN = 3;
/** The maximum number of writes that the forecast lists in one place. */
export const WRITES_NAMED = 3;
/** The maximum number of writes to list in the report of a finished recovery. */
const LOSSES_NAMED = 30;
/** The margin at each end of the lanes, as a fraction of the interval. It is at least a millisecond. */
const MARGIN_SHARE = 0.25;
const MARGIN_MIN: Micros = 1000;

/** Lists the first few names, as in `ann = 60, bob = 7 and 2 more`. */
export const listFirst = (names: readonly string[], limit: number): string =>
  listed(
    names.length > limit
      ? [...names.slice(0, limit), t('{count} more', { count: names.length - limit })]
      : names,
  );

/** Describes the entries lost in the latest recovery, as far as Loom still has a record of them. */
export function lossSentences({ recovery: { run, losses } }: World): string[] {
  const lost = losses
    .filter(({ at }) => at >= (run?.stages[0]?.at ?? Infinity))
    .flatMap(({ keys, entries }) => entries.map((entry) => ({ range: keys, entry })));
  const writes = lost.flatMap(({ range, entry }) =>
    plainWritesOf(entry)
      .filter(({ space, key }) => regionHolds(range, boundOf(space, key)))
      .map(({ key, value }) => writeWords(key, value)),
  );
  const txnKeys = lost.flatMap(({ range, entry: { content } }) =>
    content.type === 'txn' && content.does !== 'collect' && content.plain === undefined
      ? content.keys.filter((key) => regionHolds(range, boundOf('txn', key)))
      : [],
  );
  const keys = [...new Set(txnKeys)].map((key) => shown(key));
  const sentences: string[] = [];
  if (writes.length > 0)
    sentences.push(t('The recovery lost {writes}.', { writes: listFirst(writes, LOSSES_NAMED) }));
  if (keys.length > 0)
    sentences.push(
      t('The recovery lost transaction records for {keys}.', {
        keys: listFirst(keys, LOSSES_NAMED),
      }),
    );
  return sentences;
}

/** The stores whose reports a recovery waits for. */
const awaitedStores = (world: World, failed: readonly StoreId[]): NodeId[] =>
  Object.values(world.pd.stores)
    .filter(({ id, state }) => state !== 'Tombstone' && !failed.includes(id))
    .map(({ node }) => node);

const isDestroyed = (world: World, node: NodeId): boolean =>
  world.nodes[node]?.status === 'destroyed';

export function isSurvivorCutOff(world: World, failed: readonly StoreId[]): boolean {
  const pd = pdLeader(world);
  return (
    pd !== null &&
    awaitedStores(world, failed).some(
      (node) => world.nodes[node]?.status === 'up' && !reaches(world, node, pd),
    )
  );
}

/** Explains what blocks a recovery: PD is down, the command omits a destroyed store, or a survivor cannot reach PD. */
export function blockerWords(world: World, failed: readonly StoreId[]): string | null {
  const pd = pdLeader(world);
  if (pd === null) return t('PD is not available, and a recovery cannot run without it.');
  const awaited = awaitedStores(world, failed);
  const destroyed = awaited.filter((node) => isDestroyed(world, node));
  if (destroyed.length > 0)
    return t(
      '{stores} {count, plural, one {is} other {are}} destroyed too. The recovery cannot finish unless the command names {count, plural, one {it} other {them}}.',
      { stores: nodeNames(destroyed), count: destroyed.length },
    );
  const unreachable = awaited.filter(
    (node) => world.nodes[node]?.status !== 'up' || !reaches(world, node, pd),
  );
  if (unreachable.length === 0) return null;
  return t('{stores} cannot answer PD, and a recovery waits for every survivor.', {
    stores: nodeNames(unreachable),
  });
}

/** The commands that restart PD's stopped members. Empty while PD has a leader. */
export const pdRestartsOf = (world: World): Command[] =>
  (pdLeader(world) === null ? pdMembers(world) : [])
    .filter((node) => world.nodes[node]?.status === 'down')
    .map((node) => ({ type: 'restart', node }));

export function recoveryModel(
  world: World,
  now: Micros,
  stores: readonly StoreId[],
): RecoveryModel {
  const forecast = forecastRecovery(world, stores);
  const harmedIn = ({ region }: RegionForecast) => transactionsHarmedIn(forecast, region);
  const harm = (each: RegionForecast) =>
    each.lost.length + Number(each.hasMore || each.unconfirmed.length + harmedIn(each).length > 0);
  const worstFirst = forecast.regions.toSorted((a, b) => harm(b) - harm(a));
  const regions = worstFirst.length > COLUMNS_SHOWN ? worstFirst : forecast.regions;
  const failed = stores.map(storeNode);
  const times = regions.flatMap(({ lost }) => lost.map(({ confirmedAt }) => confirmedAt));
  const behind = worstFirst[0]?.survivor ?? null;
  const laneNodes = behind === null || times.length === 0 ? [] : [behind, ...failed];
  const fullLanes = laneNodes.map((node) => bandsOf(world, node, 0, now));
  const { from, to } = timeRangeOf(fullLanes, times, now);
  return {
    forecast,
    columns: regions.map((each) => columnOf(world, each, harmedIn(each), stores)),
    survivors: [...new Set(regions.flatMap(({ survivor }) => survivor ?? []))].toSorted(),
    // Untranslated: the state is TiKV’s identifier.
    restartable: failed.filter(
      (node) =>
        world.nodes[node]?.status === 'down' &&
        world.pd.stores[world.nodes[node].number]?.state !== 'Tombstone',
    ),
    lanes: laneNodes.map((node) => ({ node, bands: bandsOf(world, node, from, to) })),
    from,
    to,
    now,
  };
}

/** The time range from the fault that made the survivor (the first lane) miss a write to the last store failure. */
function timeRangeOf(lanes: readonly NodeStateBand[][], writes: readonly Micros[], now: Micros) {
  const [behind = [], ...failed] = lanes;
  const firstWrite = Math.min(now, ...writes);
  const during = behind.findLast(({ from }) => from < firstWrite);
  const first = during === undefined || during.state === 'running' ? firstWrite : during.from;
  const last = Math.max(firstWrite, ...writes, ...failed.map((bands) => bands.at(-1)?.from ?? 0));
  const margin = Math.max(MARGIN_MIN, Math.round((last - first) * MARGIN_SHARE));
  return { from: Math.max(0, first - margin), to: Math.min(now, last + margin) };
}

function columnOf(
  world: World,
  forecast: RegionForecast,
  harmed: readonly TxnForecast[],
  failed: readonly StoreId[],
): RecoveryColumn {
  const { region, survivor, lost, unconfirmed, hasMore, atRiskOn } = forecast;
  // Count the replicas that still exist. A stale survivor may list peers that have since deleted theirs.
  const alive = region.peers.filter(({ storeId }) => {
    const store = storeNode(storeId);
    return (
      store === survivor ||
      (!failed.includes(storeId) &&
        !isDestroyed(world, store) &&
        world.replicas[store]?.[region.id] !== undefined)
    );
  }).length;
  return {
    region: region.id,
    name: survivor === null ? t('No Region') : t('Region {id}', { id: region.id }),
    keys: regionKeysWords(endsOf(world, region)),
    left:
      survivor === null
        ? t('no replica is left')
        : t('{alive} of {count, plural, one {# replica} other {# replicas}}', {
            alive,
            count: region.peers.length,
          }),
    lost,
    isHarmed:
      lost.length + unconfirmed.length + harmed.length > 0 ||
      hasMore ||
      atRiskOn !== null ||
      survivor === null,
    outcome: outcomeOf(forecast, harmed),
    why: whyOf(forecast, harmed),
  };
}

function outcomeOf(forecast: RegionForecast, harmed: readonly TxnForecast[]): string {
  const { survivor, lost, unconfirmed, reverts, txnReverts, hasMore } = forecast;
  const [first] = lost;
  if (survivor === null) return t('These keys start empty');
  if (forecast.atRiskOn !== null) return t('These keys may be lost');
  if (first === undefined) {
    if (hasMore) return t('Writes are lost');
    if (harmed.length > 0)
      return capital(
        t('{transactions} {count, plural, one {is} other {are}} affected', {
          transactions: transactionNames(harmed),
          count: harmed.length,
        }),
      );
    if (unconfirmed.length === 0) return t('Nothing is lost');
    return t(
      '{count, plural, one {# unconfirmed write is} other {# unconfirmed writes are}} lost',
      { count: unconfirmed.length },
    );
  }
  const count = lost.length;
  if (hasMore)
    return t('At least {count, plural, one {# write is} other {# writes are}} lost', { count });
  if (lost.some(({ key }) => key !== first.key))
    return t('{count, plural, one {# write is} other {# writes are}} lost', { count });
  const revert = (first.space === 'raw' ? reverts : txnReverts).find(([key]) => key === first.key);
  if (first.space === 'txn' && revert === undefined)
    return t('{key} loses its newest value', { key: shown(first.key) });
  const [, before = null] = revert ?? [];
  return before === null
    ? t('{key} disappears', { key: shown(first.key) })
    : t('{key} goes back to {before}', { key: shown(first.key), before: shown(before) });
}

/** For a Region with no lost confirmed writes to list, describes any other damage or says that there is none. */
function whyNoneLost(
  { region, survivor, unconfirmed, hasMore }: RegionForecast,
  harmed: readonly TxnForecast[],
): string {
  if (hasMore)
    return survivor === null
      ? t('There is no survivor, and Loom can no longer name the lost writes.')
      : t('{store} lacks writes that Loom can no longer name.', { store: nodeName(survivor) });
  const locked = harmed
    .flatMap(({ lostLocks }) => lostLocks)
    .filter((key) => regionHolds(region, boundOf('txn', key)));
  if (locked.length > 0) {
    const list = listed([...new Set(locked)].map(shown));
    return survivor === null
      ? t('No replica has the lock on {list}.', { list })
      : t('{store} never received the lock on {list}.', { store: nodeName(survivor), list });
  }
  if (harmed.length > 0)
    return t('A survivor lacks a part of {transactions}.', {
      transactions: transactionNames(harmed),
    });
  const last = unconfirmed.at(-1);
  if (last !== undefined) {
    const write = writeWords(...last);
    return survivor === null
      ? t('No replica has {write}.', { write })
      : t('{store} never received {write}.', { store: nodeName(survivor), write });
  }
  return survivor === null
    ? t('No confirmed write is known here.')
    : t('{store} has every confirmed write in this Region.', { store: nodeName(survivor) });
}

function whyLost({ client, key, value, txn }: LostWrite, survivor: NodeId | null): string[] {
  const confirmed =
    value === null
      ? t('{client} deleted {key} and got OK.', { client, key: shown(key) })
      : t('{client} wrote {write} and got OK.', { client, write: writeWords(key, value) });
  if (survivor === null) return [confirmed, t('No replica has it.')];
  const store = nodeName(survivor);
  if (txn === null) return [confirmed, t('{store} never received it.', { store })];
  return [confirmed, t('{store} lacks a part of {txn}.', { store, txn })];
}

function whyOf(forecast: RegionForecast, harmed: readonly TxnForecast[]): string[] {
  const { survivor, lost, appearing } = forecast;
  if (forecast.atRiskOn !== null)
    return [
      t('{store} has the last copy, and may delete it.', { store: nodeName(forecast.atRiskOn) }),
    ];
  const last = lost.at(-1);
  const unconfirmed = listed(
    appearing.slice(0, WRITES_NAMED).map(([key, value]) => writeWords(key, value)),
  );
  const sentences = last === undefined ? [whyNoneLost(forecast, harmed)] : whyLost(last, survivor);
  if (appearing.length === 0) return sentences;
  const appears =
    appearing.length > WRITES_NAMED
      ? t(
          '{writes}, among {count, plural, one {# write} other {# writes}}, will appear, though it was never confirmed.',
          { writes: unconfirmed, count: appearing.length },
        )
      : t('{writes} will appear, though it was never confirmed.', { writes: unconfirmed });
  return [...sentences, appears];
}

/** Returns a store's states between two times, as the bands of its lane in the timeline. */
export function bandsOf(
  { timeline }: World,
  node: NodeId,
  from: Micros,
  to: Micros,
): NodeStateBand[] {
  const changes = timeline.stores[node] ?? [];
  return changes
    .map(({ at, state }, i) => ({
      from: Math.max(at, from),
      to: Math.min(to, changes[i + 1]?.at ?? to),
      state,
    }))
    .filter((band) => band.to > band.from);
}
