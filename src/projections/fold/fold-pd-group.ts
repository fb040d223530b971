// Tracks the leadership of a multi-member PD cluster in the `World`, and the state that a new PD leader loads.

import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { PdEvent } from '../../tikv/pd/event.ts';
import { own } from '../state/copy-on-write.ts';
import type { PdGroupState } from '../state/pd.ts';
import type { World } from '../state/world.ts';
import { foldPdDown } from './fold-pd.ts';

/** Updates the PD members' roles and leadership. Must be called after the event's main handler. */
export function foldPdGroup(world: World, at: Micros, node: NodeId, event: PdEvent): void {
  // Don't track unsynced changes for a multi-member PD, because its next leader reports the state that it loaded.
  if (world.pd.unsynced.length > 0) own(world, world, 'pd').unsynced = [];
  const { group } = world.pd;
  if (event.type === 'pd/member-changed') {
    const roles = { ...group.roles, [node]: { role: event.role, term: event.term } };
    updateGroup(world, { roles, heir: group.heir === node ? null : group.heir });
  } else if (event.type === 'pd/lease-awaited') updateGroup(world, { heir: node });
  else if (event.type === 'pd/became-leader') {
    updateGroup(world, { leader: node, last: node, since: at, why: null, heir: null });
    foldPdDown(world);
  } else if (event.type === 'pd/stepped-down' && group.leader === node)
    updateGroup(world, { leader: null, since: at, why: event.why });
  else if (event.type === 'pd/state-loaded') foldLoaded(world, at, event);
}

/** Forgets a member's in-memory state after it goes down. */
export function foldMemberLost(world: World, at: Micros, node: NodeId): void {
  const { leader, heir, roles } = world.pd.group;
  const { [node]: _, ...others } = roles;
  updateGroup(world, { roles: others, heir: heir === node ? null : heir });
  if (leader === node) updateGroup(world, { leader: null, since: at });
}

function updateGroup(world: World, changes: Partial<PdGroupState>): void {
  own(world, world, 'pd').group = { ...world.pd.group, ...changes };
}

function foldLoaded(
  world: World,
  at: Micros,
  { stores, regions, config }: Extract<PdEvent, { type: 'pd/state-loaded' }>,
): void {
  const pd = own(world, world, 'pd');
  pd.stores = Object.fromEntries(stores.map((store) => [store.id, store]));
  pd.regions = Object.fromEntries(
    regions.flatMap(({ region, leader, term }) => {
      const learnedAt = pd.regions[region.id]?.learnedAt ?? at;
      return leader === null ? [] : [[region.id, { region, leader, term, learnedAt }]];
    }),
  );
  pd.flow = Object.fromEntries(Object.entries(pd.flow).filter(([id]) => id in pd.regions));
  if (regions.length > 0) Object.assign(pd, { ...config, pinned: config.pinned ?? [] });
}
