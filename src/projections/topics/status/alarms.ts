// Lists the Regions that need attention, most urgent first, so that they stand out among hundreds of healthy ones.

import { assertNever } from '../../../base/assert.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { expiryOf } from '../transactions/transaction.ts';
import type { Replica } from '../../state/raft.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld, World } from '../../state/world.ts';
import { isAlive } from '../cluster/selectors.ts';
import { mapRegions, type MappedRegion } from '../cluster/region-map.ts';
import { lastLeadership, regionStatus } from './region-status.ts';
import { versionsNow } from '../transactions/key-lookup.ts';

/** An alarm is either an unhealthy Region status, or a problem that a Region can have despite a working leader. */
interface Alarm {
  readonly region: RegionId;
  readonly kind: (typeof BY_URGENCY)[number];
  /** Ranks alarms of the same kind, largest first. */
  readonly size: number;
}

const BY_URGENCY = [
  'no-majority',
  'forced',
  'leaderless',
  'impaired',
  'electing',
  'rivals',
  'old-lock',
  'lag',
] as const;

/** A replica that is this many entries behind its leader needs attention. */
export const LAG_ALARM_THRESHOLD = 10;

/** Caches the latest result, because several views ask for the alarms at the same point in time. */
let cached: { world: World; records: number; now: Micros; alarms: Alarm[] } | null = null;

/** Returns at most one alarm per Region, the most urgent first. */
export function alarmsOf(world: World, now: Micros): readonly Alarm[] {
  if (cached?.world === world && cached.records === world.records && cached.now === now)
    return cached.alarms;
  const alarms = findAlarms(world, now);
  cached = { world, records: world.records, now, alarms };
  return alarms;
}

function findAlarms(world: World, now: Micros): Alarm[] {
  const locks = oldLocks(world, now);
  const found = raftAlarms(world).flatMap(({ region, alarm }) => {
    const lock = alarm === null || alarm.kind === 'lag' ? locks.get(region) : undefined;
    return lock ?? alarm ?? [];
  });
  const rank = (alarm: Alarm) => BY_URGENCY.indexOf(alarm.kind);
  return found.toSorted((a, b) => rank(a) - rank(b) || b.size - a.size);
}

/** Unlike lock alarms, Raft alarms do not depend on the clock, so they can be cached until the cluster state changes. */
const raftAlarms = untilChange((world) =>
  mapRegions(world).map((region) => ({ region: region.id, alarm: raftAlarm(world, region) })),
);

function raftAlarm(world: StableWorld, mapped: MappedRegion): Alarm | null {
  const region = mapped.id;
  const status = regionStatus(world, region);
  const alarm = (kind: Alarm['kind'], size = 0): Alarm => ({ region, kind, size });
  switch (status.kind) {
    case 'starting':
    case 'absent':
      return null;
    case 'forced':
    case 'impaired':
      return alarm(status.kind);
    case 'no-majority':
      return alarm(status.kind, status.alive.length);
    case 'electing':
      return alarm(status.kind, status.candidates[0].campaign.term);
    case 'rivals':
      return alarm(status.kind, status.leader.term);
    case 'leaderless':
      // Raise no alarm for a Region that is still waiting for its first election.
      return lastLeadership(world, region) && alarm(status.kind);
    case 'led':
      return lagAlarm(world, mapped, status.leader);
  }
  return assertNever(status);
}

function lagAlarm(world: StableWorld, { id, stores }: MappedRegion, leader: Replica): Alarm | null {
  let worst = leader;
  for (const store of stores) {
    const replica = world.replicas[store]?.[id];
    if (!replica?.initialized || replica.log.lastIndex >= worst.log.lastIndex) continue;
    if (isAlive(world, store)) worst = replica;
  }
  const behind = leader.log.lastIndex - worst.log.lastIndex;
  if (behind < LAG_ALARM_THRESHOLD) return null;
  return { kind: 'lag', region: id, size: behind };
}

/** Finds the longest-expired lock in each Region. Reads current data, as a lagging replica may hold stale locks. */
function oldLocks(world: World, now: Micros): Map<RegionId, Alarm> {
  const found = new Map<RegionId, Alarm>();
  for (const { region, lock } of versionsNow(world)) {
    if (lock === null) continue;
    const expiredFor = now - expiryOf(world, lock);
    if (expiredFor > (found.get(region)?.size ?? 0))
      found.set(region, { kind: 'old-lock', region, size: expiredFor });
  }
  return found;
}
