// Why Regions miss replicas, and what PD will do about it.

import { pdLeader } from '../facts/pd-group.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { canServe, type Availability } from '../facts/availability.ts';
import { reaches } from '../facts/region-map.ts';
import { listed, nodeNames } from '../state/format.ts';
import { operatorOn } from '../state/pd.ts';
import type { StableWorld } from '../state/world.ts';

/** The voters that these Regions have to do without, in the order of stores. */
export function missingVoters(world: StableWorld, regions: readonly Availability[]): NodeId[] {
  const missing = new Set(
    regions.flatMap(({ voters, working }) => voters.filter((store) => !working.includes(store))),
  );
  return Object.keys(world.nodes).filter((node) => missing.has(node));
}

function troubleOf(world: StableWorld, store: NodeId): string {
  const status = world.nodes[store]?.status;
  if (status === 'paused') return 'paused';
  if (status !== 'up') return 'down';
  return canServe(world, store) ? 'cut off' : 'unable to write to disk';
}

/** `S4 and S5 are down and S2 is cut off`. */
export function troubleWords(world: StableWorld, stores: readonly NodeId[]): string {
  const troubles = [...new Set(stores.map((store) => troubleOf(world, store)))];
  return listed(
    troubles.map((trouble) => {
      const those = stores.filter((store) => troubleOf(world, store) === trouble);
      return `${nodeNames(those)} ${those.length === 1 ? 'is' : 'are'} ${trouble}`;
    }),
  );
}

const SECOND = 1_000_000;
/** Commands that cannot delay a store's heartbeats, or restart PD's count. */
const HARMLESS: readonly string[] = ['load', 'load-stop', 'join', 'pd'];

/** For Regions that still have a majority. Null where PD's next step is not certain. */
export function repairWords(
  world: StableWorld,
  regions: readonly Availability[],
  now: Micros,
): string | null {
  const pd = pdLeader(world);
  if (pd === null) return null;
  const replicas = regions.length === 1 ? 'replica' : 'replicas';
  const isRepaired = ({ region }: Availability) =>
    operatorOn(world.pd, region.id)?.plan.reason.type === 'store-down';
  if (regions.some(isRepaired)) return `PD is replacing the missing ${replicas}.`;
  const missing = missingVoters(world, regions);
  const known = Object.values(world.pd.stores);
  const free = known.filter(({ node, state }) => state === 'Up' && reaches(world, pd, node));
  if (!regions.some(({ region }) => free.some(({ node }) => !region.stores.includes(node))))
    return 'PD has no other store for a new replica.';
  // PD counts from the last heartbeat. Only for a store that was heard until it failed is that time known.
  const [store, ...others] = missing;
  const node = store === undefined ? undefined : world.nodes[store];
  const state = known.find((each) => each.node === store)?.state;
  if (node === undefined || others.length > 0 || node.status === 'up') return null;
  if (state !== 'Up' && state !== 'Disconnected') return null;
  const patience = microsOf(world.settings['pd.max-store-down-time']);
  // A new leader of PD counts from when it took over.
  const isSameLeader = world.pd.group.since <= node.since;
  const isUndisturbed =
    isSameLeader &&
    world.timeline.faults.every(
      ({ at, command }) =>
        at === node.since || at < node.since - patience || HARMLESS.includes(command.type),
    );
  const left = Math.round((node.since + patience - now) / SECOND);
  return isUndisturbed && left > 0 && reaches(world, pd, regions[0]?.working[0] ?? '')
    ? `In about ${left}\u00a0s, PD starts replacing the missing ${replicas}.`
    : `If ${nodeNames(missing)} stays silent, PD will replace the missing ${replicas}.`;
}
