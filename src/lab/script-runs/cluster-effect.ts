// Decides when the stores and PD have finished reacting to a command, so that a script can run its next line. It does not
// wait for PD's own repairs and balancing, or for anything that a fault prevents, such as an election without a majority.

import { equalPlain } from '../../base/plain.ts';
import type { Flight, MessageKind } from '../../projections/state/messages.ts';
import type { Replica } from '../../projections/state/raft.ts';
import { isRecovering } from '../../projections/state/recovery.ts';
import type { World } from '../../projections/state/world.ts';
import {
  isPdGroup,
  pdLeader,
  pdMembers,
  pdNode,
} from '../../projections/topics/cluster/pd-group.ts';
import { leaderOf, replicasOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import { canTalk } from '../../projections/topics/cluster/reach.ts';
import { mapRegions, type MappedRegion } from '../../projections/topics/cluster/region-map.ts';
import { canServe } from '../../projections/topics/cluster/store-status.ts';
import { regionStatus } from '../../projections/topics/status/region-status.ts';
import type { Command } from '../../sim/command.ts';
import { storeNode, type Micros, type NodeId } from '../../tikv/ids.ts';

/** While one of these messages is in flight, a Region that looks stable may be about to change leaders. */
const HANDOVERS: readonly MessageKind[] = [
  'transfer',
  'timeout-now',
  'pre-vote',
  'pre-vote-answer',
  'vote',
];

export class ClusterEffect {
  readonly #world: World;
  readonly #commands: readonly Command[];
  readonly #since: Micros;
  /**
   * Each leader's last log index when first seen. Followers are compared with this fixed target, because under load they
   * never catch up completely.
   */
  readonly #logEnds = new Map<string, number>();

  /** `commands` must have been issued at or after `since`. With no commands, this waits for the cluster to start up. */
  constructor(world: World, commands: readonly Command[], since: Micros) {
    this.#world = world;
    this.#commands = commands;
    this.#since = since;
  }

  isOver(): boolean {
    const world = this.#world;
    const isAdmin = this.#hasCommand('admin', 'campaign', 'pd');
    if (isAdmin && world.flights.some((flight) => carriesCommand(flight, this.#since)))
      return false;
    const regions = mapRegions(world);
    return (
      regions.length > 0 &&
      regions.every((region) => this.#isSteady(region)) &&
      storesOf(world).every((store) => hasStarted(world, store)) &&
      !isPdElecting(world) &&
      !(this.#hasCommand('pd') && this.#isPdBusy())
    );
  }

  #hasCommand(...types: readonly Command['type'][]): boolean {
    return this.#commands.some(({ type }) => types.includes(type));
  }

  #isPdBusy(): boolean {
    const { pd, recovery } = this.#world;
    const hasOperator = Object.values(pd.operators).some(
      ({ plan, createdAt }) => plan.reason.type === 'asked' && createdAt >= this.#since,
    );
    return hasOperator || pd.unsynced.length > 0 || isRecovering(recovery);
  }

  #isSteady(region: MappedRegion): boolean {
    const world = this.#world;
    const status = regionStatus(world, region.id);
    if (status.kind === 'no-majority' || status.kind === 'forced') return true;
    if (status.kind === 'impaired' && status.impairment.startsWith('disk')) return true;
    if (status.kind !== 'led' && status.kind !== 'rivals') return isAsleep(world, region);
    const { leader } = status;
    const split = this.#hasCommand('admin') ? world.regions[region.id]?.splitAsked : undefined;
    const isSplitting =
      split?.version === region.region.epoch.version && split.term === leader.term;
    if (isSplitting || leader.isTransferring === true) return false;
    // Do not wait for replication while messages are held, because the script may hold them indefinitely.
    if (world.holds.length > 0) return true;
    return this.#isReplicated(region, leader) && isKnownToPd(world, region, leader);
  }

  #isReplicated({ id, stores }: MappedRegion, leader: Replica): boolean {
    const world = this.#world;
    const key = `${id}/${leader.term}`;
    const end = this.#logEnds.get(key) ?? leader.log.lastIndex;
    this.#logEnds.set(key, end);
    return stores
      .filter((store) => canFollow(world, leader, store))
      .every((store) => (world.replicas[store]?.[id]?.applied ?? 0) >= end);
  }
}

const canFollow = (world: World, leader: Replica, store: NodeId): boolean =>
  canServe(world, store) && canTalk(world, leader.store, store);

/** Checks whether all running replicas are hibernating, in which case none will notice that the leader is missing. */
function isAsleep(world: World, { id }: MappedRegion): boolean {
  const running = replicasOf(world, id).filter(({ store }) => canServe(world, store));
  return running.length > 0 && running.every(({ sleep }) => sleep.asleep);
}

/** Whether the message works on a command from `since` that is in no Raft log yet, and is neither lost nor held. */
function carriesCommand({ kind, message, sentAt, doomed, heldAt }: Flight, since: Micros): boolean {
  if (doomed !== null || heldAt !== null) return false;
  const bringsPeerId = message.type === 'pd-response' && message.answer.type === 'alloc-id';
  return sentAt === since || bringsPeerId || HANDOVERS.includes(kind);
}

function reachesPd(world: World, store: NodeId): boolean {
  const pd = pdLeader(world);
  return pd !== null && canTalk(world, store, pd);
}

/** Whether PD has heard from every leader that can reach it. After its restart, that takes a round of heartbeats. */
export function hasPdHeardLeaders(world: World): boolean {
  // A group's new leader reports what it has loaded. A single PD does not, so what it learned before it booted is gone.
  const since = isPdGroup(world) ? 0 : (world.nodes[pdNode(world)]?.bootedAt ?? 0);
  return mapRegions(world).every(({ id }) => {
    const store = leaderOf(world, id)?.store;
    const isReporting = store !== undefined && canServe(world, store) && reachesPd(world, store);
    return !isReporting || (world.pd.regions[id]?.learnedAt ?? -1) >= since;
  });
}

function isKnownToPd(world: World, { id, region }: MappedRegion, leader: Replica): boolean {
  if (!reachesPd(world, leader.store)) return true;
  // Wait until PD no longer lists a healthy replica as pending or down, or it would refuse to transfer leadership there.
  const { pending = [], down = [] } = world.pd.flow[id] ?? {};
  if ([...pending, ...down].some((store) => canFollow(world, leader, storeNode(store))))
    return false;
  const known = world.pd.regions[id];
  return known?.leader.id === leader.peer && equalPlain(known.region.epoch, region.epoch);
}

function hasStarted(world: World, store: NodeId): boolean {
  if (!canServe(world, store) || !reachesPd(world, store)) return true;
  const known = Object.values(world.pd.stores).find(({ node }) => node === store);
  if (known === undefined || ['Disconnected', 'Down'].includes(known.state)) return false;
  return known.state === 'Tombstone' || world.nodes[store]?.isStarting !== true;
}

function isPdElecting(world: World): boolean {
  const members = pdMembers(world);
  const up = members.filter((member) => world.nodes[member]?.status === 'up');
  const electable = up.filter(
    (member) => up.filter((other) => canTalk(world, member, other)).length > members.length / 2,
  );
  return electable.length > 0 && !electable.includes(pdLeader(world) ?? '');
}
