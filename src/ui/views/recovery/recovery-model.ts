// What the recovery screen shows: each Region's cost, and how its survivor fell behind.

import type { Bytes } from '../../../base/bytes.ts';
import {
  forecastRecovery,
  transactionsHarmedIn,
  type LostWrite,
  type RecoveryForecast,
  type RegionForecast,
} from '../../../projections/recovery/recovery-forecast.ts';
import type { TxnForecast } from '../../../projections/recovery/recovery-transactions.ts';
import { mapped } from '../../../projections/cluster/region-map.ts';
import { capital, listed, nodeName, plural, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import { transactionNames } from '../../../projections/recovery/recovery-txn-words.ts';
import { writeWords } from '../../../projections/recovery/recovery-words.ts';
import type { Command } from '../../../sim/command.ts';
import { storeNode, type Micros, type NodeId, type StoreId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';

export interface Column {
  readonly name: string;
  readonly keys: string;
  /** `S1: 1 of 3 replicas` */
  readonly left: string;
  /** Some raw keys that survive, with their values. */
  readonly kept: readonly (readonly [key: string, value: string])[];
  /** More keys survive than its card has room for. */
  readonly hasHiddenKeys: boolean;
  readonly lost: readonly LostWrite[];
  readonly isHarmed: boolean;
  readonly outcome: string;
  readonly why: readonly string[];
}

export interface Band {
  readonly from: Micros;
  readonly to: Micros;
  readonly word: string;
}

export interface RecoveryModel {
  readonly forecast: RecoveryForecast;
  /** The worst first if there are more than fit, and otherwise in key order. */
  readonly columns: readonly Column[];
  readonly survivors: readonly NodeId[];
  /** Named stores that still have their disks. */
  readonly restartable: readonly NodeId[];
  /** The survivor that lacks most, and the failed stores. Empty if nothing is lost. */
  readonly lanes: readonly { readonly node: NodeId; readonly bands: readonly Band[] }[];
  /** The lanes show only the stretch in which the writes and the stores were lost. */
  readonly from: Micros;
  readonly to: Micros;
  readonly now: Micros;
}

export const COLUMNS_SHOWN = 3;
/** Keys that a replica's card has room for. */
export const CELLS = 2;
/** The lanes have a margin at each end: this share of what happened, and at least a millisecond. */
const MARGIN_SHARE = 0.25;
const MARGIN_MIN: Micros = 1000;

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
  const inLanes = behind === null || times.length === 0 ? [] : [behind, ...failed];
  const whole = inLanes.map((node) => bandsOf(world, node, 0, now));
  const { from, to } = stretchOf(whole, times, now);
  return {
    forecast,
    columns: regions.map((each) => columnOf(world, each, harmedIn(each), stores)),
    survivors: [...new Set(regions.flatMap(({ survivor }) => survivor ?? []))].toSorted(),
    restartable: failed.filter(
      (node) =>
        world.nodes[node]?.status === 'down' &&
        world.pd.stores[world.nodes[node].number]?.state !== 'Tombstone',
    ),
    lanes: inLanes.map((node) => ({ node, bands: bandsOf(world, node, from, to) })),
    from,
    to,
    now,
  };
}

/** From the fault that kept the first lost write from the survivor, whose lane is first, until the last store failed. */
function stretchOf(lanes: readonly Band[][], writes: readonly Micros[], now: Micros) {
  const [behind = [], ...failed] = lanes;
  const firstWrite = Math.min(now, ...writes);
  const during = behind.findLast(({ from }) => from < firstWrite);
  const first = during === undefined || during.word === 'running' ? firstWrite : during.from;
  const last = Math.max(firstWrite, ...writes, ...failed.map((bands) => bands.at(-1)?.from ?? 0));
  const margin = Math.max(MARGIN_MIN, Math.round((last - first) * MARGIN_SHARE));
  return { from: Math.max(0, first - margin), to: Math.min(now, last + margin) };
}

function columnOf(
  world: World,
  forecast: RegionForecast,
  harmed: readonly TxnForecast[],
  failed: readonly StoreId[],
): Column {
  const { region, survivor, lost, unconfirmed, reverts, hasMore } = forecast;
  const { from, to } = mapped(region);
  const data = Object.values(world.regions).flatMap((each) =>
    each.data.filter(([key]) => regionHolds(region, boundOf('raw', key))),
  );
  // The keys that go back come first, because they are what the screen is about.
  const values = new Map<Bytes, Bytes | null>([...reverts, ...data, ...reverts]);
  const kept = [...values].flatMap(([key, value]) =>
    value === null ? [] : [[shown(key), shown(value)] as const],
  );
  const alive = region.peers.filter(({ storeId }) => !failed.includes(storeId)).length;
  return {
    name: survivor === null ? 'No Region' : `Region ${region.id}`,
    keys:
      from === null
        ? to === null
          ? 'all keys'
          : `keys before ${to}`
        : to === null
          ? `keys from ${from} on`
          : `keys ${from} to ${to}`,
    left:
      survivor === null
        ? 'no replica is left'
        : `${alive} of ${plural(region.peers.length, 'replica')}`,
    kept: survivor === null ? [] : kept.slice(0, CELLS),
    hasHiddenKeys: survivor !== null && kept.length > CELLS,
    lost,
    isHarmed: lost.length + unconfirmed.length + harmed.length > 0 || hasMore || survivor === null,
    outcome: outcomeOf(forecast, harmed),
    why: whyOf(forecast, harmed),
  };
}

function outcomeOf(forecast: RegionForecast, harmed: readonly TxnForecast[]): string {
  const { survivor, lost, unconfirmed, reverts, hasMore } = forecast;
  const [first] = lost;
  if (survivor === null) return 'These keys start empty';
  if (first === undefined) {
    if (hasMore) return 'Writes are lost';
    if (harmed.length > 0)
      return `${capital(transactionNames(harmed))} ${harmed.length === 1 ? 'is' : 'are'} affected`;
    if (unconfirmed.length === 0) return 'Nothing is lost';
    return `${plural(unconfirmed.length, 'unconfirmed write')} ${unconfirmed.length === 1 ? 'is' : 'are'} lost`;
  }
  if (hasMore || lost.some(({ key }) => key !== first.key))
    return `${hasMore ? 'At least ' : ''}${plural(lost.length, 'write')} ${lost.length === 1 ? 'is' : 'are'} lost`;
  if (first.space === 'txn') return `${shown(first.key)} loses its newest value`;
  const [, before = null] = reverts.find(([key]) => key === first.key) ?? [];
  return before === null
    ? `${shown(first.key)} disappears`
    : `${shown(first.key)} goes back to ${shown(before)}`;
}

/** Why a Region that loses no confirmed write is harmed all the same, or that it is not. */
function whyNoneLost(
  { region, survivor, unconfirmed, hasMore }: RegionForecast,
  harmed: readonly TxnForecast[],
): string {
  const who = survivor === null ? 'No survivor' : nodeName(survivor);
  if (hasMore) return `${who} lacks writes that Loom can no longer name.`;
  const locked = harmed
    .flatMap(({ lostLocks }) => lostLocks)
    .filter((key) => regionHolds(region, boundOf('txn', key)));
  const lacks = survivor === null ? 'No replica has' : `${who} never received`;
  if (locked.length > 0) return `${lacks} the lock on ${listed([...new Set(locked)].map(shown))}.`;
  if (harmed.length > 0) return `A survivor lacks a part of ${transactionNames(harmed)}.`;
  const last = unconfirmed.at(-1);
  if (last !== undefined) return `${lacks} ${writeWords(...last)}.`;
  return survivor === null
    ? 'No confirmed write is known here.'
    : `${who} has every confirmed write in this Region.`;
}

function whyOf(forecast: RegionForecast, harmed: readonly TxnForecast[]): string[] {
  const { survivor, lost, appearing } = forecast;
  const last = lost.at(-1);
  const who = survivor === null ? 'No survivor' : nodeName(survivor);
  const unconfirmed = listed(
    appearing.slice(0, CELLS).map(([key, value]) => writeWords(key, value)),
  );
  const more = appearing.length > CELLS ? `, among ${plural(appearing.length, 'write')},` : '';
  const said =
    last === undefined
      ? [whyNoneLost(forecast, harmed)]
      : [
          `${last.client} ${last.value === null ? `deleted ${shown(last.key)}` : `wrote ${writeWords(last.key, last.value)}`} and got OK.`,
          survivor === null
            ? 'No replica has it.'
            : last.txn === null
              ? `${who} never received it.`
              : `${who} lacks a part of ${last.txn}.`,
        ];
  return appearing.length === 0
    ? said
    : [...said, `${unconfirmed}${more} will appear, though it was never confirmed.`];
}

/** What a command makes of a store. Null: it does not concern the store. */
function stateAfter(command: Command, node: NodeId): string | null {
  switch (command.type) {
    case 'partition':
      return 'partitioned';
    case 'cut':
    case 'mend':
      if (command.from !== node && command.to !== node) return null;
      return command.type === 'cut' ? 'a link is cut' : 'running';
    case 'heal':
      return command.node === null || command.node === node ? 'running' : null;
    default:
      return 'node' in command && command.node === node ? (STATES[command.type] ?? null) : null;
  }
}

const STATES: Readonly<Partial<Record<Command['type'], string>>> = {
  isolate: 'cut off',
  kill: 'down',
  destroy: 'destroyed',
  pause: 'paused',
  restart: 'running',
  resume: 'running',
};

function bandsOf({ timeline }: World, node: NodeId, from: Micros, to: Micros): Band[] {
  const changes = [{ at: 0, word: 'running' }];
  for (const { at, command } of timeline.faults) {
    const word = stateAfter(command, node);
    const before = changes.at(-1)?.word ?? '';
    // The network does not matter to a store that is not running.
    const isStopped = ['down', 'destroyed', 'paused'].includes(before);
    const isAboutNode = ['kill', 'destroy', 'restart', 'resume'].includes(command.type);
    if (word !== null && word !== before && (isAboutNode || !isStopped)) changes.push({ at, word });
  }
  return changes
    .map(({ at, word }, i) => ({
      from: Math.max(at, from),
      to: Math.min(to, changes[i + 1]?.at ?? to),
      word,
    }))
    .filter((band) => band.to > band.from);
}
