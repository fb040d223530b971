// Regions that ask for attention, the most urgent first: what a picture of hundreds of Regions must not hide. All others
// are quiet. Derived on the spot.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { physicalOf, tsOf } from '../../tikv/mvcc/timestamp.ts';
import type { Bytes } from '../../base/bytes.ts';
import { canDecide, isAlive, termSpans } from './questions.ts';
import type { Replica } from '../state/raft.ts';
import { mapRegions, reachesMajority, type MappedRegion } from './region-map.ts';
import { untilChange } from '../state/until-change.ts';
import type { StableWorld, World } from '../state/world.ts';

/** In the order of urgency. `unavailable`: too few of its voters run to elect anybody. */
export const ALARM_KINDS = [
  'unavailable',
  'leaderless',
  'election',
  'two-leaders',
  'old-lock',
  'lag',
] as const;
export type AlarmKind = (typeof ALARM_KINDS)[number];

export interface Alarm {
  readonly kind: AlarmKind;
  readonly region: RegionId;
  /** Who asks for votes, who leads the newest term, who lags. */
  readonly store: NodeId | null;
  /** Who leads the older term, who led before. */
  readonly other: NodeId | null;
  /** Voters that run, the term asked for, entries that are missing, how long a lock is past its time. */
  readonly count: number;
  /** The locked key. */
  readonly key: Bytes | null;
}

/** So many entries behind the leader ask for attention. */
export const LAG_THAT_ALARMS = 10;

/** The newest answer: several views ask for the same moment. */
let newest: { world: World; records: number; now: Micros; alarms: Alarm[] } | null = null;

/** At most one for each Region, the most urgent first. */
export function alarmsOf(world: World, now: Micros): readonly Alarm[] {
  if (newest?.world === world && newest.records === world.records && newest.now === now)
    return newest.alarms;
  const alarms = findAlarms(world, now);
  newest = { world, records: world.records, now, alarms };
  return alarms;
}

function findAlarms(world: World, now: Micros): Alarm[] {
  const locks = oldLocks(world, now);
  const found: Alarm[] = [];
  const { regions, unwell } = checkRegions(world);
  for (const region of regions) {
    if (!locks.has(region.id) && !unwell.has(region)) continue;
    const replicas = replicasAt(world, region);
    const alarm =
      alarmOf(world, region, replicas) ?? locks.get(region.id) ?? lagging(world, region, replicas);
    if (alarm !== undefined && alarm !== null) found.push(alarm);
  }
  const rank = (alarm: Alarm) => ALARM_KINDS.indexOf(alarm.kind);
  return found.toSorted((a, b) => rank(a) - rank(b) || b.count - a.count);
}

const checkRegions = untilChange((world) => {
  const regions = mapRegions(world);
  return { regions, unwell: new Set(regions.filter((region) => !isHealthy(world, region))) };
});

/** All its stores run, one leads, none campaigns or lags. True of nearly every Region, so this check builds no lists. */
function isHealthy(world: StableWorld, { id, stores }: MappedRegion): boolean {
  let leaders = 0;
  let shortest = Infinity;
  let longest = 0;
  for (const store of stores) {
    const replica = world.replicas[store]?.[id];
    if (replica === undefined || replica.campaign !== null || !isAlive(world, store)) return false;
    if (replica.role === 'leader') leaders += 1;
    shortest = Math.min(shortest, replica.log.lastIndex);
    longest = Math.max(longest, replica.log.lastIndex);
  }
  return leaders === 1 && longest - shortest < LAG_THAT_ALARMS;
}

const NONE = { store: null, other: null, count: 0, key: null } as const;

/** `replicas`: those of the Region on stores that are to hold it. */
function alarmOf(world: World, region: MappedRegion, replicas: readonly Replica[]): Alarm | null {
  const { id } = region;
  const leaders = replicas.filter(
    (replica) => replica.role === 'leader' && isAlive(world, replica.store),
  );
  const runs = (store: NodeId) => isAlive(world, store);
  if (!canDecide(world, id, runs)) {
    const count = region.voters.filter(runs).length;
    return { ...NONE, kind: 'unavailable', region: id, count };
  }
  const candidate = replicas.find(
    (replica) => replica.campaign !== null && isAlive(world, replica.store),
  );
  const isServed = () => leaders.some(({ store }) => reachesMajority(world, id, store));
  const newest = leaders.toSorted((a, b) => b.term - a.term);
  if (candidate !== undefined && (candidate.role === 'candidate' || !isServed())) {
    const other = newest[0]?.store ?? ledBefore(world, id);
    const term = candidate.campaign?.term ?? candidate.term;
    return { ...NONE, kind: 'election', region: id, store: candidate.store, other, count: term };
  }
  if (leaders.length > 1) {
    const [first, second] = newest;
    const stores = { store: first?.store ?? null, other: second?.store ?? null };
    return { ...NONE, ...stores, kind: 'two-leaders', region: id, count: first?.term ?? 0 };
  }
  // Before anybody was elected for the first time, nobody is missed.
  if (leaders.length > 0 || ledBefore(world, id) === null) return null;
  return { ...NONE, kind: 'leaderless', region: id, other: ledBefore(world, id) };
}

const replicasAt = (world: World, region: MappedRegion): Replica[] =>
  region.stores.flatMap((store) => world.replicas[store]?.[region.id] ?? []);

const ledBefore = (world: World, region: RegionId): NodeId | null =>
  termSpans(world, region).findLast((span) => span.leader !== null)?.leader ?? null;

function lagging(world: World, region: MappedRegion, replicas: readonly Replica[]): Alarm | null {
  const leader = replicas.find((each) => each.role === 'leader' && isAlive(world, each.store));
  if (leader === undefined) return null;
  let worst: Replica | null = null;
  for (const replica of replicas)
    if (
      isAlive(world, replica.store) &&
      replica.log.lastIndex < (worst ?? leader).log.lastIndex &&
      replica.initialized
    )
      worst = replica;
  const count = worst === null ? 0 : leader.log.lastIndex - worst.log.lastIndex;
  if (worst === null || count < LAG_THAT_ALARMS) return null;
  return {
    ...NONE,
    kind: 'lag',
    region: region.id,
    store: worst.store,
    other: leader.store,
    count,
  };
}

/** Per Region the lock that is longest past its time. */
function oldLocks(world: World, now: Micros): Map<RegionId, Alarm> {
  const found = new Map<RegionId, Alarm>();
  for (const versions of Object.values(world.transactions.versions))
    for (const { key, region, lock } of versions) {
      if (lock === null) continue;
      const past = now - (physicalOf(tsOf(lock.startTs)) + Number(lock.ttl)) * 1000;
      if (past <= 0 || past <= (found.get(region)?.count ?? 0)) continue;
      found.set(region, { ...NONE, kind: 'old-lock', region, count: past, key });
    }
  return found;
}
